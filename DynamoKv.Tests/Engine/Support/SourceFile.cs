namespace DynamoKv.Tests;

/// <summary>The lines of a source file and its repository-relative path, with forward slashes.</summary>
internal sealed record SourceFile(string Path, IReadOnlyList<string> Lines)
{
    /// <summary>The file extension, including the dot.</summary>
    public string Extension => System.IO.Path.GetExtension(Path);

    /// <summary>
    /// The namespace that corresponds to the file's folder, without the engine's layers and the test projects. For
    /// example, "DynamoKv.Tests/Engine/Core/Ring" maps to "DynamoKv.Tests.Ring".
    /// </summary>
    public string ExpectedNamespace => string.Join('.', GetNamespaceParts(Path.Split('/')[..^1]));

    /// <summary>Returns true if the file is under the given repository-relative folder.</summary>
    public bool IsIn(string folder) => Path.StartsWith(folder + "/", StringComparison.Ordinal);

    /// <summary>Formats a zero-based line index as "path:line".</summary>
    public string FormatLocation(int line) => $"{Path}:{line + 1}";

    private static string[] GetNamespaceParts(string[] folders) => folders switch
    {
        ["DynamoKv.Engine", _, .. var rest] => [folders[0], .. rest],
        ["DynamoKv.Tests", "Engine", not "Client", .. var rest] => [folders[0], .. rest],
        ["DynamoKv.Tests", _, .. var rest] => [folders[0], .. rest],
        _ => folders,
    };
}
