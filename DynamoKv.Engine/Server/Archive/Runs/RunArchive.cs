using System.Text.Json;
using System.Text.Json.Serialization;
using Dapper;
using DynamoKv.Engine.Scenarios;
using Microsoft.Data.Sqlite;

namespace DynamoKv.Engine.Archive.Runs;

/// <summary>Stores runs, each with its scenario, user actions and recorded log. Thread-safe.</summary>
/// <remarks>
/// A run is stored in the scenario language and restored by replay, because snapshots would be large and depend on
/// every storage format. If the replay behaves differently, the recorded log is shown read-only. Actions are appended
/// before they are acknowledged, so a killed process loses none. A power failure can lose the latest ones, because the
/// archive does not sync each commit.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class RunArchive(ArchiveDatabase database)
{
    private const string SelectRuns = """
        SELECT id, name, title, seed, engine, begun_at AS BegunAt, kept_at AS KeptAt, interventions, steps,
        virtual_us AS VirtualUs, events, recorded, log_hash AS LogHash,
        parent, fork_event AS ForkEvent, is_over AS IsOver, stopped_because AS StoppedBecause, verdicts, figures, bytes,
        quorum_n AS QuorumN, quorum_r AS QuorumR, quorum_w AS QuorumW, assertions,
        is_coursework AS IsPrivate, owner, members, latest_n AS LatestN, latest_r AS LatestR, latest_w AS LatestW
        FROM runs LEFT JOIN run_details ON run = id
        """;

    private static readonly JsonSerializerOptions JsonOptions = new(JsonSerializerDefaults.Web) { Converters = { new JsonStringEnumConverter() } };

    /// <summary>Returns all runs, most recently saved first.</summary>
    public IReadOnlyList<StoredRun> All() => database.Ask<IReadOnlyList<StoredRun>>(connection =>
    [
        .. connection.Query<RunRow>($"{SelectRuns} ORDER BY kept_at DESC, id DESC")
            .Select(row => row.ToRun(JsonOptions)),
    ]);

    public StoredRun? Find(long id) => database.Ask(connection =>
        connection.QuerySingleOrDefault<RunRow>($"{SelectRuns} WHERE id = @id", new { id })?.ToRun(JsonOptions));

    /// <summary>Returns the most recently saved run with the given name, or null if there is none.</summary>
    public StoredRun? Find(string name) => database.Ask(connection => connection.QueryFirstOrDefault<RunRow>(
        $"{SelectRuns} WHERE name = @name ORDER BY kept_at DESC, id DESC LIMIT 1", new { name })?.ToRun(JsonOptions));

    /// <summary>Returns the distinct names of all stored runs, in no particular order.</summary>
    public IReadOnlyList<string> Names() => database.Ask<IReadOnlyList<string>>(connection =>
        [.. connection.Query<string>("SELECT DISTINCT name FROM runs WHERE name IS NOT NULL")]);

    /// <summary>Returns a run's scenario, including all user actions, or null if the run does not exist.</summary>
    public string? ScenarioOf(long id)
    {
        var (packed, acts) = database.Ask(connection => (
            connection.QuerySingleOrDefault<byte[]>("SELECT scenario FROM runs WHERE id = @id", new { id }),
            connection.Query<string>(
                "SELECT line FROM run_acts JOIN runs ON id = run WHERE run = @id AND number > scenario_acts ORDER BY number", new { id }).ToArray()));
        return packed is null ? null : SavedScenario.WithActs(RunLines.Unpack(packed), acts);
    }

    /// <summary>Streams the recorded log in chunks, starting with the chunk that contains the given line.</summary>
    public IEnumerable<RunLines> LinesOf(long id, long from = 1)
    {
        for (var next = from; ReadChunk(id, next) is { } chunk; next = chunk.First + chunk.Count)
        {
            yield return chunk;
        }
    }

    /// <summary>Inserts or updates a run. The given log lines replace all lines from the first of them on.</summary>
    /// <param name="scenario">The scenario text, including all user actions.</param>
    /// <returns>The run with its ID and stored size.</returns>
    /// <exception cref="Storage.StoreFullException">The disk is full. The archive is unchanged.</exception>
    public StoredRun Save(StoredRun run, string scenario, IReadOnlyList<RunLines> lines)
    {
        ArgumentNullException.ThrowIfNull(run);
        ArgumentNullException.ThrowIfNull(lines);
        var (saved, packed) = (run, RunLines.Pack(scenario));
        database.Change(connection =>
        {
            saved = run with { Id = UpsertRun(connection, run, packed) };
            SaveDetails(connection, saved);
            if (lines is [var start, ..])
            {
                connection.Execute(
                    "DELETE FROM run_lines WHERE run = @Id AND first >= @First", new { saved.Id, start.First });
            }

            foreach (var chunk in lines)
            {
                connection.Execute(
                    "INSERT OR REPLACE INTO run_lines (run, first, count, lines) VALUES (@run, @first, @count, @lines)",
                    new { run = saved.Id, first = chunk.First, count = chunk.Count, lines = chunk.Packed });
            }

            var sizes = connection.QuerySingle<(long Lines, long Bytes)>("SELECT COALESCE(SUM(count), 0), COALESCE(SUM(LENGTH(lines)), 0) FROM run_lines WHERE run = @Id", new { saved.Id });
            saved = saved with { Recorded = sizes.Lines, Bytes = sizes.Bytes + packed.Length };
            connection.Execute("UPDATE runs SET recorded = @Recorded, bytes = @Bytes WHERE id = @Id", new { saved.Recorded, saved.Bytes, saved.Id });
        });
        return saved;
    }

    /// <summary>
    /// Appends user actions and updates the run's progress, at a fraction of the cost of <see cref="Save"/>. The update
    /// survives if the process is killed immediately afterward.
    /// </summary>
    /// <param name="first">The 1-based number of the first action among all of the run's interventions.</param>
    /// <param name="acts">The actions, each formatted as a scenario line.</param>
    /// <returns>False if the run no longer exists.</returns>
    /// <exception cref="Storage.StoreFullException">The disk is full. The archive is unchanged.</exception>
    public bool AppendActions(StoredRun run, int first, IReadOnlyList<string> acts)
    {
        ArgumentNullException.ThrowIfNull(run);
        ArgumentNullException.ThrowIfNull(acts);
        var exists = false;
        database.Change(connection =>
        {
            exists = AdvanceProgress(connection, RunRow.FromRun(run, [], JsonOptions));
            if (exists)
            {
                SaveDetails(connection, run);
            }

            for (var index = 0; exists && index < acts.Count; index++)
            {
                connection.Execute(
                    "INSERT OR REPLACE INTO run_acts (run, number, line) VALUES (@run, @number, @line)", new { run = run.Id, number = first + index, line = acts[index] });
            }
        });
        return exists;
    }

    /// <summary>Deletes a run. Returns false if the run does not exist.</summary>
    public bool Delete(long id)
    {
        var deleted = 0;
        database.Change(connection => deleted = connection.Execute("DELETE FROM runs WHERE id = @id", new { id }));
        return deleted > 0;
    }

    /// <summary>Changes who may see a run. Does nothing if the run does not exist.</summary>
    internal void SetPrivacy(long id, bool isPrivate, string? owner) =>
        database.Change(connection => connection.Execute(
            """
            INSERT INTO run_details (run, is_coursework, owner) SELECT id, @isPrivate, @owner FROM runs WHERE id = @id
            ON CONFLICT (run) DO UPDATE SET is_coursework = @isPrivate, owner = @owner
            """,
            new { id, isPrivate, owner }));

    /// <summary>Deletes runs beyond the retention limits, except open runs. Returns the number deleted.</summary>
    public int ApplyRetention(RunRetention retention, DateTimeOffset now, IReadOnlySet<long> open)
    {
        ArgumentNullException.ThrowIfNull(retention);
        var surplus = retention.SurplusOf(All(), now).Where(run => !open.Contains(run.Id)).ToArray();
        foreach (var run in surplus)
        {
            Delete(run.Id);
        }

        return surplus.Length;
    }

    private RunLines? ReadChunk(long id, long line) => database.Ask(connection => connection.QuerySingleOrDefault<LogChunkRow>(
        "SELECT first, count, lines FROM run_lines WHERE run = @id AND first <= @line AND first + count > @line", new { id, line })) is { } row
        ? new RunLines(row.First, (int)row.Count, row.Lines)
        : null;

    private static long UpsertRun(SqliteConnection connection, StoredRun run, byte[] scenario)
    {
        var row = RunRow.FromRun(run, scenario, JsonOptions);
        var exists = run.Id > 0 && connection.Execute(
            """
            UPDATE runs SET name = @Name, title = @Title, seed = @Seed, engine = @Engine, kept_at = @KeptAt, scenario = @Scenario, scenario_acts = @Interventions,
                is_over = @IsOver, stopped_because = @StoppedBecause, verdicts = @Verdicts, figures = @Figures,
                quorum_n = @QuorumN, quorum_r = @QuorumR, quorum_w = @QuorumW, assertions = @Assertions,
                parent = COALESCE(@Parent, parent), fork_event = COALESCE(@ForkEvent, fork_event)
            WHERE id = @Id
            """,
            row) > 0;
        if (exists)
        {
            AdvanceProgress(connection, row);
            connection.Execute("DELETE FROM run_acts WHERE run = @Id AND number <= @Interventions", row);
            return run.Id;
        }

        return connection.QuerySingle<long>(
            """
            INSERT INTO runs (name, title, seed, engine, begun_at, kept_at, scenario, scenario_acts, interventions, steps, virtual_us, events, recorded, log_hash, parent, fork_event, is_over,
                stopped_because, verdicts, figures, bytes, quorum_n, quorum_r, quorum_w, assertions)
            VALUES (@Name, @Title, @Seed, @Engine, @BegunAt, @KeptAt, @Scenario, @Interventions, @Interventions, @Steps, @VirtualUs, @Events, 0, @LogHash, @Parent, @ForkEvent, @IsOver,
                @StoppedBecause, @Verdicts, @Figures, 0, @QuorumN, @QuorumR, @QuorumW, @Assertions)
            RETURNING id
            """,
            row);
    }

    private static void SaveDetails(SqliteConnection connection, StoredRun run) => connection.Execute(
        """
        INSERT OR REPLACE INTO run_details (run, is_coursework, owner, members, latest_n, latest_r, latest_w)
        SELECT @Id, @IsPrivate, @Owner, @Members, @LatestN, @LatestR, @LatestW WHERE @IsPrivate IS NOT NULL
        """,
        RunRow.FromRun(run, [], JsonOptions));

    // A full save may be older than the latest progress update, so never move progress backward.
    private static bool AdvanceProgress(SqliteConnection connection, RunRow row)
    {
        connection.Execute(
            """
            UPDATE runs SET interventions = @Interventions, steps = @Steps, virtual_us = @VirtualUs, events = @Events, log_hash = @LogHash
            WHERE id = @Id AND (steps, virtual_us, interventions) <= (@Steps, @VirtualUs, @Interventions)
            """,
            row);
        return connection.Execute("UPDATE runs SET kept_at = @KeptAt WHERE id = @Id", row) > 0;
    }

    private sealed record LogChunkRow(long First, long Count, byte[] Lines);
}
