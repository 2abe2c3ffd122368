using System.Text.RegularExpressions;
using DynamoKv.Tests.Api;
using DynamoKv.Web.Manual;
using DynamoKv.Web.Sessions.Links;

namespace DynamoKv.Tests.Manual;

/// <summary>Checks that the product links to the manual, because its users may have no source files.</summary>
public sealed partial class ManualReferenceTests(SharedServer server)
{
    /// <summary>This file must recognize the comment that older releases wrote into downloads.</summary>
    private const string ExemptFile = "DynamoKv.Web/Sessions/Library/SchemaComment.cs";

    [Fact]
    public void No_page_or_message_prints_a_path_of_the_manual()
    {
        var code = Repository.Sources
            .Where(file => file.IsIn("DynamoKv.Web") || file.IsIn("DynamoKv.Engine"))
            .Where(file => file.Extension is ".cs" or ".razor" or ".js")
            .Where(file => file.Path != ExemptFile);
        var texts = ReadFiles("DynamoKv.Web/UI", "*.resx").Concat(ReadFiles("scenarios", "*.yaml"));

        ProblemAssert.None(code.Concat(texts).SelectMany(FindPrintedPaths));
    }

    [Theory]
    [InlineData("<value>See docs/operate/install.md.</value>", 1)]
    [InlineData("throw new SettingException(\"See docs/README.md.\");", 1)]
    [InlineData("Start(); // See docs/README.md.", 0)]
    [InlineData("/// <summary>See docs/README.md.</summary>", 0)]
    public void Detects_a_path_outside_a_comment(string line, int count) =>
        Assert.Equal(count, FindPrintedPaths(new SourceFile("A.cs", [line])).Count());

    [Fact]
    public void Every_link_from_a_page_has_a_target()
    {
        var links = Repository.Sources.Where(file => file.Extension == ".razor")
            .SelectMany(file => ManualLinkRegex().Matches(string.Join('\n', file.Lines)))
            .Select(link => (Page: link.Groups["page"].Value, Section: link.Groups["section"].Value)).ToList();

        Assert.NotEmpty(links);
        Assert.All(links, link => Assert.True(Exists($"{link.Page}.html", link.Section)));
    }

    [Slow]
    [Fact]
    public async Task Every_link_from_the_API_reference_has_a_target()
    {
        var document = await server.Client.GetStringAsync("/openapi/v1.json", TestContext.Current.CancellationToken);

        var links = ApiLinkRegex().Matches(document);

        Assert.NotEmpty(links);
        Assert.All(links, link => Assert.True(Exists(link.Groups["path"].Value, link.Groups["section"].Value)));
    }

    private static bool Exists(string path, string section) =>
        ManualSite.BuiltIn.Files.TryGetValue(path, out var page)
        && (section.Length == 0
            || Encoding.UTF8.GetString(page).Contains($" id=\"{section}\"", StringComparison.Ordinal));

    private static IEnumerable<SourceFile> ReadFiles(string folder, string pattern) =>
        Directory.EnumerateFiles(Repository.GetPath(folder), pattern, SearchOption.AllDirectories)
            .Select(path => new SourceFile(path, File.ReadAllLines(path)));

    private static IEnumerable<string> FindPrintedPaths(SourceFile file) => file.Lines.Index()
        .Where(line => ManualPathRegex().IsMatch(CommentRegex().Replace(line.Item, "")))
        .Select(line => $"{file.FormatLocation(line.Index)}: use ManualLink, or name the page by its title");

    [GeneratedRegex(@"\bdocs/[\w/-]+\.md\b")]
    private static partial Regex ManualPathRegex();

    [GeneratedRegex(@"(^|\s)(//|@\*).*")]
    private static partial Regex CommentRegex();

    [GeneratedRegex("""<ManualLink\b( Page="(?<page>[^"]+)")?( Section="(?<section>[^"]+)")?""")]
    private static partial Regex ManualLinkRegex();

    [GeneratedRegex(ManualAddress.Folder + @"(?<path>[^#)]+)(#(?<section>[^)]+))?\)")]
    private static partial Regex ApiLinkRegex();
}
