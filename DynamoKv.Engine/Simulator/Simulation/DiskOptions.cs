namespace DynamoKv.Engine.Simulation;

/// <summary>Configures how simulated disks behave when no fault is active.</summary>
public sealed record DiskOptions
{
    /// <summary>The time to make a batch durable. Read-only batches are not delayed.</summary>
    public Latency CommitLatency { get; init; } = Latency.Constant(TimeSpan.Zero);

    /// <summary>The maximum number of inputs per commit. Each batch size is random, from 1 to this value.</summary>
    public int MaxBatch { get; init; } = 256;
}
