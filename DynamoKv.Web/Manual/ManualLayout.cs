using System.Text.Encodings.Web;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Manual;

/// <summary>Puts a page into a complete HTML document, with the top bar, the sidebar and the page's outline.</summary>
internal sealed class ManualLayout(ImmutableArray<ManualSection> sections)
{
    private const string Name = "DynamoKv manual";

    /// <summary>manual.js reveals the box, which does not work without scripts.</summary>
    private const string SearchBox = """
        <form class="manual-search" role="search" hidden>
        <input type="search" aria-label="Search the manual" placeholder="Search" aria-keyshortcuts="Control+K Meta+K"
         autocomplete="off" autocapitalize="off" spellcheck="false" enterkeyhint="go"><kbd aria-hidden="true"></kbd>
        <div class="manual-results" tabindex="-1"><p role="status"></p><ol></ol></div>
        </form>
        """;

    public static string Encode(string text) => HtmlEncoder.Default.Encode(text);

    /// <param name="folder">The address of the manual's folder as seen from the page: empty, or ending in '/'.</param>
    public string Render(ManualPage page, string folder)
    {
        var manual = Encode(folder);
        var application = manual + ManualPaths.Application;
        var title = page.Path == ManualPaths.Index ? Name : $"{page.Title} · {Name}";

        // A narrow window shows the contents as a menu. Without a script, CSS cannot keep that menu open in a wide
        // window, so the sidebar is a second copy.
        var contents = RenderContents(page, manual);
        return $"""
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark">
            <title>{Encode(title)}</title>
            <link rel="icon" type="image/svg+xml" href="{application}favicon.svg">
            <link rel="stylesheet" href="{application}app.css">
            <link rel="stylesheet" href="{manual}manual.css">
            <script src="{manual}manual.js"></script>
            </head>
            <body>
            <a class="skip-link" href="#manual-content">Skip to content</a>
            <header class="manual-bar">
            <details class="manual-menu">
            <summary class="link-button">Contents</summary>
            <nav class="manual-contents" aria-label="Contents">{contents}</nav>
            </details>
            <a class="manual-name" href="{manual}{ManualPaths.Index}">
            <img src="{application}favicon.svg" alt="" width="28" height="28"><b>DynamoKv</b> <span>Manual</span></a>
            {SearchBox}
            <span class="manual-version">Version {Encode(BuildInfo.Current.Version)}</span>
            <a class="link-button" href="{application}">Open DynamoKv</a>
            </header>
            <div class="manual">
            <nav class="manual-contents manual-sidebar" aria-label="Manual">{contents}</nav>
            <main id="manual-content" tabindex="-1">
            {page.Html}
            </main>
            {RenderOutline(page)}
            </div>
            </body>
            </html>

            """;
    }

    private static string RenderOutline(ManualPage page) => page.Headings.Length < 2 ? "" : $"""
        <nav class="manual-outline" aria-label="On this page"><p>On this page</p>
        {RenderList(page.Headings.Select(heading => RenderLink("#" + Encode(heading.Anchor), heading.Text)))}</nav>
        """;

    private static string RenderList(IEnumerable<string> items) =>
        $"<ul>{string.Concat(items.Select(item => $"\n<li>{item}</li>"))}</ul>\n";

    private static string RenderLink(string encodedAddress, string text, bool isCurrent = false) =>
        $"<a href=\"{encodedAddress}\"{(isCurrent ? " aria-current=\"page\"" : "")}>{Encode(text)}</a>";

    private string RenderContents(ManualPage current, string manual)
    {
        string Link(string path, string text) => RenderLink(manual + Encode(path), text, path == current.Path);

        return RenderList([Link(ManualPaths.Index, "Overview")]) + string.Concat(sections.Select(section =>
            (section.Title is null ? "" : $"<p>{Encode(section.Title)}</p>")
            + RenderList(section.Pages.Select(page => Link(page.Path, page.Title)))));
    }
}
