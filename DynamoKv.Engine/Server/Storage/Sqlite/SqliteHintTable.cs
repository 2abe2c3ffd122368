using System.Diagnostics.CodeAnalysis;
using System.IO.Hashing;
using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Reads and writes hints, and caches the hint count for each target node.</summary>
internal sealed class SqliteHintTable : IDisposable
{
    private readonly SqliteStatement _read, _selectSize, _selectByKey, _selectByTarget, _selectOldest, _replace, _remove, _countByTarget;
    private readonly SqliteStatement _scanKeys, _scanPositions;
    private readonly SortedDictionary<NodeId, (long Count, long Bytes)> _counts = [];

    public SqliteHintTable(SqliteConnection connection)
    {
        const string SelectHints = "SELECT target, key, kept_since, checksum, versions FROM hints";
        _read = new SqliteStatement(connection, $"{SelectHints} WHERE target = ?1 AND key = ?2");
        _selectSize = new SqliteStatement(connection, "SELECT bytes FROM hints WHERE target = ?1 AND key = ?2");
        _selectByKey = new SqliteStatement(connection, $"{SelectHints} WHERE key = ?1 ORDER BY target");
        _selectByTarget = new SqliteStatement(connection, $"{SelectHints} WHERE target = ?1 ORDER BY kept_since, key");
        _scanKeys = new SqliteStatement(connection, "SELECT DISTINCT key FROM hints WHERE key >= ?1 ORDER BY key");
        _scanPositions = new SqliteStatement(connection, """
            SELECT key, kept_since FROM hints WHERE target = ?1 AND (kept_since, key) >= (?2, ?3)
            ORDER BY kept_since, key
            """);
        _selectOldest = new SqliteStatement(connection, "SELECT min(kept_since) FROM hints WHERE target = ?1");
        _countByTarget = new SqliteStatement(connection, "SELECT target, count(*), sum(bytes) FROM hints GROUP BY target");
        _remove = new SqliteStatement(connection, "DELETE FROM hints WHERE target = ?1 AND key = ?2");

        // Uses SELECT so that a failed insert rolls back only this statement; see SqliteRowWriter.
        _replace = new SqliteStatement(connection, """
            INSERT INTO hints (target, key, kept_since, bytes, checksum, versions) SELECT ?1, ?2, ?3, ?4, ?5, ?6 WHERE true
            ON CONFLICT (key, target) DO UPDATE SET kept_since = ?3, bytes = ?4, checksum = ?5, versions = ?6
            """);
        ReloadCounts();
    }

    private delegate bool RowReader<T>(SqliteStatement row, [MaybeNullWhen(false)] out T read);

    public IReadOnlyList<HintTarget> Targets => _counts.Count == 0
        ? []
        : [.. _counts.Select(pair => new HintTarget(pair.Key, pair.Value.Count, pair.Value.Bytes, GetOldestHintTime(pair.Key)))];

    public Hint? Read(NodeId target, Key key) =>
        _counts.ContainsKey(target) && ReadPage(_read.Bind(1, ToUtf8(target)).Bind(2, ToUtf8(key)), 1) is [var hint] ? hint : null;

    public bool IsEmpty => _counts.Count == 0;

    public long Bytes => _counts.Values.Sum(target => target.Bytes);

    public IReadOnlyList<Hint> GetByKey(Key key) => ReadPage(_selectByKey.Bind(1, ToUtf8(key)), int.MaxValue);

    public IReadOnlyList<Hint> GetByTarget(NodeId target, int limit) =>
        _counts.ContainsKey(target) ? ReadPage(_selectByTarget.Bind(1, ToUtf8(target)), limit) : [];

    public IReadOnlyList<Key> GetKeysAfter(Key? after, int limit) => IsEmpty
        ? []
        : ReadPage<Key>(_scanKeys.Bind(1, GetSuccessor(after)), limit, TryReadKey);

    public IReadOnlyList<HintPosition> GetPositionsAfter(NodeId target, HintPosition? after, int limit)
    {
        if (!_counts.ContainsKey(target))
        {
            return [];
        }

        var keptSince = after?.KeptSince.Microseconds ?? long.MinValue;
        var query = _scanPositions.Bind(1, ToUtf8(target)).Bind(2, keptSince).Bind(3, GetSuccessor(after?.Key));
        return ReadPage<HintPosition>(query, limit, TryReadPosition);
    }

    public void Write(Hint hint)
    {
        var (target, key, versions) = (ToUtf8(hint.Target), ToUtf8(hint.Key), hint.Versions.Encode());
        var before = GetStoredSize(target, key);
        var after = hint.Bytes;
        _replace.Bind(1, target).Bind(2, key).Bind(3, hint.KeptSince.Microseconds).Bind(4, after)
            .Bind(5, ComputeChecksum(target, key, versions)).Bind(6, versions).Execute();
        AdjustCounts(hint.Target, before is null ? 1 : 0, after - (before ?? 0));
    }

    public void Remove(NodeId target, Key key)
    {
        if (GetStoredSize(ToUtf8(target), ToUtf8(key)) is { } before)
        {
            _remove.Bind(1, ToUtf8(target)).Bind(2, ToUtf8(key)).Execute();
            AdjustCounts(target, -1, -before);
        }
    }

    /// <summary>Reloads the per-target counts from the table, for example after a rollback.</summary>
    public void ReloadCounts()
    {
        _counts.Clear();
        while (_countByTarget.Step())
        {
            _counts[new NodeId(Encoding.UTF8.GetString(_countByTarget.GetBlob(0)))] = (_countByTarget.GetInt64(1), _countByTarget.GetInt64(2));
        }

        _countByTarget.Reset();
    }

    public void Dispose()
    {
        SqliteStatement[] statements = [_read, _selectSize, _selectByKey, _selectByTarget, _selectOldest, _replace, _remove, _countByTarget, _scanKeys, _scanPositions];
        foreach (var statement in statements)
        {
            statement.Dispose();
        }
    }

    internal static long ComputeChecksum(ReadOnlySpan<byte> target, ReadOnlySpan<byte> key, ReadOnlySpan<byte> versions) =>
        (long)XxHash3.HashToUInt64(versions, (long)XxHash3.HashToUInt64(key, (long)XxHash3.HashToUInt64(target)));

    private static List<Hint> ReadPage(SqliteStatement statement, int limit) => ReadPage<Hint>(statement, limit, TryReadHint);

    private static List<T> ReadPage<T>(SqliteStatement statement, int limit, RowReader<T> tryRead)
    {
        var found = new List<T>();
        try
        {
            while (found.Count < limit && statement.Step())
            {
                if (tryRead(statement, out var item))
                {
                    found.Add(item);
                }
            }

            return found;
        }
        finally
        {
            statement.Reset();
        }
    }

    private static bool TryReadKey(SqliteStatement row, out Key key) => Key.TryRead(row.GetBlob(0), out key);

    private static bool TryReadPosition(SqliteStatement row, out HintPosition position)
    {
        var isReadable = TryReadKey(row, out var key);
        position = new HintPosition(new Instant(row.GetInt64(1)), key);
        return isReadable;
    }

    // Appending a zero byte gives the smallest value that sorts after the key.
    private static byte[] GetSuccessor(Key? key) => Encoding.UTF8.GetBytes(key?.Text + "\0");

    private static bool TryReadHint(SqliteStatement row, [MaybeNullWhen(false)] out Hint hint)
    {
        hint = null;
        try
        {
            if (ComputeChecksum(row.GetBlob(0), row.GetBlob(1), row.GetBlob(4)) == row.GetInt64(3) && Key.TryRead(row.GetBlob(1), out var key))
            {
                var target = new NodeId(Encoding.UTF8.GetString(row.GetBlob(0)));
                hint = new Hint(target, key, SiblingSet.Decode(row.GetBlob(4)), new Instant(row.GetInt64(2)));
            }
        }
        catch (Exception error) when (error is FormatException or ArgumentException)
        {
            // Skip a corrupted hint. Anti-entropy will repair the target node.
        }

        return hint is not null;
    }

    private long? GetStoredSize(byte[] target, byte[] key) => _selectSize.Bind(1, target).Bind(2, key).ExecuteScalar();

    private Instant GetOldestHintTime(NodeId target) => new(_selectOldest.Bind(1, ToUtf8(target)).ExecuteScalar() ?? 0);

    private void AdjustCounts(NodeId target, int count, long bytes)
    {
        var known = _counts.GetValueOrDefault(target);
        _counts[target] = (known.Count + count, known.Bytes + bytes);
        if (_counts[target].Count == 0)
        {
            _counts.Remove(target);
        }
    }

    private static byte[] ToUtf8(NodeId node) => Encoding.UTF8.GetBytes(node.Value);

    private static byte[] ToUtf8(Key key) => Encoding.UTF8.GetBytes(key.Text);
}
