namespace DynamoKv.Engine.Archive.Runs;

/// <summary>Schema migrations for stored runs. A released migration must never change.</summary>
internal static class RunTables
{
    public const string CreateTables = """
        CREATE TABLE runs (
            id INTEGER PRIMARY KEY AUTOINCREMENT,
            title TEXT NOT NULL,
            seed TEXT NOT NULL,
            engine TEXT NOT NULL,
            begun_at INTEGER NOT NULL,
            kept_at INTEGER NOT NULL,
            scenario BLOB NOT NULL,
            interventions INTEGER NOT NULL,
            steps INTEGER NOT NULL,
            virtual_us INTEGER NOT NULL,
            events INTEGER NOT NULL,
            recorded INTEGER NOT NULL,
            log_hash TEXT NOT NULL,
            parent INTEGER,
            fork_event INTEGER,
            is_over INTEGER NOT NULL,
            stopped_because TEXT,
            verdicts TEXT NOT NULL,
            figures TEXT,
            bytes INTEGER NOT NULL
        ) STRICT;
        CREATE INDEX runs_by_age ON runs (kept_at);
        CREATE TABLE run_lines (
            run INTEGER NOT NULL REFERENCES runs (id) ON DELETE CASCADE,
            first INTEGER NOT NULL,
            count INTEGER NOT NULL,
            lines BLOB NOT NULL,
            PRIMARY KEY (run, first)
        ) STRICT, WITHOUT ROWID;
        """;

    /// <summary>Adds a name column, so that links to a run still work after the run is closed.</summary>
    public const string AddNameColumn = "ALTER TABLE runs ADD COLUMN name TEXT; CREATE INDEX runs_by_name ON runs (name);";

    /// <summary>
    /// Adds N, R, W and the assertion count, so that runs can be listed without loading their scenarios. The columns
    /// are null for runs saved by an earlier version.
    /// </summary>
    public const string AddQuorumColumns = """
        ALTER TABLE runs ADD COLUMN quorum_n INTEGER;
        ALTER TABLE runs ADD COLUMN quorum_r INTEGER;
        ALTER TABLE runs ADD COLUMN quorum_w INTEGER;
        ALTER TABLE runs ADD COLUMN assertions INTEGER;
        """;

    /// <summary>
    /// Adds a table of user actions, so that an acknowledged action is stored before the next full save. The
    /// scenario_acts column counts the actions that the stored scenario already contains.
    /// </summary>
    public const string AddActionsTable = """
        ALTER TABLE runs ADD COLUMN scenario_acts INTEGER;
        UPDATE runs SET scenario_acts = interventions;
        CREATE TABLE run_acts (
            run INTEGER NOT NULL REFERENCES runs (id) ON DELETE CASCADE,
            number INTEGER NOT NULL,
            line TEXT NOT NULL,
            PRIMARY KEY (run, number)
        ) STRICT, WITHOUT ROWID;
        """;

    /// <summary>
    /// Adds each run's owner and latest cluster. This is not a migration, because a release that ignores the table can
    /// still use the archive. The runs that such a release creates have no row here.
    /// </summary>
    public const string EnsureDetailsTable = """
        CREATE TABLE IF NOT EXISTS run_details (
            run INTEGER PRIMARY KEY REFERENCES runs (id) ON DELETE CASCADE,
            is_coursework INTEGER NOT NULL,
            owner TEXT,
            members TEXT,
            latest_n INTEGER,
            latest_r INTEGER,
            latest_w INTEGER
        ) STRICT;
        """;
}
