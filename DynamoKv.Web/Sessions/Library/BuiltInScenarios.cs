using System.Collections.Concurrent;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Library;

/// <summary>
/// The scenarios that ship with the server. Each file is parsed once, on first use, because parsing all of them is
/// slow in a browser. A missing folder counts as empty.
/// </summary>
public sealed class BuiltInScenarios(string root)
{
    private readonly Lazy<(string Id, Lazy<ScenarioEntry> Entry)[]> _files = new(() => ListFiles(root));
    private readonly ConcurrentDictionary<string, ScenarioFile> _referenced = new(StringComparer.Ordinal);

    public static string DefaultRoot => Path.Combine(AppContext.BaseDirectory, "scenarios");

    /// <summary>The scenarios in <see cref="DefaultRoot"/>, shared so that a process parses each file once.</summary>
    public static BuiltInScenarios Default { get; } = new(DefaultRoot);

    /// <summary>All built-in scenarios, sorted by ID.</summary>
    public IReadOnlyList<ScenarioEntry> All => [.. _files.Value.Select(file => file.Entry.Value)];

    /// <summary>The ID of every scenario. No file is parsed.</summary>
    public IEnumerable<string> Ids => _files.Value.Select(file => file.Id);

    /// <summary>Returns one scenario without parsing the others, or null if no scenario has the ID.</summary>
    public ScenarioEntry? Find(string id) => Array.Find(_files.Value, file => file.Id == id).Entry?.Value;

    /// <summary>Returns the scenario that a link or a lesson names, or null if there is none.</summary>
    public ScenarioFile? Resolve(string reference) => _referenced.GetValueOrDefault(reference)
        ?? (ScenarioMigration.ReadReference(reference, id => Find(id)?.Text) is { } file
            ? _referenced.GetOrAdd(reference, file)
            : null);

    /// <summary>Parses the remaining files in time slices, so that <see cref="All"/> does not block.</summary>
    public async Task PreloadAsync(CancellationToken cancellation)
    {
        var timeSlicer = new TimeSlicer();
        foreach (var (_, entry) in _files.Value.Where(file => !file.Entry.IsValueCreated))
        {
            await timeSlicer.YieldIfDueAsync(cancellation);
            _ = entry.Value;
        }
    }

    private static (string Id, Lazy<ScenarioEntry> Entry)[] ListFiles(string root) => !Directory.Exists(root) ? [] :
    [
        .. Directory.EnumerateFiles(root, "*.yaml", SearchOption.AllDirectories)
            .Where(file => !LessonLibrary.IsLessonFile(root, file) && !ChallengeLibrary.IsChallengeFile(root, file))
            .OrderBy(file => Path.GetFileNameWithoutExtension(file), StringComparer.Ordinal)
            .Select(file => (
                Path.GetFileNameWithoutExtension(file), new Lazy<ScenarioEntry>(() => LoadEntry(root, file)))),
    ];

    private static ScenarioEntry LoadEntry(string root, string file)
    {
        var bytes = SchemaComment.Remove(File.ReadAllBytes(file));
        var folder = Path.GetRelativePath(root, Path.GetDirectoryName(file)!).Replace('\\', '/');
        return new ScenarioEntry(Path.GetFileNameWithoutExtension(file), ScenarioOrigin.BuiltIn, folder == "." ? "" : folder, TextDecoding.Preview(bytes), ScenarioReader.Read(bytes));
    }
}
