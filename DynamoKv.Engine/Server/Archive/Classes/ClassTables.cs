namespace DynamoKv.Engine.Archive.Classes;

/// <summary>Schema migrations for stored classes. A released migration must never change.</summary>
internal static class ClassTables
{
    public const string CreateTables = """
        CREATE TABLE classes (
            code TEXT PRIMARY KEY,
            teacher_key_hash TEXT NOT NULL,
            changed_at INTEGER NOT NULL
        ) STRICT, WITHOUT ROWID;
        CREATE TABLE class_records (
            class TEXT NOT NULL REFERENCES classes (code) ON DELETE CASCADE,
            key TEXT NOT NULL,
            value TEXT NOT NULL,
            PRIMARY KEY (class, key)
        ) STRICT, WITHOUT ROWID;
        """;
}
