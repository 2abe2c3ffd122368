// Reads and writes the store's hints and metadata records.
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace DynamoKv.Engine.Storage.Sqlite;

internal sealed partial class SqliteReplicaStore
{
    public IReadOnlyList<HintTarget> HintTargets => ExecuteRead(() => _hints.Targets, "count its hints");

    public Hint? ReadHint(NodeId target, Key key) => ExecuteRead(() => _hints.Read(target, key), "read a hint");

    public IReadOnlyList<Hint> HintsOf(Key key)
    {
        ThrowIfUnusable();
        return _hints.IsEmpty ? [] : ReadHintsForKey(key); // Fast path, because every operation checks for hints.
    }

    public IReadOnlyList<Hint> HintsFor(NodeId target, int limit) =>
        ExecuteRead(() => _hints.GetByTarget(target, limit), "read its hints");

    IReadOnlyList<HintPosition> IReplicaStore.HintPositionsAfter(NodeId target, HintPosition? after, int limit) =>
        ExecuteRead(() => _hints.GetPositionsAfter(target, after, limit), "read its hints");

    public IReadOnlyList<Key> HintKeysAfter(Key? after, int limit) =>
        ExecuteRead(() => _hints.GetKeysAfter(after, limit), "read its hints");

    // The table and its index each hold the key, which is most of a tombstone.
    public void WriteHint(Hint hint) => ExecuteWrite(
        () => _hints.Write(hint), "write a hint",
        hint.Versions.TotalValueBytes + (2L * Encoding.UTF8.GetByteCount(hint.Key.Text)));

    public void RemoveHint(NodeId target, Key key) => ExecuteWrite(() => _hints.Remove(target, key), "remove a hint");

    public byte[]? ReadMetadata(string name) => ExecuteRead(() => _metadata.Read(name), "read a metadata record");

    public void WriteMetadata(string name, ReadOnlyMemory<byte>? content) =>
        ExecuteWrite(() => _metadata.Write(name, content), "write a metadata record", content?.Length ?? 0);

    private IReadOnlyList<Hint> ReadHintsForKey(Key key) => ExecuteRead(() => _hints.GetByKey(key), "read its hints");

    private T ExecuteRead<T>(Func<T> query, string operation)
    {
        ThrowIfUnusable();
        try
        {
            return query();
        }
        catch (SqliteException error)
        {
            throw HandleFatalError(error, operation);
        }
    }

    private void ExecuteWrite(Action change, string operation, long bytes = 0)
    {
        ThrowIfUnusable();
        try
        {
            BeginIfNeeded();
            _checkpoints.RecordTableChange();
            change();
            _space?.RecordWrite(bytes);
        }
        catch (SqliteException error) when (error.SqliteErrorCode == raw.SQLITE_FULL && IsInTransaction)
        {
            throw SqliteErrors.FromOperationError(error, $"Node '{Node}' could not {operation}");
        }
        catch (SqliteException error)
        {
            throw HandleFatalError(error, operation);
        }
    }
}
