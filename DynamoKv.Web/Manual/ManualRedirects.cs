namespace DynamoKv.Web.Manual;

/// <summary>Keeps the addresses of pages that were merged into others.</summary>
internal static class ManualRedirects
{
    /// <summary>The current path of each former page, in the manual's folder.</summary>
    public static ImmutableDictionary<string, string> Targets { get; } = new Dictionary<string, string>
    {
        ["experiment/compare-real-runs.html"] = "experiment/real-runs.html",
        ["operate/older-releases.html"] = "operate/upgrade.html",
    }.ToImmutableDictionary();

    /// <summary>Renders the redirect for a static host. A refresh drops the anchor, so a script goes first.</summary>
    public static string Render(string formerPath)
    {
        var root = ManualPaths.GetPathToRoot(formerPath);
        var target = ManualLayout.Encode(root + Targets[formerPath]);
        return $"""
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <title>Page moved</title>
            <link rel="canonical" href="{target}">
            <script src="{root}redirect.js"></script>
            <noscript><meta http-equiv="refresh" content="0; url={target}"></noscript>
            </head>
            <body><p>This page has <a href="{target}">moved</a>.</p></body>
            </html>

            """;
    }
}
