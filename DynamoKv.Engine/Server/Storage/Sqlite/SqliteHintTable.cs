using System.Diagnostics.CodeAnalysis;
using System.IO.Hashing;
using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Reads and writes hints, and keeps the totals for each target node in memory.</summary>
/// <remarks>
/// Counting takes about a second per million hints, and would block the node's thread. A rollback therefore restores
/// the totals from memory, and a clean close saves them. Any other open checks the whole database anyway.
/// </remarks>
internal sealed class SqliteHintTable : IDisposable
{
    private const string TotalsRecord = "hint-totals";

    private readonly SqliteStatement _read, _selectByKey, _selectByTarget, _selectOldest, _replace, _remove;
    private readonly SqliteStatement _scanKeys, _scanPositions;
    private readonly SqliteMetadataTable _metadata;
    private readonly Dictionary<NodeId, Instant> _oldest = []; // A target is absent if the table must be queried.
    private SortedDictionary<NodeId, HintTotals> _totals;
    private SortedDictionary<NodeId, HintTotals>? _committedTotals; // Null until a hint changes in the transaction.

    // A node reads a hint before it replaces or removes it, so remembering what it found saves a second lookup.
    private (NodeId Target, Key Key, Footprint? Found)? _lastLookup;

    /// <param name="isBounded">True if the database has a size limit.</param>
    public SqliteHintTable(
        SqliteConnection connection, SqliteMetadataTable metadata, StoreHeader header, bool isBounded)
    {
        _metadata = metadata;
        var saved = header.IsClean != 0 ? metadata.Read(TotalsRecord) : null;
        _totals = (saved is null ? null : HintTotals.Decode(saved, header.Incarnation)) ?? CountByTarget(connection);

        const string SelectHints = "SELECT target, key, kept_since, checksum, versions, bytes FROM hints";
        _read = new SqliteStatement(connection, $"{SelectHints} WHERE target = ?1 AND key = ?2");
        _selectByKey = new SqliteStatement(connection, $"{SelectHints} WHERE key = ?1 ORDER BY target");
        _selectByTarget = new SqliteStatement(connection, $"{SelectHints} WHERE target = ?1 ORDER BY kept_since, key");
        _scanKeys = new SqliteStatement(connection, "SELECT DISTINCT key FROM hints WHERE key >= ?1 ORDER BY key");
        _scanPositions = new SqliteStatement(connection, """
            SELECT key, kept_since FROM hints WHERE target = ?1 AND (kept_since, key) >= (?2, ?3)
            ORDER BY kept_since, key
            """);
        _selectOldest = new SqliteStatement(connection, "SELECT min(kept_since) FROM hints WHERE target = ?1");
        _remove = new SqliteStatement(connection, "DELETE FROM hints WHERE target = ?1 AND key = ?2");

        // With SELECT, reaching the size limit rolls back only this statement; see SqliteRowWriter.
        _replace = new SqliteStatement(connection, $"""
            INSERT INTO hints (target, key, kept_since, bytes, checksum, versions)
            {(isBounded ? "SELECT ?1, ?2, ?3, ?4, ?5, ?6 WHERE true" : "VALUES (?1, ?2, ?3, ?4, ?5, ?6)")}
            ON CONFLICT (key, target) DO UPDATE SET kept_since = ?3, bytes = ?4, checksum = ?5, versions = ?6
            """);
    }

    private delegate bool RowReader<T>(SqliteStatement row, [MaybeNullWhen(false)] out T read);

    public IReadOnlyList<HintTarget> Targets => IsEmpty ? [] : [.. _totals.Select(Describe)];

    public bool IsEmpty => _totals.Count == 0;

    public long Bytes => _totals.Values.Sum(target => target.Bytes);

    public Hint? Read(NodeId target, Key key)
    {
        try
        {
            var isFound = _totals.ContainsKey(target) && _read.Bind(1, ToUtf8(target)).Bind(2, ToUtf8(key)).Step();
            _lastLookup = (target, key, isFound ? ReadFootprint(_read) : null);
            return isFound && TryReadHint(_read, out var hint) ? hint : null;
        }
        finally
        {
            _read.Reset();
        }
    }

    public IReadOnlyList<Hint> GetByKey(Key key) => ReadPage(_selectByKey.Bind(1, ToUtf8(key)), int.MaxValue);

    public IReadOnlyList<Hint> GetByTarget(NodeId target, int limit) =>
        _totals.ContainsKey(target) ? ReadPage(_selectByTarget.Bind(1, ToUtf8(target)), limit) : [];

    public IReadOnlyList<Key> GetKeysAfter(Key? after, int limit) => IsEmpty
        ? []
        : ReadPage<Key>(_scanKeys.Bind(1, GetSuccessor(after)), limit, TryReadKey);

    public IReadOnlyList<HintPosition> GetPositionsAfter(NodeId target, HintPosition? after, int limit)
    {
        if (!_totals.ContainsKey(target))
        {
            return [];
        }

        var keptSince = after?.KeptSince.Microseconds ?? long.MinValue;
        var query = _scanPositions.Bind(1, ToUtf8(target)).Bind(2, keptSince).Bind(3, GetSuccessor(after?.Key));
        return ReadPage<HintPosition>(query, limit, TryReadPosition);
    }

    public void Write(Hint hint)
    {
        var (target, key, versions) = (ToUtf8(hint.Target), ToUtf8(hint.Key), hint.Versions.EncodedBytes);
        var before = FindFootprint(hint.Target, hint.Key);
        var after = new Footprint(hint.Bytes, hint.DiskBytes, hint.KeptSince);
        _replace.Bind(1, target).Bind(2, key).Bind(3, hint.KeptSince.Microseconds).Bind(4, after.Bytes)
            .Bind(5, ComputeChecksum(target, key, versions)).Bind(6, versions).Execute();
        RecordChange(hint.Target, hint.Key, before, after);
    }

    public void Remove(NodeId target, Key key)
    {
        if (FindFootprint(target, key) is { } before)
        {
            _remove.Bind(1, ToUtf8(target)).Bind(2, ToUtf8(key)).Execute();
            RecordChange(target, key, before, after: null);
        }
    }

    /// <summary>Must be called after each successful commit.</summary>
    public void Commit() => _committedTotals = null;

    /// <summary>Restores the totals of the last commit, without reading the table.</summary>
    public void Rollback()
    {
        (_totals, _committedTotals, _lastLookup) = (_committedTotals ?? _totals, null, null);
        _oldest.Clear();
    }

    /// <summary>Saves the totals for the next open. It must succeed before the store is marked as clean.</summary>
    public void SaveTotals(long incarnation) => _metadata.Write(
        TotalsRecord, IsEmpty ? default(ReadOnlyMemory<byte>?) : HintTotals.Encode(_totals, incarnation));

    public void Dispose()
    {
        SqliteStatement[] statements =
            [_read, _selectByKey, _selectByTarget, _selectOldest, _replace, _remove, _scanKeys, _scanPositions];
        foreach (var statement in statements)
        {
            statement.Dispose();
        }
    }

    internal static long ComputeChecksum(ReadOnlySpan<byte> target, ReadOnlySpan<byte> key, ReadOnlySpan<byte> versions) =>
        (long)XxHash3.HashToUInt64(versions, (long)XxHash3.HashToUInt64(key, (long)XxHash3.HashToUInt64(target)));

    private static SortedDictionary<NodeId, HintTotals> CountByTarget(SqliteConnection connection)
    {
        using var row = new SqliteStatement(connection, """
            SELECT target, count(*), sum(bytes), sum(length(target) + length(key)), sum(length(versions))
            FROM hints GROUP BY target
            """);
        var totals = new SortedDictionary<NodeId, HintTotals>();
        while (row.Step())
        {
            var (target, count) = (new NodeId(Encoding.UTF8.GetString(row.GetBlob(0))), row.GetInt64(1));
            var diskBytes = Hint.EstimateDiskBytes(count, row.GetInt64(3), row.GetInt64(4));
            totals[target] = new HintTotals(count, row.GetInt64(2), diskBytes);
        }

        return totals;
    }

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

    private static Footprint ReadFootprint(SqliteStatement row) => new(
        row.GetInt64(5),
        Hint.EstimateDiskBytes(1, row.GetBlob(0).Length + row.GetBlob(1).Length, row.GetBlob(4).Length),
        new Instant(row.GetInt64(2)));

    private Footprint? FindFootprint(NodeId target, Key key)
    {
        if (_lastLookup is not { } last || last.Target != target || last.Key != key)
        {
            Read(target, key);
        }

        return _lastLookup?.Found;
    }

    private HintTarget Describe(KeyValuePair<NodeId, HintTotals> entry)
    {
        var (target, totals) = entry;
        if (!_oldest.TryGetValue(target, out var oldest))
        {
            _oldest[target] = oldest = new Instant(_selectOldest.Bind(1, ToUtf8(target)).ExecuteScalar() ?? 0);
        }

        return new HintTarget(target, totals.Count, totals.Bytes, oldest) { DiskBytes = totals.DiskBytes };
    }

    private void RecordChange(NodeId target, Key key, Footprint? before, Footprint? after)
    {
        _lastLookup = (target, key, after);
        _committedTotals ??= new SortedDictionary<NodeId, HintTotals>(_totals);
        var totals = _totals.GetValueOrDefault(target);
        _totals[target] = totals = new HintTotals(
            totals.Count + (after is null ? 0 : 1) - (before is null ? 0 : 1),
            totals.Bytes + (after?.Bytes ?? 0) - (before?.Bytes ?? 0),
            totals.DiskBytes + (after?.DiskBytes ?? 0) - (before?.DiskBytes ?? 0));
        if (totals.Count == 0)
        {
            _totals.Remove(target);
        }

        if (_oldest.TryGetValue(target, out var oldest)
            && ((before?.KeptSince == oldest && after?.KeptSince != oldest) || after?.KeptSince < oldest))
        {
            _oldest.Remove(target);
        }
    }

    private static byte[] ToUtf8(NodeId node) => Encoding.UTF8.GetBytes(node.Value);

    private static byte[] ToUtf8(Key key) => Encoding.UTF8.GetBytes(key.Text);

    /// <summary>What one stored hint, even a damaged one, contributes to its target's totals.</summary>
    private readonly record struct Footprint(long Bytes, long DiskBytes, Instant KeptSince);
}
