namespace DynamoKv.Client;

/// <summary>Options for one read.</summary>
public sealed record GetOptions
{
    /// <summary>R, the number of replicas that must respond. Default: the cluster's setting.</summary>
    public int? ReadQuorum { get; init; }

    /// <summary>PR, the number of primary replicas that must be among them. Default: the cluster's setting.</summary>
    public int? PrimaryReadQuorum { get; init; }

    /// <summary>
    /// Whether fallback nodes and rebuilding replicas count toward R. If this read and the earlier writes use false,
    /// and R + W > N, the read returns the latest acknowledged write or fails. Default: the cluster's setting.
    /// </summary>
    public bool? SloppyQuorum { get; init; }

    /// <summary>
    /// How long the coordinator waits for a quorum, rounded up to whole milliseconds. The server allows at most one
    /// minute. Default: the cluster's setting.
    /// </summary>
    public TimeSpan? QuorumTimeout { get; init; }
}
