using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Assignments;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Sessions.Export;

/// <summary>An open or archived run whose events can be exported.</summary>
/// <param name="FileName">The base name for exported files, without an extension.</param>
/// <param name="ReadEvents">Reads the retained events, starting at the given event number.</param>
internal sealed record RunExportSource(string Title, ulong? Seed, string FileName, long LastEvent, Func<long, IEnumerable<LogEntry>> ReadEvents)
{
    private const int ReadBatchSize = 1_000;

    public static RunExportSource From(IReadOnlyRun session) =>
        new(session.Title, session.Seed, BuildFileName(session.Title, session.Seed, session.Name), session.LastEvent, from => EnumerateEvents(session, from));

    /// <summary>Creates a source that reads from the archive without opening the run.</summary>
    public static RunExportSource From(StoredRun stored, string name, RunArchiveService archive) =>
        new(stored.Title, stored.Seed, BuildFileName(stored.Title, stored.Seed, name), stored.Events, from => archive.ReadLog(stored.Id, from));

    public string AddHeaderComment(string scenario) =>
        FormattableString.Invariant($"# Reproduces {Title} (seed {Seed}) exactly, up to event {LastEvent}.\n")
        + SubmissionOrigin.FormatScenarioComment(BuildInfo.Current.Version) + scenario;

    // Events that are appended after enumeration starts are not included.
    private static IEnumerable<LogEntry> EnumerateEvents(IClusterLog session, long from)
    {
        var last = session.LastEvent;
        for (var next = Math.Max(from, session.FirstEvent); next <= last;)
        {
            var page = session.ReadLog(next, (int)Math.Min(ReadBatchSize, last - next + 1));
            if (page.Count == 0)
            {
                yield break;
            }

            foreach (var entry in page)
            {
                yield return entry;
            }

            next = page[^1].Number + 1;
        }
    }

    private static string BuildFileName(string title, ulong? seed, string run) => string.Create(
        CultureInfo.InvariantCulture, $"{new string([.. title.Select(c => char.IsAsciiLetterOrDigit(c) ? c : '-')])}-{(seed is { } number ? $"seed-{number}-" : "")}{run}");
}
