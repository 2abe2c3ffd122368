namespace DynamoKv.Engine.Testing.Search;

/// <summary>A run in which a test failed, and what is known about it.</summary>
/// <param name="Run">The number of the run in which the failure was first seen.</param>
/// <param name="Headline">The start of the failure message, without a period.</param>
internal sealed record FailedRun(WorldCase Case, WorldRunResult Result, int Run, string Headline)
{
    /// <summary>True if shrinking could not restore the latencies of the first run.</summary>
    public bool HasVariedLatency { get; init; }

    public bool IsPartlyShrunk { get; init; }

    /// <summary>True if a replay failed in the same way but had a different event log.</summary>
    public bool HasVaryingData { get; init; }

    public int FaultCount => Case.File.Faults.Length + Case.ClientFaults.Length;
}
