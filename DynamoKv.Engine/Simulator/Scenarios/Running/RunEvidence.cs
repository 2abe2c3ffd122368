using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>The input to assertion checks: client history, final stored data and fault periods.</summary>
internal sealed record RunEvidence
{
    public required ScenarioFile File { get; init; }

    public required Scenario Scenario { get; init; }

    public required History History { get; init; }

    public required FinalState StoredState { get; init; }

    public required AssertionMonitor Monitor { get; init; }

    public required ImmutableArray<FaultWindow> Faults { get; init; }

    /// <summary>The end time of each completed planned fault, keyed by fault ID.</summary>
    public required IReadOnlyDictionary<string, Instant?> FaultEndTimes { get; init; }

    public required Instant EndTime { get; init; }

    public required IReadOnlyList<LogEntry> Log { get; init; }

    public static RunEvidence Collect(ScenarioFile file, RunSnapshot run, AssertionMonitor monitor, History logged, ImmutableArray<FaultWindow> faults)
    {
        var disks = run.StoredState;
        var history = MarkSetAddReads(logged, run);
        var number = history.Rows.Select(row => row.Number).DefaultIfEmpty(0).Max();
        HistoryRow[] unservedRows =
        [
            .. run.UnservedRequests.Select((one, index) => CreateUnservedRow(client: null, one.Kind, one.Key, one.At, number + index + 1)),
            .. CreateUnservedRows(run, history, number + run.UnservedRequests.Length),
        ];
        number += unservedRows.Length;
        var finalReads = CreateFinalReads(history, disks, number, run.Now);
        var clientHistory = unservedRows.Length == 0
            ? history
            : History.Of([.. history.Rows, .. unservedRows], history.HasCausalContexts);
        if (file.Cluster.Profile != ProtocolProfile.Plain) // Grades depend on the plain profile's verdicts.
        {
            clientHistory = HeldRequests.Mark(clientHistory, file, run.FaultEndTimes, run.Log);
        }

        return new RunEvidence
        {
            File = file,
            Scenario = run.Scenario,
            History = History.Of([.. clientHistory.Rows, .. finalReads], history.HasCausalContexts),
            _clientHistory = clientHistory,
            StoredState = disks,
            Monitor = monitor,
            Faults = faults,
            FaultEndTimes = run.FaultEndTimes,
            EndTime = run.Now,
            Log = run.Log,
        };
    }

    /// <summary>The history as clients observed it, excluding the synthetic final reads.</summary>
    public History ClientHistory => _clientHistory ??= History.Filter(row => row.Operation != FinalReadOperation);

    private History? _clientHistory;

    private const string FinalReadOperation = RunHistoryCsvParser.FinalReadOperationName;

    public static HistoryReaderOptions GetHistoryReaderOptions(ScenarioFile file) =>
        new() { Mode = file.Cluster.Node.VersionMode, ElementsOf = UsesSets(file) ? ClientSet.ElementsOf : null };

    public static bool UsesSets(ScenarioFile file) => file.Workload is { UsesSets: true };

    // A read performed as part of a set addition counts as an add, not as a get.
    private static History MarkSetAddReads(History history, RunSnapshot run)
    {
        var reads = run.ClientRecords.Where(record => record is { Element: not null, Kind: OperationKind.Get, Operation: not null })
            .Select(record => record.Operation.ToString()!).ToHashSet();
        return reads.Count == 0 ? history : History.Of(history.Rows.Select(row => reads.Contains(row.Operation) ? row with { RequestedKind = HistoryKind.Add } : row), history.HasCausalContexts);
    }

    // A retry that found no running node belongs to the same logical operation as the first attempt.
    private static HistoryRow[] CreateUnservedRows(RunSnapshot run, History history, int number)
    {
        ClientRecord[] lost = [.. run.ClientRecords.Where(record => record.Operation is null)];
        if (lost.Length == 0)
        {
            return [];
        }

        var attempts = run.ClientRecords.Where(record => record.Operation is not null).ToLookup(record => record.Intent);
        var rows = history.Rows.ToLookup(row => row.Operation);
        return [.. lost.Select(record => CreateUnservedRow(run, record, ++number) with { Intent = FindIntent(record) })];

        string? FindIntent(ClientRecord record) =>
            record.Attempt > 1 && attempts[record.Intent].FirstOrDefault().Operation?.ToString() is { } first
                ? rows[first].FirstOrDefault()?.Intent
                : null;
    }

    // No node was up to log the request, so add the failed operation that the client observed.
    private static HistoryRow CreateUnservedRow(string? client, OperationKind kind, Key key, Instant at, int number) => new()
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
        FailureCause = FailureCause.TooFewReplicas,
    };

    private static HistoryRow CreateUnservedRow(RunSnapshot run, ClientRecord record, int number)
    {
        var row = CreateUnservedRow(run.ClientNames[record.Client], record.Kind, record.Key, record.Invoked, number) with { Intended = record.Intended };
        return record.Element is not { } element ? row
            : record.Kind == OperationKind.Get ? row with { RequestedKind = HistoryKind.Add }
            : row with { Kind = HistoryKind.Add, Written = new HistoryValue(element) };
    }

    private static List<HistoryRow> CreateFinalReads(History history, FinalState disks, int number, Instant end)
    {
        var sets = history.Keys.Where(key => key.IsSet).Select(key => key.Key).ToHashSet();
        var stored = StoreInspector.GetSortedKeys(disks);

        // A key that no node stores also gets a final read, which returns nothing.
        return
        [
            .. stored.Union(history.Keys.Select(key => key.Key)).Select((key, index) =>
                CreateFinalRead(disks, key, number + index + 1, end, sets.Contains(key), history.HasCausalContexts)),
        ];
    }

    // Merges every node's versions of a key, as if a client had read all nodes after the run ended.
    private static HistoryRow CreateFinalRead(FinalState disks, Key key, int number, Instant end, bool isSet, bool hasCausality)
    {
        var held = disks.Nodes.Select(node => node.GetRow(key)).Concat(disks.Nodes.SelectMany(node => node.GetHints(key).Select(hint => hint.Versions)));
        var all = held.SelectMany(versions => versions.Siblings);
        var siblings = (disks.ForgottenKeys.GetValueOrDefault(key)?.Correct(all) ?? all).DistinctBy(sibling => (sibling.Dot, sibling.Past)).OrderBy(sibling => sibling.Dot).ToArray();
        var context = siblings.Aggregate(VectorClock.Empty, (clock, sibling) => clock.Merge(sibling.Clock));
        var live = siblings.Where(sibling => !siblings.Any(other => Supersedes(other, sibling))).DistinctBy(sibling => sibling.Dot);
        return new HistoryRow
        {
            Number = number,
            Operation = FinalReadOperation,
            Kind = HistoryKind.Read,
            Key = key,
            Seen = isSet
                ? [.. live.Where(sibling => !sibling.IsTombstone).SelectMany(sibling => ClientSet.ElementsOf(sibling.Value)).Distinct().Select(element => new HistoryValue(element))]
                : [.. live.Select(sibling => new HistoryValue(sibling.IsTombstone ? null : HistoryValueLabel.Create(sibling.Value), sibling.Dot))],
            Context = hasCausality ? context : null,
            Invoked = new Instant(end.Microseconds + 1),
            Returned = new Instant(end.Microseconds + 2),
            Outcome = HistoryOutcome.Ok,
        };
    }

    // A plain vector clock includes its own write and those of its siblings, so only a greater clock supersedes it.
    private static bool Supersedes(Sibling newer, Sibling older) => older.Past.Covers(older.Dot)
        ? older.Past.CompareTo(newer.Past) == ClockRelation.Before
        : newer.Dot != older.Dot && newer.Past.Covers(older.Dot);
}
