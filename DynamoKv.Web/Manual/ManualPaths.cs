using DynamoKv.Web.Sessions.Links;

namespace DynamoKv.Web.Manual;

/// <summary>Converts paths in the manual's folder, which has the same subfolders as the Markdown files.</summary>
internal static class ManualPaths
{
    public const string Index = "index.html";

    /// <summary>The relative path from the manual's folder to the application's base URL.</summary>
    public static string Application { get; } = GetPathToRoot(ManualAddress.Folder);

    public static bool IsMarkdown(string path) => path.EndsWith(".md", StringComparison.Ordinal);

    /// <summary>Returns the path at which a source file is published.</summary>
    public static string GetPublishedPath(string source) =>
        source == "README.md" ? Index : IsMarkdown(source) ? Path.ChangeExtension(source, ".html") : source;

    /// <summary>Returns the prefix that leads from a file up to the folder that its path starts in.</summary>
    public static string GetPathToRoot(string path) =>
        string.Concat(Enumerable.Repeat("../", path.Count(character => character == '/')));
}
