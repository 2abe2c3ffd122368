namespace DynamoKv.Engine.Simulation;

/// <summary>Workload counters. A request without a response is in flight or was lost in a node crash.</summary>
/// <param name="Asked">The number of requests sent.</param>
/// <param name="Reads">The number of reads that reached their quorum.</param>
/// <param name="Writes">The number of puts and deletes that reached their quorum.</param>
/// <param name="Others">The number of quorum failures, timeouts and rejections.</param>
public readonly record struct WorkloadReport(long Asked, long Reads, long Writes, long Others);
