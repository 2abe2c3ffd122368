using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Stores small named metadata records. A node cannot run without them, so damage is fatal.</summary>
internal sealed class SqliteMetadataTable(SqliteConnection connection) : IDisposable
{
    private readonly SqliteStatement _read = new(connection, "SELECT checksum, content FROM notes WHERE name = ?1");
    private readonly SqliteStatement _remove = new(connection, "DELETE FROM notes WHERE name = ?1");
    private readonly SqliteStatement _replace = new(connection, """
        INSERT INTO notes (name, checksum, content) SELECT ?1, ?2, ?3 WHERE true
        ON CONFLICT (name) DO UPDATE SET checksum = ?2, content = ?3
        """);

    /// <summary>Checks all records, because one with a damaged name would otherwise appear to be missing.</summary>
    public static void Verify(SqliteConnection connection)
    {
        using var all = new SqliteStatement(connection, "SELECT checksum, content, name FROM notes");
        while (all.Step())
        {
            _ = GetContent(all, all.GetBlob(2));
        }
    }

    public byte[]? Read(string name)
    {
        var nameBytes = Encoding.UTF8.GetBytes(name);
        try
        {
            return _read.Bind(1, nameBytes).Step() ? GetContent(_read, nameBytes).ToArray() : null;
        }
        finally
        {
            _read.Reset();
        }
    }

    public void Write(string name, ReadOnlyMemory<byte>? content)
    {
        var nameBytes = Encoding.UTF8.GetBytes(name);
        if (content is { } known)
        {
            _replace.Bind(1, nameBytes).Bind(2, RowCodec.ComputeChecksum(nameBytes, known.Span)).Bind(3, known.Span).Execute();
        }
        else
        {
            _remove.Bind(1, nameBytes).Execute();
        }
    }

    public void Dispose()
    {
        _read.Dispose();
        _remove.Dispose();
        _replace.Dispose();
    }

    private static ReadOnlySpan<byte> GetContent(SqliteStatement row, ReadOnlySpan<byte> name) =>
        RowCodec.ComputeChecksum(name, row.GetBlob(1)) == row.GetInt64(0)
            ? row.GetBlob(1)
            : throw SqliteErrors.Corrupt("a metadata record has an invalid checksum");
}
