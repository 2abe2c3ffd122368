namespace DynamoKv.Client.Mergeable.Caching;

/// <summary>An entry of a <see cref="MergeableCache"/>. The cache's lock guards every member except the flush.</summary>
internal abstract class CachedKey
{
    protected CachedKey(string key, HandleKind kind) => (Key, Kind, Node) = (key, kind, new(this));

    public string Key { get; }

    public HandleKind Kind { get; }

    /// <summary>The entry's position in the cache's list of idle entries or of pending entries.</summary>
    public LinkedListNode<CachedKey> Node { get; }

    /// <summary>The size at which the cache last counted the entry.</summary>
    public long CountedBytes { get; set; }

    public abstract long EstimatedBytes { get; }

    public abstract bool IsBusy { get; }

    public abstract bool HasPendingChanges { get; }

    /// <summary>Forgets the state, and the pending changes that were made before the delete started.</summary>
    public abstract void RecordDelete(ConfirmedDelete delete);

    public abstract Task<WriteResponse> FlushAsync(CancellationToken cancellationToken);
}
