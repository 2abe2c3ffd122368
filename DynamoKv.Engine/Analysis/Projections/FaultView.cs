namespace DynamoKv.Engine.Projections;

/// <summary>A fault that is currently active.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FaultView(string Id, string Description, Instant Since)
{
    public ImmutableArray<LinkBarrier> Barriers { get; init; } = [];

    /// <summary>The link that the fault degrades, or null for other kinds of fault.</summary>
    public BadLink? Link { get; init; }

    internal NodeEffect? Effect { get; init; }

    internal LinkEffect? LinkEffect { get; init; }

    /// <summary>The event that injected a link fault. Of the faults on one link, only the earliest applies.</summary>
    internal long LinkOrder { get; init; }
}
