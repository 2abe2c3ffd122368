namespace DynamoKv.Client;

/// <summary>Options for one put or delete.</summary>
public sealed record WriteOptions
{
    /// <summary>W, the number of replicas that must store the write. Default: the cluster's setting.</summary>
    public int? WriteQuorum { get; init; }

    /// <summary>PW, the number of primary replicas that must be among them. Default: the cluster's setting.</summary>
    public int? PrimaryWriteQuorum { get; init; }

    /// <summary>
    /// How long the coordinator waits for a quorum, rounded up to whole milliseconds. The server allows at most one
    /// minute. Default: the cluster's setting.
    /// </summary>
    public TimeSpan? QuorumTimeout { get; init; }

    /// <summary>
    /// Whether fallback nodes count toward W. Set it to false for a strict quorum. Default: the cluster's setting.
    /// </summary>
    public bool? SloppyQuorum { get; init; }

    /// <summary>
    /// How long the value lives, rounded up to whole seconds. By default, a put's value never expires, and an update
    /// keeps the key's expiration time.
    /// </summary>
    public TimeSpan? TimeToLive { get; init; }

    /// <summary>Writes only if the key still has this <see cref="GetResult.ETag"/>. This is not a lock.</summary>
    /// <remarks>
    /// A write that sets this to null is refused, unless it also sets <see cref="IfAbsent"/>. For a write without a
    /// condition, leave it unset.
    /// </remarks>
    public string? IfMatch
    {
        get;
        init
        {
            field = value;
            IsETagMissing = value is null;
        }
    }

    /// <summary>Writes only if the key has no live value.</summary>
    public bool IfAbsent { get; init; }

    /// <summary>True if <see cref="IfMatch"/> was set to null, as it is from a result without a tag.</summary>
    internal bool IsETagMissing { get; private init; }

    /// <summary>The expiration time on the cluster's clock, which replaces <see cref="TimeToLive"/>.</summary>
    internal DateTimeOffset? ExpiresAt { get; init; }

    /// <summary>True if an option overrides a quorum setting of the cluster, which a batch cannot do.</summary>
    internal bool OverridesQuorum =>
        WriteQuorum is not null || PrimaryWriteQuorum is not null || SloppyQuorum is not null
        || QuorumTimeout is not null;
}
