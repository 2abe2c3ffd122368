using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Web.Cli.Exercises;

/// <summary>Writes the starter project of the coding exercises, whose sources are embedded in this assembly.</summary>
internal static class StarterProject
{
    private const string ResourcePrefix = "exercises/";

    // The DynamoKv packages are on no public feed, so the project gets copies of what a simulation loads.
    private static readonly string[] Assemblies =
        ["DynamoKv.Engine", "DynamoKv.Client", "System.IO.Hashing", "System.Memory.Data", "YamlDotNet"];

    public static void Write(string folder)
    {
        var tool = typeof(StarterProject).Assembly;
        foreach (var name in tool.GetManifestResourceNames().Where(IsStarterFile))
        {
            using var source = tool.GetManifestResourceStream(name)!;
            Copy(source, Path.Combine(folder, name[ResourcePrefix.Length..].Replace('\\', '/')));
        }

        // The XML files, where they exist, give editors the documentation of the API.
        var documentation = Assemblies.Select(name => GetToolPath($"{name}.xml")).Where(File.Exists);
        foreach (var path in Assemblies.Select(name => GetToolPath($"{name}.dll")).Concat(documentation))
        {
            using var source = File.OpenRead(path);
            Copy(source, Path.Combine(folder, "lib", Path.GetFileName(path)));
        }
    }

    private static bool IsStarterFile(string name) => name.StartsWith(ResourcePrefix, StringComparison.Ordinal);

    private static string GetToolPath(string file) => Path.Combine(AppContext.BaseDirectory, file);

    private static void Copy(Stream source, string path)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        AtomicFile.Write(path, source.CopyTo);
    }
}
