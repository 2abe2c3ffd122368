namespace DynamoKv.Engine.Scenarios;

/// <summary>The hunt section of a scenario file, which limits the faults that a hunt generates.</summary>
internal sealed record HuntPart
{
    /// <summary>The largest allowed value of <see cref="MaxFaults"/> and <see cref="MaxConcurrent"/>.</summary>
    public const int FaultLimit = 100;

    public static ImmutableArray<HuntFaultKind> DefaultFaults { get; } =
        [HuntFaultKind.Crash, HuntFaultKind.Pause, HuntFaultKind.Partition, HuntFaultKind.Link, HuntFaultKind.Slow];

    /// <summary>The kinds that the file lists, or null if it uses the defaults.</summary>
    public ImmutableArray<HuntFaultKind>? ListedFaults { get; init; }

    public ImmutableArray<HuntFaultKind> Faults { get => ListedFaults ?? DefaultFaults; init => ListedFaults = value; }

    /// <summary>The maximum number of faults of a kind in one run.</summary>
    public ImmutableDictionary<HuntFaultKind, int> MaxPerKind { get; init; } = ImmutableDictionary<HuntFaultKind, int>.Empty;

    /// <summary>The maximum number of faults that are active at the same time.</summary>
    public int MaxConcurrent { get; init; } = 3;

    /// <summary>The maximum number of faults in one run.</summary>
    public int MaxFaults { get; init; } = 20;
}
