using DynamoKv.Engine.Experiments.Timelines;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>What one run contributes to the impact table.</summary>
internal sealed record RunImpact(ulong Seed)
{
    /// <summary>The periods that all cells share, or null if they are the periods of the run's timeline.</summary>
    public IReadOnlyList<RunSlice>? Periods { get; init; }

    /// <summary>The number of acknowledged writes that were lost, or null if the verdict is unknown.</summary>
    public int? LostWrites { get; init; }

    /// <summary>The scheduled time of the last lost write, in microseconds, which identifies it in a replay.</summary>
    public long? LastLostWriteAt { get; init; }

    /// <summary>The lost writes that the versioning scheme discarded in favor of a concurrent write.</summary>
    public int LostToConflicts { get; init; }

    /// <summary>The failed reads that were scheduled before the first fault and still in flight when it began.</summary>
    public int InterruptedReads { get; init; }

    public int InterruptedWrites { get; init; }

    /// <summary>The convergence time in microseconds, including transfers, or null if the run ended first.</summary>
    public long? InSyncAfter { get; init; }

    /// <summary>The microseconds that the run continued after the last fault or, without one, the workload.</summary>
    public long RecoveryLimit { get; init; }

    /// <summary>The number of clients before the first fault or, without one, in the first time interval.</summary>
    public int InitialClients { get; init; }

    public int Clients { get; init; }
}
