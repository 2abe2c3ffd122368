using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.Sessions.Archive;

/// <summary>Saves open runs to the server's archive and reads archived runs. Thread-safe.</summary>
public sealed partial class RunArchiveService(RunArchive archive, RunRetention retention, TimeProvider time, ILogger<RunArchiveService> log)
{
    /// <summary>
    /// The number of characters after which a log chunk ends. Events include stored values, and a chunk is compressed
    /// and decompressed as one string, so a limit on lines alone would allow chunks of several gigabytes.
    /// </summary>
    internal const int ChunkThresholdChars = 2 * 1024 * 1024;

    private const string NamePrefix = "stored-";

    private Lock _gate = new();
    private Func<StoredRun, bool>? _isVisible;

    public static string EngineVersion => ArchiveDatabase.EngineVersion;

    public RunRetention Retention => retention;

    /// <summary>All archived runs, newest first, including those that are currently open.</summary>
    public IReadOnlyList<StoredRun> All => [.. archive.All().Where(IsVisible)];

    public StoredRun? Find(long id) => archive.Find(id) is { } run && IsVisible(run) ? run : null;

    /// <summary>Finds an archived run by the name that it had while open. Returns null if there is none.</summary>
    public StoredRun? Find(string name) => archive.Find(name) is { } run && IsVisible(run) ? run : null;

    /// <summary>The names that the archived runs had while they were open.</summary>
    internal IReadOnlyList<string> Names => archive.Names();

    /// <summary>Returns the name that refers to an archived run, such as "stored-17".</summary>
    public static string FormatRunName(long id) => string.Create(System.Globalization.CultureInfo.InvariantCulture, $"{NamePrefix}{id}");

    /// <summary>Parses the ID from a name such as "stored-17". Returns null for any other name.</summary>
    public static long? ParseRunId(string name)
    {
        return name.StartsWith(NamePrefix, StringComparison.Ordinal)
            && long.TryParse(name.AsSpan(NamePrefix.Length), System.Globalization.NumberStyles.None, System.Globalization.CultureInfo.InvariantCulture, out var id) ? id : null;
    }

    /// <summary>Returns the scenario text, including user actions, or null if the run does not exist.</summary>
    public string? GetScenarioText(long id) => IsHidden(id) ? null : archive.ScenarioOf(id);

    /// <summary>Reads a run's recorded log from the given event.</summary>
    /// <exception cref="RunReadOnlyException">The enumeration has reached an event that cannot be read.</exception>
    public IEnumerable<LogEntry> ReadLog(long id, long from = 1)
    {
        foreach (var (number, line) in ReadLines(id, Math.Max(1, from)))
        {
            yield return (line is null ? null : LogEntryJson.TryDeserialize(line)) ?? throw new RunReadOnlyException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"The recording is incomplete, because event {number:N0} cannot be read. The archive is damaged, "
                    + $"or a newer version of DynamoKv saved the run. Use that version, or restore a backup."));
        }
    }

    /// <summary>Deletes an archived run. Returns false if the run does not exist.</summary>
    public bool Delete(long id) => !IsHidden(id) && archive.Delete(id);

    /// <summary>Deletes the oldest runs until the retention limits are met. Never deletes open runs.</summary>
    public int ApplyRetention(IReadOnlySet<long> openRunIds)
    {
        try
        {
            return archive.ApplyRetention(retention, time.GetUtcNow(), openRunIds);
        }
        catch (Exception exception) when (exception is StoreFullException or StoreFailedException)
        {
            NoTidying(log, exception.Message);
            return 0;
        }
    }

    /// <summary>Waits for any save in progress, which may have captured the earlier privacy.</summary>
    internal void SetPrivacy(long id, RunPrivacy privacy)
    {
        lock (_gate)
        {
            archive.SetPrivacy(id, !privacy.IsPublic, privacy.StoredOwner);
        }
    }

    /// <summary>Returns a view of the archive in which only the matching runs exist.</summary>
    internal RunArchiveService Filter(Func<StoredRun, bool> isVisible) =>
        new(archive, retention, time, log) { _gate = _gate, _isVisible = isVisible };

    /// <summary>
    /// Returns true if a replay behaved like the archived run. If their logs differ only in wording or in added
    /// properties, the replay's hash and events replace the archived ones.
    /// </summary>
    /// <remarks>Events after the recorded ones can be compared only by their number and the steps they took.</remarks>
    internal bool TryAcceptReplay(StoredRun stored, SimulationRun replay, CancellationToken cancellation)
    {
        if (replay.LogHash() == stored.LogHash)
        {
            return true;
        }

        if ((replay.Steps, replay.Now, replay.Log.Count) != (stored.Steps, stored.Now, stored.Events))
        {
            return false;
        }

        var recorded = new List<LogEntry>();
        foreach (var ((_, line), entry) in ReadLines(stored.Id, 1).Zip(replay.Log))
        {
            cancellation.ThrowIfCancellationRequested();
            if (line is null || !StoredEventMatcher.Matches(line, entry))
            {
                return false;
            }

            recorded.Add(entry);
        }

        ReplaceLog(stored with { LogHash = replay.LogHash(), Engine = EngineVersion }, recorded);
        return true;
    }

    /// <summary>A storage error is reported but does not stop the run, and the next save tries again.</summary>
    internal void Save(IArchivableRun run, bool isFinal)
    {
        lock (_gate) // A single writer keeps log chunks in order.
        {
            if (run.Capture(isFinal) is not { } capture)
            {
                return;
            }

            try
            {
                run.OnSaved(archive.Save(capture.Run with { KeptAt = time.GetUtcNow() }, ScenarioWriter.Write(capture.Scenario), [.. SplitIntoChunks(capture.UnsavedEvents)]));
            }
            catch (Exception exception) when (exception is StoreFullException or StoreFailedException)
            {
                NotKept(log, capture.Run.Title, exception.Message);
                run.OnSaveFailed(exception.Message);
            }
        }
    }

    /// <summary>
    /// Records a run's new user actions and position without waiting for any full save to finish. A storage error is
    /// returned in the status and does not stop the run.
    /// </summary>
    internal ArchiveStatus AppendJournal(RunJournalUpdate update)
    {
        var run = update.Run with { KeptAt = time.GetUtcNow() };
        try
        {
            return new ArchiveStatus(
                !update.RequiresFullRewrite && archive.AppendActions(run, update.FirstActionNumber, update.Actions)
                    ? run.Id
                    : archive.Save(run, ScenarioWriter.Write(update.Scenario()), []).Id,
                null);
        }
        catch (Exception exception) when (exception is StoreFullException or StoreFailedException)
        {
            NotKept(log, run.Title, exception.Message);
            return new ArchiveStatus(run.Id == 0 ? null : run.Id, exception.Message);
        }
    }

    private bool IsVisible(StoredRun run) => _isVisible?.Invoke(run) != false;

    private bool IsHidden(long id) => _isVisible is not null && Find(id) is null;

    // The line of an event is null if its chunk is damaged.
    private IEnumerable<(long Number, string? Line)> ReadLines(long id, long first) =>
        from chunk in IsHidden(id) ? [] : archive.LinesOf(id, first)
        let lines = UnpackOrEmpty(chunk)
        from index in Enumerable.Range(0, chunk.Count)
        where chunk.First + index >= first
        select (chunk.First + index, lines.ElementAtOrDefault(index));

    private static string[] UnpackOrEmpty(RunLines chunk)
    {
        try
        {
            return [.. chunk.Unpack()];
        }
        catch (InvalidDataException)
        {
            return [];
        }
    }

    private void ReplaceLog(StoredRun run, IReadOnlyList<LogEntry> entries)
    {
        RunLines[] chunks = [.. SplitIntoChunks(entries)];
        lock (_gate)
        {
            try
            {
                // The run may have been deleted, or opened and continued, during the replay.
                if (archive.Find(run.Id)?.KeptAt == run.KeptAt && archive.ScenarioOf(run.Id) is { } scenario)
                {
                    archive.Save(run, scenario, chunks);
                }
            }
            catch (Exception exception) when (exception is StoreFullException or StoreFailedException)
            {
                NotKept(log, run.Title, exception.Message);
            }
        }
    }

    private static IEnumerable<RunLines> SplitIntoChunks(IReadOnlyList<LogEntry> entries)
    {
        for (var next = 0; next < entries.Count;)
        {
            var firstNumber = entries[next].Number;
            var lines = new List<string>();
            var chars = 0;
            while (next < entries.Count && lines.Count < RunLines.MaxPiece && chars < ChunkThresholdChars)
            {
                var line = LogEntryJson.Serialize(entries[next++]);
                lines.Add(line);
                chars += line.Length;
            }

            yield return RunLines.Of(firstNumber, lines);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A run of '{Title}' could not be saved but is still running: {Reason}")]
    private static partial void NotKept(ILogger log, string title, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Old runs could not be deleted: {Reason}")]
    private static partial void NoTidying(ILogger log, string reason);
}
