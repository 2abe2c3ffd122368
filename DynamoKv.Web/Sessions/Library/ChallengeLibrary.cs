using DynamoKv.Engine.Challenges;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Library;

/// <summary>Loads and caches the built-in challenges. Each file is parsed on first use. Thread-safe.</summary>
/// <param name="root">The scenarios folder, whose "challenges" subfolder contains the files.</param>
internal sealed class ChallengeLibrary(string root)
{
    private const string ChallengesFolder = "challenges";

    private readonly Lazy<Dictionary<string, Lazy<ChallengeEntry>>> _files =
        new(() => ListFiles(Path.Combine(root, ChallengesFolder)));

    public static ChallengeLibrary BuiltIn { get; } = new(BuiltInScenarios.DefaultRoot);

    /// <summary>The number of challenges. Counting parses no file.</summary>
    public int Count => _files.Value.Count;

    /// <summary>All challenges, sorted by number, with invalid files last.</summary>
    public IReadOnlyList<ChallengeEntry> All =>
    [
        .. _files.Value.Values.Select(file => file.Value)
            .OrderBy(entry => entry.Challenge?.Number ?? int.MaxValue)
            .ThenBy(entry => entry.Id, StringComparer.Ordinal),
    ];

    public static bool IsChallengeFile(string root, string file) => Path.GetRelativePath(root, file)
        .StartsWith(ChallengesFolder + Path.DirectorySeparatorChar, StringComparison.Ordinal);

    public ChallengeEntry? Find(string id) => _files.Value.GetValueOrDefault(id)?.Value;

    /// <summary>Returns <see cref="All"/>. Parses in time slices, so that the static site does not freeze.</summary>
    public async Task<IReadOnlyList<ChallengeEntry>> LoadAllAsync()
    {
        var slicer = new TimeSlicer();
        foreach (var file in _files.Value.Values.Where(file => !file.IsValueCreated))
        {
            await slicer.YieldIfDueAsync(CancellationToken.None);
            _ = file.Value;
        }

        return All;
    }

    private static Dictionary<string, Lazy<ChallengeEntry>> ListFiles(string folder) => !Directory.Exists(folder) ? []
        : Directory.EnumerateFiles(folder, "*.yaml").ToDictionary(
            file => Path.GetFileNameWithoutExtension(file), file => new Lazy<ChallengeEntry>(() => Load(file)));

    private static ChallengeEntry Load(string file) =>
        new(Path.GetFileNameWithoutExtension(file), ChallengeReader.Read(File.ReadAllBytes(file)));
}
