namespace DynamoKv.Web.RealRuns.Workloads;

/// <summary>What a real node's response to a client request contained.</summary>
internal sealed record ObservedResponse(ClientOutcome Outcome)
{
    /// <summary>The ID in the nodes' traces, or null if the HTTP server rejected the request first.</summary>
    public OperationId? Operation { get; init; }

    public NodeId? Coordinator { get; init; }

    /// <summary>The causal context that the response returned, or null.</summary>
    public CausalContext? Context { get; init; }

    /// <summary>The dot of the new version, or null unless a write succeeded.</summary>
    public Dot? Written { get; init; }

    /// <summary>The siblings that a successful read returned, including tombstones.</summary>
    public ImmutableArray<ObservedVersion> Versions { get; init; } = [];

    /// <summary>True if a delete found no live value. A history records such a delete as an empty read.</summary>
    public bool IsNothingToDelete { get; init; }

    /// <summary>True if the node refused the request or was overloaded.</summary>
    public bool IsRejection { get; init; }

    /// <summary>The client library's description of a failure, or null.</summary>
    public string? Error { get; init; }
}
