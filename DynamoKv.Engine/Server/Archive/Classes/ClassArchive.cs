using Dapper;
using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Archive.Classes;

/// <summary>Stores classes in the archive. Thread-safe.</summary>
internal sealed class ClassArchive(ArchiveDatabase database) : IClassStore
{
    public IReadOnlyList<StoredClass> ReadAll() => database.Ask<IReadOnlyList<StoredClass>>(connection =>
    [
        .. connection.Query<(string Code, string KeyHash, long ChangedAt)>(
                "SELECT code, teacher_key_hash, changed_at FROM classes")
            .Select(row => new StoredClass(
                row.Code, row.KeyHash, DateTimeOffset.FromUnixTimeMilliseconds(row.ChangedAt),
                connection.Query<(string, string)>(
                    "SELECT key, value FROM class_records WHERE class = @code", new { code = row.Code })
                    .ToDictionary(StringComparer.Ordinal))),
    ]);

    public void Write(
        string code, string teacherKeyHash, DateTimeOffset now, IReadOnlyDictionary<string, string?> records) =>
        ChangeSecurely(connection =>
        {
            connection.Execute(
                """
                INSERT INTO classes (code, teacher_key_hash, changed_at) VALUES (@code, @teacherKeyHash, @now)
                ON CONFLICT (code) DO UPDATE SET teacher_key_hash = @teacherKeyHash, changed_at = @now
                """,
                new { code, teacherKeyHash, now = now.ToUnixTimeMilliseconds() });
            foreach (var (key, value) in records)
            {
                connection.Execute(
                    value is null
                        ? "DELETE FROM class_records WHERE class = @code AND key = @key"
                        : "INSERT OR REPLACE INTO class_records (class, key, value) VALUES (@code, @key, @value)",
                    new { code, key, value });
            }
        });

    public void Delete(string code)
    {
        ChangeSecurely(connection => connection.Execute("DELETE FROM classes WHERE code = @code", new { code }));

        // The write-ahead log still contains earlier versions of the deleted pages.
        database.Ask(connection => connection.Execute("PRAGMA wal_checkpoint(TRUNCATE)"));
    }

    // Freed space is overwritten only for classes, because doing so would make deleting a long run slow.
    private void ChangeSecurely(Action<SqliteConnection> change) => database.Change(connection =>
    {
        connection.Execute("PRAGMA secure_delete = ON");
        try
        {
            change(connection);
        }
        finally
        {
            connection.Execute("PRAGMA secure_delete = OFF");
        }
    });
}
