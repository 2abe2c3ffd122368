using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace DynamoKv.Engine.Storage.Sqlite.Changes;

/// <summary>
/// Stores flushed rows in sorted blocks until enough of them share the pages of the main table.
/// A row in this buffer supersedes the key's row in the table.
/// </summary>
/// <remarks>
/// In a large store, a direct flush would change a few rows on almost every page. The buffer and the table instead form
/// a two-level log-structured merge tree. When the buffer exceeds a third of the store's size, its oldest range is
/// merged, so the writes per row do not grow with the store. Blocks are deleted only after all their rows are in the
/// table, so a crash or a full disk can stop a merge at any point.
/// </remarks>
internal sealed class ChangeBuffer : IDisposable
{
    private readonly SqliteConnection _connection;
    private readonly SqliteCheckpointScheduler _checkpoints;
    private readonly SqliteStatement _insert, _delete, _readAll, _rollback;
    private byte[] _block = [];
    private long _lastId;
    private bool _isChanged;

    public ChangeBuffer(SqliteConnection connection, SqliteCheckpointScheduler checkpoints)
    {
        (_connection, _checkpoints) = (connection, checkpoints);

        // Uses SELECT so that a failed insert rolls back only this statement; see SqliteRowWriter.
        _insert = new SqliteStatement(connection, "INSERT INTO changes (id, rows) SELECT ?1, ?2 WHERE true");
        _delete = new SqliteStatement(connection, "DELETE FROM changes WHERE id = ?1");
        _readAll = new SqliteStatement(connection, "SELECT id, rows FROM changes ORDER BY id");
        _rollback = new SqliteStatement(connection, "ROLLBACK");
        LoadIndex();
    }

    public ChangeIndex Index { get; private set; } = new();

    /// <summary>Finds the newest row of a key. The row is valid until the next block is read.</summary>
    public bool TryGet(scoped ReadOnlySpan<byte> key, out RawRow row)
    {
        if (Index.Find(key) is { Blocks: var blocks })
        {
            var hash = ChangeBlock.HashKey(key);
            for (var position = blocks.Count - 1; position >= 0; position--)
            {
                var block = blocks[position];
                for (var index = block.FindRow(hash); index >= 0; index = block.FindRow(hash, before: index))
                {
                    var bytes = Read(block, block.GetExtent(index));
                    if (RowPack.TryReadNext(ref bytes, out row) && row.Key.SequenceEqual(key))
                    {
                        return true;
                    }

                    if (!row.HasValidChecksum)
                    {
                        throw SqliteErrors.Corrupt("a row in its change buffer is unreadable");
                    }
                }
            }
        }

        row = default;
        return false;
    }

    public bool Contains(ReadOnlySpan<byte> key) => TryGet(key, out _);

    /// <summary>Returns a block's content, which is valid until the next block is read.</summary>
    public ReadOnlySpan<byte> ReadBlock(ChangeBlock block) => Read(block, (0, block.Bytes));

    /// <summary>Appends a block. Changes nothing if the block does not fit.</summary>
    public void Append(RowPack rows) => Insert(++_lastId, rows);

    /// <summary>Deletes blocks of one range.</summary>
    public void Delete(IReadOnlyList<ChangeBlock> blocks) => RunAtomically(() =>
    {
        RecordChange();
        foreach (var block in blocks)
        {
            _delete.Bind(1, block.Id).Execute();
        }

        Index.Remove(blocks);
    });

    /// <summary>Rewrites the blocks that contain a key without it. This needs no free space in most cases.</summary>
    public void Remove(ReadOnlySpan<byte> key)
    {
        var hash = ChangeBlock.HashKey(key);
        foreach (var block in Index.Find(key)?.Blocks.Where(block => block.MayContain(hash)) ?? [])
        {
            var kept = new RowPack();
            for (var rows = ReadBlock(block); RowPack.TryReadNext(ref rows, out var row);)
            {
                if (!row.Key.SequenceEqual(key))
                {
                    kept.Add(row);
                }
            }

            Delete([block]);
            if (kept.Count > 0)
            {
                RunAtomically(() => Insert(block.Id, kept));
            }
        }
    }

    public void Commit() => _isChanged = false;

    /// <summary>Restores the index. Call after SQLite has rolled back the transaction.</summary>
    public void ReloadAfterRollback()
    {
        if (_isChanged)
        {
            LoadIndex();
            _isChanged = false;
        }
    }

    public void Dispose()
    {
        SqliteStatement[] statements = [_insert, _delete, _readAll, _rollback];
        foreach (var statement in statements)
        {
            statement.Dispose();
        }
    }

    private ReadOnlySpan<byte> Read(ChangeBlock block, (int Offset, int Length) extent)
    {
        _block = extent.Length <= _block.Length ? _block : new byte[2 * extent.Length];
        var bytes = _block.AsSpan(0, extent.Length);
        var result = raw.sqlite3_blob_open(_connection.Handle, "main", "changes", "rows", block.Id, 0, out var blob);
        using (blob)
        {
            result = result == raw.SQLITE_OK ? raw.sqlite3_blob_read(blob, bytes, extent.Offset) : result;
            SqliteException.ThrowExceptionForRC(result, _connection.Handle);
        }

        return bytes;
    }

    private void Insert(long id, RowPack rows)
    {
        _insert.Bind(1, id).Bind(2, rows.Bytes).Execute();
        RecordChange();
        Index.Add(new ChangeBlock(id, rows.Bytes));
    }

    private void RecordChange()
    {
        _isChanged = true;
        _checkpoints.RecordTableChange();
    }

    // A failure could leave the change partly applied, so it aborts the whole transaction.
    private void RunAtomically(Action change)
    {
        try
        {
            change();
        }
        catch (SqliteException) when (_connection.IsInTransaction())
        {
            _rollback.Execute();
            throw;
        }
    }

    private void LoadIndex()
    {
        Index = new ChangeIndex();
        try
        {
            while (_readAll.Step())
            {
                _lastId = _readAll.GetInt64(0);
                Index.Add(new ChangeBlock(_lastId, _readAll.GetBlob(1)));
            }
        }
        finally
        {
            _readAll.Reset();
        }
    }
}
