namespace DynamoKv.Engine.Scenarios;

/// <summary>The hunt section of a scenario file, which limits the faults that a hunt generates.</summary>
internal sealed record HuntPart
{
    /// <summary>The largest allowed value of <see cref="MaxFaults"/> and <see cref="MaxConcurrent"/>.</summary>
    public const int FaultLimit = 100;

    public ImmutableArray<HuntFaultKind> Faults { get; init; } =
        [HuntFaultKind.Crash, HuntFaultKind.Pause, HuntFaultKind.Partition, HuntFaultKind.Link];

    /// <summary>The maximum number of faults that are active at the same time.</summary>
    public int MaxConcurrent { get; init; } = 3;

    /// <summary>The maximum number of faults in one run.</summary>
    public int MaxFaults { get; init; } = 20;
}
