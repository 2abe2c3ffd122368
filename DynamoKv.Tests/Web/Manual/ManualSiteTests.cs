using System.Text.Json;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using DynamoKv.Web.Manual;

namespace DynamoKv.Tests.Manual;

/// <summary>Tests how Markdown files become the pages of the manual.</summary>
public sealed class ManualSiteTests
{
    private const string Index = """
        # Manual

        Read the [start](start.md) after you [install](run/install.md).

        ## Run

        - [Stop](run/stop.md), [install](run/install.md) and [stop again](run/stop.md)

        ## Contribute

        - [Records](adr/README.md) and [a section](start.md#code)
        """;

    /// <summary>Any other element is a placeholder that is missing its backticks, which a browser would hide.</summary>
    private static readonly string[] ContentElements =
        ("a blockquote br code div em h1 h2 h3 h4 hr img li ol p picture pre source span strong table tbody td th "
            + "thead tr ul").Split(' ');

    private static readonly Lazy<Dictionary<string, IHtmlDocument>> Pages = new(() => ManualSite.BuiltIn.PagePaths
        .ToDictionary(path => path, path => Parse(ManualSite.BuiltIn.Files[path])));

    [Fact]
    public void The_manual_has_exactly_the_pages_for_users()
    {
        var folder = Repository.GetPath("docs");
        var expected = Directory.EnumerateFiles(folder, "*.md", SearchOption.AllDirectories)
            .Select(path => Path.GetRelativePath(folder, path).Replace('\\', '/'))
            .Where(path => path.Split('/')[0] is not ("adr" or "contributing"))
            .Select(ManualPaths.GetPublishedPath);

        Assert.Equal(expected.Order(StringComparer.Ordinal), Pages.Value.Keys.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Every_page_has_a_title_and_is_marked_in_the_sidebar() => Assert.All(Pages.Value, page =>
    {
        var heading = page.Value.QuerySelector("main h1")!.TextContent;
        var current = Assert.Single(page.Value.QuerySelectorAll(".manual-sidebar [aria-current]"));
        Assert.StartsWith(heading, page.Value.Title, StringComparison.Ordinal);
        Assert.EndsWith(page.Key, current.GetAttribute("href"), StringComparison.Ordinal);
    });

    /// <summary>The manual has no script that draws diagrams, so a diagram must be a picture or plain text.</summary>
    [Fact]
    public void No_page_has_markup_that_a_browser_cannot_show() => ProblemAssert.None(
        from page in Pages.Value
        from element in page.Value.QuerySelectorAll("main *")
        where !ContentElements.Contains(element.LocalName)
            || element.Matches(".language-mermaid, img:not([alt])")
            || (element.LocalName == "p" && element.TextContent.Contains("|---", StringComparison.Ordinal))
            || (element.LocalName == "td" && element.TextContent.Contains("\\|", StringComparison.Ordinal))
        select $"{page.Key}: {element.OuterHtml}");

    [Fact]
    public void The_sidebar_lists_each_page_once_in_the_order_of_the_index() => Assert.Equal(
        ["Overview", "Start", "Run", "Stop a <node>", "Install"],
        Render("").QuerySelectorAll(".manual-sidebar :is(p, a)").Select(item => item.TextContent));

    [Theory]
    [InlineData("stop.md#now", "../run/stop.html#now")]
    [InlineData("../README.md", "../index.html")]
    [InlineData("#here", "../run/install.html#here")]
    [InlineData("../example.yaml", "../example.yaml")]
    [InlineData("http://localhost:8080/lessons/gossip", "../../../lessons/gossip")]
    [InlineData("http://localhost:8080/lab/main?demo=join", "../../../lab/main#?demo=join")]
    [InlineData("http://localhost:8080", "../../../")]
    [InlineData("http://localhost:8081/lab", "http://localhost:8081/lab")]
    [InlineData("../../examples/cart.py", "../examples/cart.py")]
    [InlineData("https://example.org/a.md", "https://example.org/a.md")]
    public void A_link_is_rewritten_to_its_published_target(string link, string expected) =>
        Assert.Equal(expected, Render($"[text]({link})").QuerySelector("main a")!.GetAttribute("href"));

    [Theory]
    [InlineData("http://localhost:8080/lab/main?k=a", "../../../lab/main#?k=a", "/lab/main?k=a")]
    [InlineData("http://localhost:8080", "../../../", "the start page")]
    [InlineData("https://example.org/a", "https://example.org/a", "https://example.org/a")]
    public void An_autolink_to_the_application_names_no_host(string address, string target, string text)
    {
        var link = Render($"Open <{address}> now.").QuerySelector("main a")!;

        Assert.Equal((target, $"Open {text} now."), (link.GetAttribute("href"), link.Parent!.TextContent));
        Assert.Equal(text, link.TextContent);
    }

    [Fact]
    public void No_link_names_a_local_server() => ProblemAssert.None(
        from page in Pages.Value
        from link in page.Value.QuerySelectorAll("a[href*='//localhost'], a[href*='//127.0.0.1']")
        select $"{page.Key}: {link.OuterHtml}");

    [Fact]
    public void The_search_index_has_each_section_with_its_paragraphs_rows_and_code()
    {
        var site = CreateSite("""
            First `--a`.

            ## Ports &amp; hosts

            - One
              - Two

            | Name | Value |
            |---|---|
            | Port | <b>80</b> |

            ### Example

                a --b
                c
            """);

        var entries = JsonElement.Parse(site.Files[ManualSearchIndex.Path]).EnumerateArray().Select(entry =>
            $"{entry.GetProperty("address")} ({entry.GetProperty("page")}, {entry.GetProperty("heading")}): "
            + string.Join('/', entry.GetProperty("lines").EnumerateArray()));

        Assert.Equal(
            [
                "run/install.html (Install, ): First --a.",
                "run/install.html#ports--hosts (Install, Ports & hosts): One/Two/Name · Value/Port · 80",
                "run/install.html#example (Install, Example): a --b/c",
                "run/stop.html (Stop a <node>, ): ",
                "start.html (Start, ): ",
            ],
            entries);
    }

    [Theory]
    [InlineData("../adr/README.md#list")]
    [InlineData("../../README.md")]
    [InlineData("../../scenarios/challenges/stale-read.yaml")]
    public void A_link_to_a_file_that_is_not_shipped_becomes_text(string link)
    {
        var paragraph = Render($"See [the `first` file]({link}) too.").QuerySelector("main p")!;

        Assert.Equal("See the first file too.", paragraph.TextContent);
        Assert.Equal(["span", "code"], paragraph.QuerySelectorAll("*").Select(element => element.LocalName));
    }

    [Fact]
    public void Headings_have_the_anchors_that_GitHub_gives_them() => Assert.Equal(
        ["faultson", "by_hand", "releases-before-050", "by_hand-1"],
        Render("## faults[].on\n## `by_hand`\n## Releases before 0.5.0\n## by_hand")
            .QuerySelectorAll("main h2").Select(heading => heading.Id));

    [Theory]
    [InlineData("![A ring](a.png)")]
    [InlineData("<img alt=\"A ring\" src=\"a.png\">")]
    [InlineData("<picture>\n  <source srcset=\"b.png\">\n  <img alt=\"A ring\" src=\"a.png\">\n</picture>")]
    public void A_picture_links_to_its_full_size(string picture) =>
        Assert.NotNull(Render(picture).QuerySelector("main a[href='a.png'] img"));

    [Fact]
    public void A_table_can_scroll_and_keeps_its_sentences_wide_and_its_options_whole()
    {
        const string Sentence = "The number of replicas that must respond to a read, which is set by `--r`.";

        var table = Render($"| Name | Meaning |\n|---|---|\n| R | {Sentence} |").QuerySelector(".table[tabindex]")!;

        Assert.Equal("--r", Assert.Single(table.QuerySelectorAll(".prose")).QuerySelector(".unbroken")!.TextContent);
    }

    [Fact]
    public void Code_stays_text() => Assert.Equal(
        "<table><img src=\"a.png\">\n",
        Render("```js\n<table><img src=\"a.png\">\n```").QuerySelector("main pre")!.TextContent);

    [Fact]
    public void A_static_site_gets_the_same_files_and_a_list_of_them()
    {
        var folder = Directory.CreateTempSubdirectory("dynamokv-manual-").FullName;
        try
        {
            ManualSite.BuiltIn.WriteTo(folder);

            Assert.Equal(ManualSite.BuiltIn.Files.Keys, File.ReadLines(Path.Combine(folder, "files.txt")));
            ProblemAssert.None(ManualSite.BuiltIn.Files
                .Where(file => !File.ReadAllBytes(Path.Combine(folder, file.Key)).AsSpan().SequenceEqual(file.Value))
                .Select(file => file.Key));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static IHtmlDocument Render(string markdown) => Parse(CreateSite(markdown).Files["run/install.html"]);

    private static ManualSite CreateSite(string markdown)
    {
        var sources = new Dictionary<string, string>
        {
            ["README.md"] = Index,
            ["start.md"] = "# Start",
            ["example.yaml"] = "",
            ["examples/cart.py"] = "",
            ["run/stop.md"] = "# Stop a `<node>`",
            ["run/install.md"] = $"# Install\n\n{markdown}",
        };
        return new ManualSite(sources.ToDictionary(file => file.Key, file => Encoding.UTF8.GetBytes(file.Value)));
    }

    private static IHtmlDocument Parse(byte[] html) => new HtmlParser().ParseDocument(Encoding.UTF8.GetString(html));
}
