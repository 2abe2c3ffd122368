namespace DynamoKv.Engine.Archive.Experiments;

/// <summary>Schema migrations for stored experiments. A released migration must never change.</summary>
internal static class ExperimentTables
{
    public const string CreateTables = """
        CREATE TABLE experiments (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            name TEXT NOT NULL,
            kind TEXT NOT NULL,
            definition TEXT NOT NULL,
            state TEXT NOT NULL,
            parts INTEGER NOT NULL,
            begun_at INTEGER NOT NULL,
            ended_at INTEGER,
            message TEXT
        ) STRICT;
        CREATE TABLE experiment_parts (
            experiment INTEGER NOT NULL REFERENCES experiments (id) ON DELETE CASCADE,
            number INTEGER NOT NULL,
            line TEXT NOT NULL,
            PRIMARY KEY (experiment, number)
        ) STRICT, WITHOUT ROWID;
        """;

    /// <summary>
    /// Adds the engine version that produced each part. This is not a migration, because a release that ignores the
    /// table can still use the archive. The parts that such a release produces have no row here.
    /// </summary>
    public const string EnsurePartVersionsTable = """
        CREATE TABLE IF NOT EXISTS experiment_part_versions (
            experiment INTEGER NOT NULL,
            number INTEGER NOT NULL,
            engine TEXT NOT NULL,
            PRIMARY KEY (experiment, number),
            FOREIGN KEY (experiment, number) REFERENCES experiment_parts (experiment, number) ON DELETE CASCADE
        ) STRICT, WITHOUT ROWID;
        """;
}
