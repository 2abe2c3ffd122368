using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// Whether a database may still grow by much more than rows can wait for the end of a commit. Else each row is written
/// at once, so that only the one that finds no room is refused.
/// </summary>
/// <param name="connection">To the database.</param>
/// <param name="isBounded">Whether it has a largest size. A disk that fills up says so only at the commit.</param>
internal sealed class SqliteRoom(SqliteConnection connection, bool isBounded) : IDisposable
{
    private const long AmplePages = 8_192;

    private readonly SqliteStatement _most = new(connection, "PRAGMA max_page_count");
    private readonly SqliteStatement _used = new(connection, "PRAGMA page_count");
    private readonly SqliteStatement _free = new(connection, "PRAGMA freelist_count");
    private bool? _isAmple;

    /// <summary>Looked at once a transaction: SQLite compiles these questions anew each time.</summary>
    public bool IsAmple => !isBounded || (_isAmple ??= Ask(_most) - Ask(_used) is var left && (left >= AmplePages || left + Ask(_free) >= AmplePages));

    /// <summary>A transaction is over.</summary>
    public void Forget() => _isAmple = null;

    public void Dispose()
    {
        _most.Dispose();
        _used.Dispose();
        _free.Dispose();
    }

    private static long Ask(SqliteStatement question) => question.Number() ?? 0;
}
