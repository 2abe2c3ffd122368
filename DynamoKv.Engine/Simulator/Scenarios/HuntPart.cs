namespace DynamoKv.Engine.Scenarios;

/// <summary>The hunt section of a scenario file, which limits the faults that a hunt generates.</summary>
internal sealed record HuntPart
{
    public ImmutableArray<HuntFaultKind> Faults { get; init; } =
        [HuntFaultKind.Crash, HuntFaultKind.Pause, HuntFaultKind.Partition, HuntFaultKind.Link];

    /// <summary>The maximum number of faults that are active at the same time.</summary>
    public int MaxConcurrent { get; init; } = 3;
}
