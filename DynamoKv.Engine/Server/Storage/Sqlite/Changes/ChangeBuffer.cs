using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite.Changes;

/// <summary>
/// Stores flushed rows in sorted blocks until enough of them share the pages of the main table
/// (docs/adr/0064-change-buffer.md). A row in this buffer supersedes the key's row in the table.
/// </summary>
internal sealed class ChangeBuffer : IDisposable
{
    private readonly SqliteConnection _connection;
    private readonly SqliteCheckpointScheduler _checkpoints;
    private readonly SqliteStatement _insert, _delete, _read, _readAll, _rollback;
    private byte[] _block = [];
    private long _lastId;
    private bool _isChanged;

    public ChangeBuffer(SqliteConnection connection, SqliteCheckpointScheduler checkpoints)
    {
        (_connection, _checkpoints) = (connection, checkpoints);

        // Uses SELECT so that a failed insert rolls back only this statement; see SqliteRowWriter.
        _insert = new SqliteStatement(connection, "INSERT INTO changes (id, rows) SELECT ?1, ?2 WHERE true");
        _delete = new SqliteStatement(connection, "DELETE FROM changes WHERE id = ?1");
        _read = new SqliteStatement(connection, "SELECT rows FROM changes WHERE id = ?1");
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
                var rows = blocks[position].MayContain(hash) ? ReadBlock(blocks[position]) : [];
                while (RowPack.TryReadNext(ref rows, out row))
                {
                    if (row.Key.SequenceEqual(key))
                    {
                        return true;
                    }
                }
            }
        }

        row = default;
        return false;
    }

    public bool Contains(ReadOnlySpan<byte> key) => TryGet(key, out _);

    /// <summary>Returns a block's content, which is valid until the next block is read.</summary>
    public ReadOnlySpan<byte> ReadBlock(ChangeBlock block)
    {
        try
        {
            var rows = _read.Bind(1, block.Id).Step() ? _read.GetBlob(0) : [];
            _block = rows.Length <= _block.Length ? _block : new byte[2 * rows.Length];
            rows.CopyTo(_block);
            return _block.AsSpan(0, rows.Length);
        }
        finally
        {
            _read.Reset();
        }
    }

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
        SqliteStatement[] statements = [_insert, _delete, _read, _readAll, _rollback];
        foreach (var statement in statements)
        {
            statement.Dispose();
        }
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
