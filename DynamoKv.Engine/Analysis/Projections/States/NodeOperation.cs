namespace DynamoKv.Engine.Projections.States;

/// <summary>A client operation that is in progress on a node.</summary>
internal sealed record NodeOperation(OperationId Operation, OperationKind Kind, Key Key, Instant Since)
{
    /// <summary>The coordinator to which the request was forwarded, or null if it was not forwarded.</summary>
    public NodeId? ForwardedTo { get; init; }

    /// <summary>The replicas contacted, or empty if this node is not the coordinator.</summary>
    public ImmutableArray<NodeId> Replicas { get; init; } = [];

    /// <summary>The quorum size (R or W), or 0 if this node is not the coordinator.</summary>
    public int Required { get; init; }

    /// <summary>The number of successful replica responses so far.</summary>
    public int Reached { get; init; }

    /// <summary>The timeout requested by the client, or null for the cluster default.</summary>
    public TimeSpan? Timeout { get; init; }

    public bool IsCoordinated => Required > 0;
}
