using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// A statement prepared once and run without allocating. It stands directly on the C interface because a command object
/// with its reader and parameters costs several times what SQLite itself does for a row.
/// </summary>
/// <remarks>Parameters count from 1, columns from 0, as in SQLite.</remarks>
internal sealed class SqliteStatement : IDisposable
{
    private readonly sqlite3 _database;
    private readonly sqlite3_stmt _statement;

    public SqliteStatement(SqliteConnection connection, string sql)
    {
        _database = connection.Handle!;
        Check(raw.sqlite3_prepare_v3(_database, sql, raw.SQLITE_PREPARE_PERSISTENT, out _statement));
    }

    public SqliteStatement Bind(int parameter, long value)
    {
        Check(raw.sqlite3_bind_int64(_statement, parameter, value));
        return this;
    }

    public SqliteStatement Bind(int parameter, ReadOnlySpan<byte> value)
    {
        // An empty span would bind NULL, which compares with nothing.
        Check(value.IsEmpty
            ? raw.sqlite3_bind_zeroblob(_statement, parameter, 0)
            : raw.sqlite3_bind_blob(_statement, parameter, value));
        return this;
    }

    /// <summary>Binds key, checksum, tombstones, bytes and versions, from a parameter on.</summary>
    public SqliteStatement Bind(int first, in RawRow row) => Bind(first, row.Key)
        .Bind(first + 1, row.Checksum).Bind(first + 2, row.Tombstones).Bind(first + 3, row.Bytes).Bind(first + 4, row.Versions);

    /// <summary>Goes to the next row; false when there is none. Reset afterwards.</summary>
    public bool Step()
    {
        var result = raw.sqlite3_step(_statement);
        if (result is raw.SQLITE_ROW or raw.SQLITE_DONE)
        {
            return result == raw.SQLITE_ROW;
        }

        try
        {
            Check(result);
        }
        finally
        {
            Reset();
        }

        return false;
    }

    /// <summary>Runs a statement that gives no rows.</summary>
    public void Run()
    {
        Step();
        Reset();
    }

    /// <summary>The same; false: it has changed no row.</summary>
    public bool RunChanging()
    {
        Run();
        return raw.sqlite3_changes(_database) > 0;
    }

    /// <summary>Runs a statement that gives one number or no row.</summary>
    public long? Number()
    {
        try
        {
            return Step() ? Integer(0) : null;
        }
        finally
        {
            Reset();
        }
    }

    public long Integer(int column) => raw.sqlite3_column_int64(_statement, column);

    /// <summary>A column's bytes; only good until the next step or reset.</summary>
    public ReadOnlySpan<byte> Blob(int column) => raw.sqlite3_column_blob(_statement, column);

    public void Reset() => raw.sqlite3_reset(_statement);

    public void Dispose() => _statement.Dispose();

    private void Check(int result) => SqliteException.ThrowExceptionForRC(result, _database);
}
