using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Run;

/// <summary>
/// Keeps the results of two versions of DynamoKv apart, because the same scenario and seed can give different results.
/// </summary>
internal static class ResultVersions
{
    private static readonly string[] ResultFilePatterns =
        [ResultsFolder.ResultsFileName, BaselineStore.FileName, "*.parts.jsonl"];

    /// <summary>Verifies that this version may add results to a folder.</summary>
    /// <exception cref="SettingException">The folder has results of another or an unknown version.</exception>
    public static void RequireCurrent(string folder)
    {
        var versions = Read(folder);
        if (versions.Any(version => version != BuildInfo.Current.Version))
        {
            throw new SettingException(
                $"Cannot add to the results in '{folder}', because they come from {Describe(versions)}, and version "
                + $"{BuildInfo.Current.Version} can give different results. Choose a different --out folder, "
                + "or continue with the version that produced them.");
        }
    }

    /// <summary>Verifies that the results of several folders may be combined, and returns their versions.</summary>
    /// <remarks>A single folder is accepted even if an older release has already mixed versions in it.</remarks>
    /// <exception cref="SettingException">The folders have results of different versions.</exception>
    public static string[] RequireSame(IEnumerable<string> folders)
    {
        var sources = folders.DistinctBy(folder => Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder)))
            .Select(folder => (Folder: folder, Versions: Read(folder)))
            .Where(source => source.Versions.Length > 0).ToList();
        string[] versions = [.. sources.SelectMany(source => source.Versions).Distinct()];
        if (sources.Count > 1 && versions.Length > 1)
        {
            var examples = sources.DistinctBy(source => Describe(source.Versions))
                .Select(source => $"'{source.Folder}' has results from {Describe(source.Versions)}.");
            throw new SettingException(
                "Cannot merge the results, because different versions of DynamoKv can give different results. "
                + $"{string.Join(' ', examples)} Repeat the runs with one version, in new folders.");
        }

        return versions;
    }

    // Returns no version for a folder without results, whatever its manifest says.
    private static string[] Read(string folder) =>
        !HasResults(folder) ? []
        : ResultsManifest.ReadResultVersions(folder) is [_, ..] recorded ? recorded
        : [BuildInfo.Unknown];

    private static bool HasResults(string folder) => Directory.Exists(folder)
        && ResultFilePatterns.SelectMany(new DirectoryInfo(folder).EnumerateFiles).Any(file => file.Length > 0);

    private static string Describe(string[] versions) => string.Join(" and ", versions.Select(version =>
        version == BuildInfo.Unknown ? "a version that no manifest.json records" : $"version {version}"));
}
