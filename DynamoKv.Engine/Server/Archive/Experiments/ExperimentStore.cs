using Dapper;
using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Archive.Experiments;

/// <summary>
/// Stores experiments in the archive. Each part of an experiment is saved on completion, so a crash loses only the
/// parts in progress. Thread-safe.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ExperimentStore(ArchiveDatabase archive)
{
    private const string SelectExperimentsSql = """
        SELECT id, name, kind, definition, state, parts, begun_at, ended_at, message,
               (SELECT COUNT(*) FROM experiment_parts WHERE experiment = experiments.id) AS done,
               (SELECT COUNT(*) FROM experiment_part_versions
                WHERE experiment = experiments.id AND engine = @EngineVersion) AS done_by_this_version
        FROM experiments
        """;

    /// <summary>Adds an experiment in the waiting state and returns its ID.</summary>
    public long Add(string name, ExperimentKind kind, string definition, int parts, long now)
    {
        long id = 0;
        archive.Change(connection => id = connection.QuerySingle<long>(
            """
            INSERT INTO experiments (name, kind, definition, state, parts, begun_at)
            VALUES (@name, @kind, @definition, @state, @parts, @now) RETURNING id
            """,
            new { name, kind = kind.ToString(), definition, state = nameof(ExperimentState.Waiting), parts, now }));
        return id;
    }

    /// <summary>Returns all experiments, newest first.</summary>
    public IReadOnlyList<StoredExperiment> All() =>
        QueryExperiments($"{SelectExperimentsSql} ORDER BY id DESC", new { ArchiveDatabase.EngineVersion });

    public StoredExperiment? Find(long id) =>
        QueryExperiments($"{SelectExperimentsSql} WHERE id = @id", new { id, ArchiveDatabase.EngineVersion })
            .FirstOrDefault();

    public void Mark(long id, ExperimentState state, long? endedAt = null, string? message = null) => archive.Change(connection => connection.Execute(
        "UPDATE experiments SET state = @state, ended_at = @endedAt, message = @message WHERE id = @id", new { id, state = state.ToString(), endedAt, message }));

    public void AddPart(long id, int number, string line) => archive.Change(connection => connection.Execute(
        """
        INSERT OR REPLACE INTO experiment_parts (experiment, number, line)
        SELECT id, @number, @line FROM experiments WHERE id = @id;
        INSERT OR REPLACE INTO experiment_part_versions (experiment, number, engine)
        SELECT id, @number, @EngineVersion FROM experiments WHERE id = @id;
        """,
        new { id, number, line, ArchiveDatabase.EngineVersion }));

    /// <summary>Returns the results of the completed parts, keyed by part number.</summary>
    public IReadOnlyDictionary<int, string> Parts(long id) => archive.Ask(connection => connection
        .Query<(long Number, string Line)>("SELECT number, line FROM experiment_parts WHERE experiment = @id", new { id })
        .ToDictionary(one => (int)one.Number, one => one.Line));

    /// <summary>Deletes an experiment and its parts. Returns false if the experiment does not exist.</summary>
    public bool Remove(long id)
    {
        var removed = 0;
        archive.Change(connection => removed = connection.Execute("DELETE FROM experiments WHERE id = @id", new { id }));
        return removed > 0;
    }

    private StoredExperiment[] QueryExperiments(string query, object parameters) =>
        archive.Ask(connection => QueryExperiments(connection, query, parameters));

    private static StoredExperiment[] QueryExperiments(SqliteConnection connection, string query, object parameters) =>
        [.. connection.Query<ExperimentRow>(query, parameters).Select(row => row.ToStoredExperiment())];

    private sealed class ExperimentRow
    {
        public long Id { get; init; }

        public string Name { get; init; } = "";

        public string Kind { get; init; } = "";

        public string Definition { get; init; } = "";

        public string State { get; init; } = "";

        public long Parts { get; init; }

        public long Done { get; init; }

        public long Done_By_This_Version { get; init; }

        public long Begun_At { get; init; }

        public long? Ended_At { get; init; }

        public string? Message { get; init; }

        public StoredExperiment ToStoredExperiment() => new(
            Id, Name, Enum.Parse<ExperimentKind>(Kind), Definition, Enum.Parse<ExperimentState>(State), (int)Parts, (int)Done, Begun_At, Ended_At, Message)
        {
            HasPartsOfOtherVersion = Done_By_This_Version < Done,
        };
    }
}
