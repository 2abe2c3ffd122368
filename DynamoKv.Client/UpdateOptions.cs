using DynamoKv.Client.Mergeable.Caching;

namespace DynamoKv.Client;

/// <summary>Options for <see cref="IDynamoKvClient.UpdateAsync"/>.</summary>
public sealed record UpdateOptions
{
    private readonly bool? _keepTimeToLive;

    /// <summary>Options for the read.</summary>
    public GetOptions? Read { get; init; }

    /// <summary>Options for the write.</summary>
    public WriteOptions? Write { get; init; }

    /// <summary>
    /// Declares that applying the change twice has the same effect as applying it once. The client then repeats the
    /// whole update after an unknown outcome. Default: false.
    /// </summary>
    public bool IsIdempotent { get; init; }

    /// <summary>
    /// Keeps the expiration time of an existing value, or the latest one of its siblings. The
    /// <see cref="WriteOptions.TimeToLive"/> then applies only to a key that does not exist. Set it to false to
    /// remove the TTL. Default: true, unless <see cref="Write"/> sets a TTL.
    /// </summary>
    public bool KeepTimeToLive { get => _keepTimeToLive ?? Write?.TimeToLive is null; init => _keepTimeToLive = value; }

    /// <summary>
    /// Makes a JSON update drop the stored properties that its type lacks, instead of keeping those of objects that
    /// it can identify, and throwing for those that it cannot place. Extension data is kept either way. Default: false.
    /// </summary>
    public bool DiscardUnknownProperties { get; init; }

    /// <summary>Receives each read before the change function runs.</summary>
    internal Action<GetResult>? OnRead { get; init; }

    /// <summary>The cache of the mergeable handle that makes the update. Each decorator has its own.</summary>
    internal MergeableCache? HandleCache { get; init; }
}
