using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// An allocation-free prepared statement that calls SQLite's C API directly, because ADO.NET's overhead per row is
/// several times SQLite's own cost. Parameters are 1-based and columns are 0-based.
/// </summary>
internal sealed class SqliteStatement : IDisposable
{
    private readonly sqlite3 _database;
    private readonly sqlite3_stmt _statement;

    public SqliteStatement(SqliteConnection connection, string sql)
    {
        _database = connection.Handle!;
        ThrowIfError(raw.sqlite3_prepare_v3(_database, sql, raw.SQLITE_PREPARE_PERSISTENT, out _statement));
    }

    public SqliteStatement Bind(int parameter, long value)
    {
        ThrowIfError(raw.sqlite3_bind_int64(_statement, parameter, value));
        return this;
    }

    public SqliteStatement Bind(int parameter, ReadOnlySpan<byte> value)
    {
        // An empty span would bind NULL, which never compares equal to anything.
        ThrowIfError(value.IsEmpty
            ? raw.sqlite3_bind_zeroblob(_statement, parameter, 0)
            : raw.sqlite3_bind_blob(_statement, parameter, value));
        return this;
    }

    /// <summary>Binds a row's key, checksum, tombstones, bytes and versions to five consecutive parameters.</summary>
    public SqliteStatement Bind(int first, in RawRow row) => Bind(first, row.Key)
        .Bind(first + 1, row.Checksum).Bind(first + 2, row.Tombstones).Bind(first + 3, row.Bytes).Bind(first + 4, row.Versions);

    /// <summary>Advances to the next row, or returns false at the end. The caller must reset the statement.</summary>
    public bool Step()
    {
        var result = raw.sqlite3_step(_statement);
        if (result is raw.SQLITE_ROW or raw.SQLITE_DONE)
        {
            return result == raw.SQLITE_ROW;
        }

        try
        {
            ThrowIfError(result);
        }
        finally
        {
            Reset();
        }

        return false;
    }

    public void Execute()
    {
        Step();
        Reset();
    }

    public bool ExecuteAndCheckChanged()
    {
        Execute();
        return raw.sqlite3_changes(_database) > 0;
    }

    /// <summary>Executes a query and returns its single integer result, or null if it returns no rows.</summary>
    public long? ExecuteScalar()
    {
        try
        {
            return Step() ? GetInt64(0) : null;
        }
        finally
        {
            Reset();
        }
    }

    public long GetInt64(int column) => raw.sqlite3_column_int64(_statement, column);

    /// <summary>Returns a column's bytes, which are valid only until the next step or reset.</summary>
    public ReadOnlySpan<byte> GetBlob(int column) => raw.sqlite3_column_blob(_statement, column);

    public bool IsBlob(int column) => raw.sqlite3_column_type(_statement, column) == raw.SQLITE_BLOB;

    public void Reset() => raw.sqlite3_reset(_statement);

    public void Dispose() => _statement.Dispose();

    private void ThrowIfError(int result) => SqliteException.ThrowExceptionForRC(result, _database);
}
