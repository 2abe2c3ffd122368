using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Hosting.Running;

/// <summary>
/// A scenario with the bytes that it was read from: those stand beside its results, and their hash in the manifest.
/// </summary>
/// <param name="Path">Where they stand.</param>
/// <param name="Bytes">As they stand there.</param>
/// <param name="File">What they say.</param>
internal sealed record ScenarioSource(string Path, byte[] Bytes, ScenarioFile File)
{
    /// <summary>What it is called in a results folder.</summary>
    public string Name => $"{File.Name}.yaml"; // JSON is YAML

    /// <summary>What stands in a file; null: no scenario.</summary>
    public static ScenarioSource? Read(string path)
    {
        var bytes = System.IO.File.ReadAllBytes(path);
        return ScenarioReader.Read(bytes).File is { } file ? new ScenarioSource(path, bytes, file) : null;
    }

    /// <summary>All scenarios of a folder.</summary>
    public static IEnumerable<ScenarioSource> AllIn(string folder) =>
        Directory.GetFiles(folder, "*.yaml").Select(Read).OfType<ScenarioSource>();

    /// <summary>
    /// Whether the runs of both scenarios can be combined. Comments, titles, summaries and seeds may differ.
    /// </summary>
    public bool IsSameButForSeeds(ScenarioSource other) => WithoutSeeds(File) == WithoutSeeds(other.File);

    private static string WithoutSeeds(ScenarioFile file) =>
        ScenarioWriter.Write(file with { Title = "", Summary = "", Seed = 0, Repeat = 1 });
}
