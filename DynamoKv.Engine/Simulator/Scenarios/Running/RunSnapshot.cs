using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>A snapshot of a run that another thread can check while the run continues.</summary>
internal sealed record RunSnapshot
{
    public required Scenario Scenario { get; init; }

    public required Instant Now { get; init; }

    public required long Steps { get; init; }

    public required LogPrefix Log { get; init; }

    public required Lazy<string> Hash { get; init; }

    public required string? StopReason { get; init; }

    public required ImmutableArray<string> ClientNames { get; init; }

    /// <summary>Includes at least the attempts of the operations that the log does not fully describe.</summary>
    public required ImmutableArray<ClientRecord> ClientRecords { get; init; }

    public required ImmutableArray<(Instant At, OperationKind Kind, Key Key)> UnservedRequests { get; init; }

    public required ImmutableArray<string> UnstartedFaults { get; init; }

    public required ImmutableArray<PlannedChange> PlannedChanges { get; init; }

    public required FinalState StoredState { get; init; }

    public required IReadOnlyDictionary<string, Instant?> FaultEndTimes { get; init; }

    /// <summary>The history that the clients of a real run recorded, or null to read it from the log.</summary>
    public History? RecordedHistory { get; init; }

    /// <summary>Captures a snapshot. The cost is similar to reading every simulated disk.</summary>
    public static RunSnapshot Capture(SimulationRun run) => Capture(run, new LogPrefix(run.Entries, run.Entries.Count));

    private static RunSnapshot Capture(SimulationRun run, LogPrefix log) => new()
    {
        Scenario = run.Scenario,
        Now = run.Now,
        Steps = run.Steps,
        Log = log,
        Hash = run.GetLazyHash(log),
        StopReason = run.StopReason ?? run.RecordLimitWarning,
        ClientNames = run.ClientNames,
        ClientRecords = SelectPartlyLogged(run.ClientRecords),
        UnservedRequests = [.. run.UnservedRequests],
        UnstartedFaults = [.. run.UnstartedFaults],
        PlannedChanges = run.PlannedChanges,
        StoredState = Running.StoreInspector.CaptureState(run),
        FaultEndTimes = run.Scenario.Faults.ToDictionary(fault => fault.Id, fault => run.GetFaultEndTime(fault.Id)),
    };

    // The log lacks the attempts that found no running node, and does not say which reads belong to a set addition.
    private static ImmutableArray<ClientRecord> SelectPartlyLogged(IReadOnlyList<ClientRecord> records)
    {
        var intents = records.Where(record => record.Operation is null || record.Element is not null)
            .Select(record => record.Intent).ToHashSet();
        return intents.Count == 0 ? [] : [.. records.Where(record => intents.Contains(record.Intent))];
    }
}
