namespace DynamoKv.Tests;

/// <summary>Locates the repository root and reads its source files.</summary>
internal static class Repository
{
    private static readonly string[] Projects =
        ["DynamoKv.Bunit", "DynamoKv.Client", "DynamoKv.Engine", "DynamoKv.Web", "DynamoKv.Tests", "DynamoKv.Benchmarks"];
    private static readonly string[] Extensions = [".cs", ".razor", ".js", ".css"];

    /// <summary>The nearest folder above the test binaries that contains DynamoKv.sln.</summary>
    public static string Root { get; } = FindRoot(AppContext.BaseDirectory);

    /// <summary>Every hand-written source file of the solution, sorted by path.</summary>
    public static IReadOnlyList<SourceFile> Sources { get; } = ReadSources();

    /// <summary>Converts a path relative to the repository root into a full path.</summary>
    public static string GetPath(string relative) => Path.Combine(Root, relative);

    private static SourceFile[] ReadSources() =>
        [.. Projects
            .SelectMany(project => Directory.EnumerateFiles(GetPath(project), "*", SearchOption.AllDirectories))
            .Select(path => Path.GetRelativePath(Root, path).Replace('\\', '/'))
            .Where(IsSource)
            .Order(StringComparer.Ordinal)
            .Select(path => new SourceFile(path, File.ReadAllLines(GetPath(path))))];

    private static bool IsSource(string path) =>
        Extensions.Contains(Path.GetExtension(path), StringComparer.Ordinal)
        && !path.Split('/').Any(folder => folder is "bin" or "obj" or "TestResults" or "lib")
        && !path.EndsWith(".min.js", StringComparison.Ordinal);

    private static string FindRoot(string start)
    {
        for (var folder = new DirectoryInfo(start); folder is not null; folder = folder.Parent)
        {
            if (File.Exists(Path.Combine(folder.FullName, "DynamoKv.sln")))
            {
                return folder.FullName;
            }
        }

        throw new InvalidOperationException($"No folder above '{start}' contains DynamoKv.sln. Run the tests from a build inside the repository.");
    }
}
