// The interface to a node's durable storage, and its result types.

namespace DynamoKv.Engine.Storage;

/// <summary>The result of looking up a row.</summary>
public enum RowState
{
    Missing,

    Present,

    /// <summary>The row failed its checksum. It is treated as missing and repaired from other replicas.</summary>
    Damaged,
}

/// <summary>A row lookup result. <see cref="Versions"/> is empty unless the row is present.</summary>
public readonly record struct StoredRow(RowState State, SiblingSet Versions);

/// <summary>
/// A node's durable storage. The methods are synchronous because a node processes each input to completion. Reads see
/// uncommitted writes. Implementations are not thread-safe.
/// </summary>
public interface IReplicaStore : IDisposable
{
    /// <summary>The node that owns this store. Opening another node's store fails.</summary>
    NodeId Node { get; }

    /// <summary>The latest incarnation number, or 0 if the node has never started.</summary>
    long Incarnation { get; }

    /// <summary>
    /// Starts an incarnation greater than the stored one and no less than <paramref name="atLeast"/>. The lower bound
    /// protects a node that lost its disk (riak_kv issue 679). The change is durable after the next commit.
    /// </summary>
    long BeginIncarnation(long atLeast);

    StoredRow Read(Key key);

    /// <summary>
    /// Reads a row, optionally calling <paramref name="mayHold"/> first to avoid disk access. The filter may return
    /// false only for a key that has no row or is in <see cref="DamagedKeys"/>.
    /// </summary>
    StoredRow Read(Key key, Func<Key, bool> mayHold) => Read(key);

    /// <summary>
    /// Declares that the next write replaces a live row with the given value size, so that the store can update
    /// <see cref="Statistics"/> without reading the row.
    /// </summary>
    void Assume(Key key, long valueBytes)
    {
    }

    /// <summary>Replaces the versions of a key. An empty set removes the row.</summary>
    /// <exception cref="StoreFullException">The disk is full. The call changed nothing.</exception>
    /// <exception cref="StoreFailedException">The disk failed during this call or an earlier call.</exception>
    void Write(Key key, SiblingSet versions);

    /// <summary>
    /// Returns up to <paramref name="limit"/> rows after the given key (or from the start if null) in
    /// <see cref="Utf8KeyOrder"/>. Damaged rows are skipped and counted. A short page ends the scan.
    /// </summary>
    IReadOnlyList<KeyValuePair<Key, SiblingSet>> Scan(Key? after, int limit);

    /// <summary>
    /// Scans rows, but may also stop once the page reaches <paramref name="bytes"/>, measured as in
    /// <see cref="Statistics"/>. A page that reaches neither limit ends the scan.
    /// </summary>
    IReadOnlyList<KeyValuePair<Key, SiblingSet>> Scan(Key? after, int limit, long bytes) => Scan(after, limit);

    /// <summary>
    /// Scans a page for a caller that needs every row. Unless <see cref="CorruptRowCount"/> is positive, the last page
    /// is returned only if the caller's pages add up to all rows, even after retries or a restart.
    /// </summary>
    /// <param name="owner">An object that identifies the pages of one scan.</param>
    /// <returns>The page, or null if the store is still counting earlier rows and the call must be repeated.</returns>
    /// <exception cref="StoreFailedException">Damage hid some rows, or the disk failed.</exception>
    IReadOnlyList<KeyValuePair<Key, SiblingSet>>? ScanAudited(object owner, Key? after, int limit, long bytes) =>
        Scan(after, limit, bytes);

    /// <summary>The known ranges of tombstones, or null if the store does not keep them up to date.</summary>
    internal TombstoneRuns? TombstoneRuns => null;

    /// <summary>
    /// The sorted keys of damaged rows that were found since the store was opened and have not been rewritten.
    /// Unreadable keys are omitted. This property is cheap when no rows are damaged.
    /// </summary>
    IReadOnlyList<Key> DamagedKeys => [];

    /// <summary>The rows that scans of a real disk are known to skip, including those with unreadable keys.</summary>
    int CorruptRowCount => 0;

    /// <summary>Statistics that include both committed and uncommitted rows.</summary>
    StoreStatistics Statistics { get; }

    /// <summary>The nodes for which hints are stored, sorted by node ID.</summary>
    IReadOnlyList<HintTarget> HintTargets { get; }

    /// <summary>Returns the hint for a target and key, or null if the hint is missing or damaged.</summary>
    Hint? ReadHint(NodeId target, Key key);

    /// <summary>Returns all hints for a key, sorted by target. This is cheap if the store has no hints.</summary>
    IReadOnlyList<Hint> HintsOf(Key key);

    /// <summary>Returns up to <paramref name="limit"/> hints for a target, oldest first, then by key.</summary>
    IReadOnlyList<Hint> HintsFor(NodeId target, int limit);

    /// <summary>Returns the keys of a target's hints without reading values, so damaged hints are included.</summary>
    IReadOnlyList<Key> HintKeysFor(NodeId target, int limit) =>
        [.. HintPositionsAfter(target, null, limit).Select(position => position.Key)];

    /// <summary>Returns the next positions of a target's hints, oldest first, without reading values.</summary>
    internal IReadOnlyList<HintPosition> HintPositionsAfter(NodeId target, HintPosition? after, int limit) =>
    [
        .. HintsFor(target, after is null ? limit : int.MaxValue)
            .Select(hint => new HintPosition(hint.KeptSince, hint.Key))
            .Where(position => after is not { } start || position.IsAfter(start)).Take(limit),
    ];

    /// <summary>Returns the distinct keys of all hints after a key, in <see cref="Utf8KeyOrder"/>.</summary>
    IReadOnlyList<Key> HintKeysAfter(Key? after, int limit) =>
    [
        .. HintTargets.SelectMany(kept => HintKeysFor(kept.Target, int.MaxValue)).Distinct()
            .Where(key => after is not { } start || Utf8KeyOrder.Instance.Compare(key, start) > 0)
            .Order(Utf8KeyOrder.Instance).Take(limit),
    ];

    /// <summary>Stores a hint, replacing any existing hint for the same target and key.</summary>
    /// <exception cref="StoreFullException">The disk is full. The call changed nothing.</exception>
    void WriteHint(Hint hint);

    void RemoveHint(NodeId target, Key key);

    /// <summary>Returns a small named metadata record, such as the membership, or null if it is missing.</summary>
    byte[]? ReadMetadata(string name);

    /// <summary>Replaces a named metadata record, or removes it if the content is null.</summary>
    /// <exception cref="StoreFullException">The disk is full. The call changed nothing.</exception>
    void WriteMetadata(string name, ReadOnlyMemory<byte>? content);

    /// <summary>
    /// True while the disk has only its reserve left. The store still accepts writes, and the node decides which of
    /// them may use the reserve. The value accounts for uncommitted writes, and is cheap to read.
    /// </summary>
    internal bool IsFull => false;

    /// <summary>True from the threshold at which the node warns about its disk space.</summary>
    internal bool IsNearlyFull => IsFull;

    /// <summary>How much of the reserve is used. It is as current and as cheap as <see cref="IsFull"/>.</summary>
    internal ReserveLevel ReserveLevel => IsFull ? ReserveLevel.InUse : ReserveLevel.Unused;

    /// <summary>True if calling <see cref="Commit"/> now is guaranteed not to block.</summary>
    bool IsCommitFree => false;

    /// <summary>True if commits wait for disk I/O, so callers should start other work before committing.</summary>
    bool WaitsForDisk => true;

    /// <summary>
    /// Atomically makes all writes since the last commit durable. On failure, the store rolls back to the last commit
    /// and no longer matches the node's memory, so the caller must stop the node and reopen the store.
    /// </summary>
    /// <exception cref="StoreFullException">The disk is full. The store recovers once space is available.</exception>
    /// <exception cref="StoreFailedException">The disk failed. The store rejects all further operations.</exception>
    void Commit();

    /// <summary>
    /// Runs a bounded amount of maintenance. The host calls this at a fixed interval, also under load. Does not change
    /// readable data, ignores failures, and returns immediately if nothing is pending.
    /// </summary>
    void Tidy()
    {
    }
}

/// <summary>Row counts and data size for a store.</summary>
/// <param name="Keys">The number of rows, including damaged rows.</param>
/// <param name="Tombstones">The number of rows with no live value.</param>
/// <param name="DamagedRows">Distinct damaged rows found since opening and not yet rewritten.</param>
/// <param name="Bytes">
/// The size of the UTF-8 keys and all sibling values. Clocks and format overhead are excluded, so the total is cheap to
/// maintain and comparable across store implementations.
/// </param>
public readonly record struct StoreStatistics(long Keys, long Tombstones, long DamagedRows, long Bytes);
