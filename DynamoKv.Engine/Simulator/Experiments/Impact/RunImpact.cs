// What one run contributes to the impact table.
using System.Text.Json.Serialization;
using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>What one run contributes to the impact table.</summary>
internal sealed record RunImpact(ulong Seed)
{
    /// <summary>Stored periods that <see cref="Sweeps.SweepRunUpgrade"/> converts. Null in a run in use.</summary>
    public IReadOnlyList<RunSlice>? Periods { get; init; }

    /// <summary>The periods of the <see cref="PeriodPlan"/>. Null only before a stored run is upgraded.</summary>
    public IReadOnlyList<PeriodSlice>? PlannedPeriods { get; init; }

    /// <summary>True if <see cref="LostWrites"/> is only a lower bound. Null if not measured.</summary>
    public bool? MayHideLosses { get; init; }

    /// <summary>The number of acknowledged writes of any kind that were lost, or null if it is unknown.</summary>
    public int? LostWrites { get; init; }

    /// <summary>The parts of <see cref="LostWrites"/>. Null if only lost puts were counted.</summary>
    public LossKinds? LossKinds { get; init; }

    /// <summary>The most versions that one read returned. Null if not measured.</summary>
    public int? MostSiblings { get; init; }

    /// <summary>The scheduled time of the last lost write, in microseconds, which identifies it in a replay.</summary>
    public long? LastLostWriteAt { get; init; }

    /// <summary>The convergence time in microseconds, including transfers, or null if the run ended first.</summary>
    public long? InSyncAfter { get; init; }

    /// <summary>The microseconds that the run continued after the last fault or, without one, the workload.</summary>
    public long RecoveryLimit { get; init; }

    /// <summary>The different keys that nodes copied during the recovery. Null if an older version ran it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? CopiedKeys { get; init; }

    /// <summary>Null if the run had none, or an older version or real nodes ran it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public BulkCopy? BulkCopy { get; init; }

    /// <summary>What each of the scenario's faults touched. Null if an older version ran it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<FaultEffect>? FaultEffects { get; init; }

    /// <summary>The number of clients before the first fault or, without one, in the first time interval.</summary>
    public int InitialClients { get; init; }

    public int Clients { get; init; }

    /// <summary>The scenario's actions that did not happen. Null if there are none, or they were not recorded.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<SkippedAction>? SkippedActions { get; init; }

    /// <summary>The nodes that the end of the workload restarted. Null as for <see cref="SkippedActions"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? RestartedNodes { get; init; }

    /// <summary>The times of the faults' joins and leaves. Null as for <see cref="SkippedActions"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ChangeSpan>? Changes { get; init; }

    /// <summary>The nodes that received more than they could serve in the last period. Null if not measured.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<NodeOverload>? Overloads { get; init; }

    /// <summary>True if the clients' waits kept growing in the last period. Null if not measured.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? WaitsGrow { get; init; }

    /// <summary>The sets of nodes that a random fault drew. Null as for <see cref="SkippedActions"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? DrawnNodes { get; init; }

    /// <summary>The requests that count as failed, because only the end of the run let them succeed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int HeldRequests { get; init; }

    /// <summary>True if a real run's traces do not show which versions each write superseded.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AreStaleReadsUnknown { get; init; }

    /// <summary>True if a real run's traces do not show how the stored data changed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRecoveryUnknown { get; init; }

    /// <summary>Returns when the replicas were in sync, or the end of the run if they never were.</summary>
    public Instant GetRecoveryEnd(Instant runEnd) =>
        new(runEnd.Microseconds - RecoveryLimit + (InSyncAfter ?? RecoveryLimit));
}

/// <summary>An action that did not happen, as the start and the end of a sentence.</summary>
internal sealed record SkippedAction(string What, string Why);

/// <summary>The counts of one period of one run.</summary>
internal sealed record PeriodSlice(PeriodId Id, RunSlice Slice);
