using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>
/// All that verdicts on a run are made from: what clients were told, what the disks hold at rest, and when what was
/// broken.
/// </summary>
internal sealed record Evidence
{
    public required ScenarioFile File { get; init; }

    public required Scenario Scenario { get; init; }

    public required History History { get; init; }

    public required FinalState Disks { get; init; }

    public required Watch Watch { get; init; }

    public required ImmutableArray<FaultWindow> Faults { get; init; }

    /// <summary>When the planned faults were over that were, by their ids.</summary>
    public required IReadOnlyDictionary<string, Instant?> FaultEnds { get; init; }

    public required Instant End { get; init; }

    /// <summary>The lines of the run.</summary>
    public required IReadOnlyList<LogEntry> Log { get; init; }

    /// <summary>Gathers it from a run as it stood.</summary>
    /// <param name="file">What was run.</param>
    /// <param name="run">As it stood.</param>
    /// <param name="watch">What was noted on the way.</param>
    /// <param name="logged">What the log says that clients asked.</param>
    /// <param name="faults">When what was broken.</param>
    public static Evidence Of(ScenarioFile file, StillRun run, Watch watch, History logged, ImmutableArray<FaultWindow> faults)
    {
        var disks = run.Disks;
        var history = WithAdds(logged, run);
        var number = history.Rows.Select(row => row.Number).DefaultIfEmpty(0).Max();
        HistoryRow[] turnedAway =
        [
            .. run.Unserved.Select((one, index) => FoundNobody(client: null, one.Kind, one.Key, one.At, number + index + 1)),
            .. TurnedAway(run, history, number + run.Unserved.Length),
        ];
        number += turnedAway.Length;
        var sets = history.Keys.Where(key => key.IsSet).Select(key => key.Key).ToHashSet();
        HistoryRow[] atRest = [.. Running.Disks.Keys(disks).Select(key => ReadAtRest(disks, key, ++number, run.Now, sets.Contains(key), history.TellsCausality))];
        return new Evidence
        {
            File = file,
            Scenario = run.Scenario,
            History = History.Of(history.Rows.Concat(turnedAway).Concat(atRest).Concat(Unwritten(history, disks, number, run.Now)), history.TellsCausality),
            Disks = disks,
            Watch = watch,
            Faults = faults,
            FaultEnds = run.FaultEnds,
            End = run.Now,
            Log = run.Log,
        };
    }

    /// <summary>The history as clients know it, without the reads of the disks.</summary>
    public History Asked => _asked ??= History.Of(History.Rows.Where(row => row.Operation != AtRest), History.TellsCausality);

    private History? _asked;

    /// <summary>The same without some rows of the history, to try whether a verdict rests on them.</summary>
    public Evidence Without(IEnumerable<HistoryRow> rows) => this with { History = History.Without(rows), _asked = null };

    private const string AtRest = RunCsv.AtRest;

    /// <summary>How the log of a file's run is read.</summary>
    public static HistoryReaderOptions Reading(ScenarioFile file) =>
        new() { Mode = file.Cluster.Node.VersionMode, ElementsOf = KeepsSets(file) ? ClientSet.ElementsOf : null };

    private static bool KeepsSets(ScenarioFile file) => file.Workload is { } workload && (workload.Puts == PutMode.AddToSet || workload.Script.Any(step => step.Ask is ScriptAsk.Add));

    // The read of an add is no get: its client wants to add.
    private static History WithAdds(History history, StillRun run)
    {
        var reads = run.ClientRecords.Where(record => record is { Element: not null, Kind: OperationKind.Get, Operation: not null })
            .Select(record => record.Operation.ToString()!).ToHashSet();
        return reads.Count == 0 ? history : History.Of(history.Rows.Select(row => reads.Contains(row.Operation) ? row with { Meant = HistoryKind.Add } : row), history.TellsCausality);
    }

    // Who found nobody at the second attempt has a row of the first one.
    private static HistoryRow[] TurnedAway(StillRun run, History history, int number)
    {
        ClientRecord[] lost = [.. run.ClientRecords.Where(record => record.Operation is null)];
        if (lost.Length == 0)
        {
            return [];
        }

        var attempts = run.ClientRecords.Where(record => record.Operation is not null).ToLookup(record => record.Intent);
        var rows = history.Rows.ToLookup(row => row.Operation);
        return [.. lost.Select(record => FoundNobody(run, record, ++number) with { Intent = IntentOf(record) })];

        string? IntentOf(ClientRecord record) =>
            record.Attempt > 1 && attempts[record.Intent].FirstOrDefault().Operation?.ToString() is { } first
                ? rows[first].FirstOrDefault()?.Intent
                : null;
    }

    // No node was up to be asked, so the nodes' log has no such operation; the client has one that was not done.
    private static HistoryRow FoundNobody(string? client, OperationKind kind, Key key, Instant at, int number) => new()
    {
        Number = number,
        Process = client,
        Operation = $"by {client ?? "a client"} (no node was up)",
        Kind = kind switch { OperationKind.Get => HistoryKind.Read, OperationKind.Delete => HistoryKind.Delete, _ => HistoryKind.Write },
        Key = key,
        Written = kind == OperationKind.Delete ? new HistoryValue(null) : null,
        Invoked = at,
        Returned = at,
        Outcome = HistoryOutcome.Fail,
    };

    private static HistoryRow FoundNobody(StillRun run, ClientRecord record, int number)
    {
        var row = FoundNobody(run.ClientNames[record.Client], record.Kind, record.Key, record.Invoked, number) with { Intended = record.Intended };
        return record is { Kind: OperationKind.Put, Element: { } element } ? row with { Kind = HistoryKind.Add, Written = new HistoryValue(element) } : row;
    }

    // What all disks together hold of a key, as if a client had read it from everybody after the end.
    private static HistoryRow ReadAtRest(FinalState disks, Key key, int number, Instant end, bool isSet, bool tellsCausality)
    {
        var held = disks.Nodes.Select(node => node.RowOf(key)).Concat(disks.Nodes.SelectMany(node => node.HintsOf(key).Select(hint => hint.Versions)));
        var siblings = held.SelectMany(versions => versions.Siblings).DistinctBy(sibling => sibling.Dot).OrderBy(sibling => sibling.Dot).ToArray();
        var context = siblings.Aggregate(VectorClock.Empty, (clock, sibling) => clock.Merge(sibling.Clock));
        var live = siblings.Where(sibling => !siblings.Any(other => other.Dot != sibling.Dot && other.Past.Covers(sibling.Dot)));
        return new HistoryRow
        {
            Number = number,
            Operation = AtRest,
            Kind = HistoryKind.Read,
            Key = key,
            Seen = isSet
                ? [.. live.Where(sibling => !sibling.IsTombstone).SelectMany(sibling => ClientSet.ElementsOf(sibling.Value)).Distinct().Select(element => new HistoryValue(element))]
                : [.. live.Select(sibling => new HistoryValue(sibling.IsTombstone ? null : ValueName.Of(sibling.Value), sibling.Dot))],
            Context = tellsCausality ? context : null,
            Invoked = new Instant(end.Microseconds + 1),
            Returned = new Instant(end.Microseconds + 2),
            Outcome = HistoryOutcome.Ok,
        };
    }

    // A key of which no disk holds anything is at rest too: it shows nothing.
    private static IEnumerable<HistoryRow> Unwritten(History history, FinalState disks, int number, Instant end)
    {
        var held = Running.Disks.Keys(disks).ToHashSet();
        return history.Keys.Where(key => !held.Contains(key.Key)).Select(key => new HistoryRow
        {
            Number = ++number,
            Operation = AtRest,
            Kind = HistoryKind.Read,
            Key = key.Key,
            Context = history.TellsCausality ? VectorClock.Empty : null,
            Invoked = new Instant(end.Microseconds + 1),
            Returned = new Instant(end.Microseconds + 2),
            Outcome = HistoryOutcome.Ok,
        });
    }
}
