using Dapper;
using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Defines the replica store's schema migrations. Never change a migration after its release.</summary>
internal static class SqliteSchema
{
    /// <summary>The SQLite application ID ("DyKV") that distinguishes stores from other databases.</summary>
    public const long ApplicationId = 0x44794B56;

    // The versions column comes last, so that SQLite can read a large row's counts without loading the row.
    private const string CreateTables = """
        CREATE TABLE store (
            id INTEGER PRIMARY KEY CHECK (id = 1),
            node TEXT NOT NULL,
            incarnation INTEGER NOT NULL,
            is_clean INTEGER NOT NULL,
            keys INTEGER NOT NULL,
            tombstones INTEGER NOT NULL,
            bytes INTEGER NOT NULL
        ) STRICT;
        CREATE TABLE rows (
            key BLOB NOT NULL PRIMARY KEY,
            checksum INTEGER NOT NULL,
            tombstones INTEGER NOT NULL,
            bytes INTEGER NOT NULL,
            versions BLOB NOT NULL
        ) STRICT, WITHOUT ROWID;
        """;

    private const string AddHintsAndMetadata = """
        CREATE TABLE hints (
            target BLOB NOT NULL,
            key BLOB NOT NULL,
            kept_since INTEGER NOT NULL,
            bytes INTEGER NOT NULL,
            checksum INTEGER NOT NULL,
            versions BLOB NOT NULL,
            PRIMARY KEY (target, key)
        ) STRICT, WITHOUT ROWID;
        CREATE INDEX hints_by_age ON hints (target, kept_since, key);
        CREATE INDEX hints_by_key ON hints (key);
        CREATE TABLE notes (
            name BLOB NOT NULL PRIMARY KEY,
            checksum INTEGER NOT NULL,
            content BLOB NOT NULL
        ) STRICT, WITHOUT ROWID;
        """;

    // The commit log holds unflushed rows in write order. A row without versions marks a removal.
    private const string AddCommitLog = """
        CREATE TABLE log (
            id INTEGER PRIMARY KEY,
            key BLOB NOT NULL,
            checksum INTEGER NOT NULL,
            tombstones INTEGER NOT NULL,
            bytes INTEGER NOT NULL,
            versions BLOB NOT NULL
        ) STRICT;
        """;

    // The tables are unchanged, but older releases cannot read multi-row log records.
    private const string EnablePackedLogRecords = "";

    // Moves large values out of the B-trees that are searched by key. Existing large rows move when
    // they are next written.
    private const string AddLargeRowTable = """
        DROP INDEX hints_by_age;
        DROP INDEX hints_by_key;
        ALTER TABLE hints RENAME TO older_hints;
        CREATE TABLE hints (
            target BLOB NOT NULL,
            key BLOB NOT NULL,
            kept_since INTEGER NOT NULL,
            bytes INTEGER NOT NULL,
            checksum INTEGER NOT NULL,
            versions BLOB NOT NULL,
            UNIQUE (key, target)
        ) STRICT;
        INSERT INTO hints SELECT target, key, kept_since, bytes, checksum, versions FROM older_hints;
        DROP TABLE older_hints;
        CREATE INDEX hints_by_age ON hints (target, kept_since, key);
        CREATE TABLE long_rows (
            id INTEGER PRIMARY KEY,
            key BLOB NOT NULL,
            checksum INTEGER NOT NULL,
            tombstones INTEGER NOT NULL,
            bytes INTEGER NOT NULL,
            versions BLOB NOT NULL
        ) STRICT;
        ALTER TABLE rows ADD COLUMN long_row INTEGER;
        """;

    // Each block of the change buffer is a RowPack. Existing rows stay where they are.
    private const string AddChangeBuffer = """
        CREATE TABLE changes (
            id INTEGER PRIMARY KEY,
            rows BLOB NOT NULL
        ) STRICT;
        """;

    /// <summary>The migration at index i upgrades the schema from version i to version i + 1.</summary>
    public static IReadOnlyList<string> Migrations { get; } =
        [CreateTables, AddHintsAndMetadata, AddCommitLog, EnablePackedLogRecords, AddLargeRowTable, AddChangeBuffer];

    public static int CurrentVersion => Migrations.Count;

    /// <summary>Returns the schema version of a database, or 0 if it has no tables yet.</summary>
    public static int GetVersion(SqliteConnection connection) => connection.QuerySingle<int>("PRAGMA user_version");

    /// <summary>Applies all pending migrations, each in its own transaction.</summary>
    public static void Migrate(SqliteConnection connection, IReadOnlyList<string> migrations)
    {
        for (var version = GetVersion(connection); version < migrations.Count; version++)
        {
            connection.Execute($"BEGIN IMMEDIATE; {migrations[version]} PRAGMA user_version = {version + 1}; COMMIT;");
        }
    }

    /// <summary>Creates the tables of a new database and records the owning node.</summary>
    public static void Create(SqliteConnection connection, NodeId node)
    {
        connection.Execute($"PRAGMA application_id = {ApplicationId}");
        Migrate(connection, Migrations);
        connection.Execute("INSERT INTO store VALUES (1, @node, 0, 1, 0, 0, 0)", new { node = node.Value });
    }
}
