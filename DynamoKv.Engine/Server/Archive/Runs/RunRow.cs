using System.Text.Json;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Archive.Runs;

/// <summary>Maps a row of the runs table, with its details, for Dapper.</summary>
internal sealed class RunRow
{
    public long Id { get; set; }

    public string? Name { get; set; }

    public string Title { get; set; } = "";

    public string Seed { get; set; } = "";

    public string Engine { get; set; } = "";

    public long BegunAt { get; set; }

    public long KeptAt { get; set; }

    public byte[] Scenario { get; set; } = [];

    public long Interventions { get; set; }

    public long Steps { get; set; }

    public long VirtualUs { get; set; }

    public long Events { get; set; }

    public long Recorded { get; set; }

    public string LogHash { get; set; } = "";

    public long? Parent { get; set; }

    public long? ForkEvent { get; set; }

    public long IsOver { get; set; }

    public string? StoppedBecause { get; set; }

    public string Verdicts { get; set; } = "";

    public string? Figures { get; set; }

    public long Bytes { get; set; }

    public long? QuorumN { get; set; }

    public long? QuorumR { get; set; }

    public long? QuorumW { get; set; }

    public long? Assertions { get; set; }

    public bool? IsPrivate { get; set; }

    public string? Owner { get; set; }

    public string? Members { get; set; }

    public long? LatestN { get; set; }

    public long? LatestR { get; set; }

    public long? LatestW { get; set; }

    public static RunRow FromRun(StoredRun run, byte[] scenario, JsonSerializerOptions json) => new()
    {
        Id = run.Id,
        Name = run.Name,
        Title = run.Title,
        Seed = run.Seed.ToString(CultureInfo.InvariantCulture),
        Engine = run.Engine,
        BegunAt = run.BegunAt.ToUnixTimeMilliseconds(),
        KeptAt = run.KeptAt.ToUnixTimeMilliseconds(),
        Scenario = scenario,
        Interventions = run.Interventions,
        Steps = run.Steps,
        VirtualUs = run.Now.Microseconds,
        Events = run.Events,
        LogHash = run.LogHash,
        Parent = run.Parent,
        ForkEvent = run.ForkEvent,
        IsOver = run.IsOver ? 1 : 0,
        StoppedBecause = run.StoppedBecause,
        // Counterexamples are not stored, because they can be found from the verdict's line numbers.
        Verdicts = JsonSerializer.Serialize(run.Verdicts.Select(verdict => verdict with { Witness = [] }), json),
        Figures = run.Figures is null ? null : JsonSerializer.Serialize(run.Figures, json),
        QuorumN = run.Quorum?.N,
        QuorumR = run.Quorum?.R,
        QuorumW = run.Quorum?.W,
        Assertions = run.Assertions,
        IsPrivate = run.IsPrivate,
        Owner = run.Owner,
        Members = run.LatestMembers is { } members
            ? JsonSerializer.Serialize(members.Select(member => member.Value), json)
            : null,
        LatestN = run.LatestQuorum?.N,
        LatestR = run.LatestQuorum?.R,
        LatestW = run.LatestQuorum?.W,
    };

    public StoredRun ToRun(JsonSerializerOptions json) => new()
    {
        Id = Id,
        Name = Name,
        Title = Title,
        Seed = ulong.Parse(Seed, CultureInfo.InvariantCulture),
        Engine = Engine,
        BegunAt = DateTimeOffset.FromUnixTimeMilliseconds(BegunAt),
        KeptAt = DateTimeOffset.FromUnixTimeMilliseconds(KeptAt),
        Interventions = (int)Interventions,
        Steps = Steps,
        Now = new Instant(VirtualUs),
        Events = Events,
        Recorded = Recorded,
        LogHash = LogHash,
        Parent = Parent,
        ForkEvent = ForkEvent,
        IsOver = IsOver != 0,
        StoppedBecause = StoppedBecause,
        Verdicts = JsonSerializer.Deserialize<ImmutableArray<AssertionVerdict>>(Verdicts, json),
        Figures = Figures is null ? null : JsonSerializer.Deserialize<RunMetrics>(Figures, json),
        Bytes = Bytes,
        Quorum = ToQuorum(QuorumN, QuorumR, QuorumW),
        Assertions = (int?)Assertions,
        IsPrivate = IsPrivate,
        Owner = Owner,
        LatestMembers = Members is null
            ? null
            : [.. JsonSerializer.Deserialize<string[]>(Members, json)!.Select(member => new NodeId(member))],
        LatestQuorum = ToQuorum(LatestN, LatestR, LatestW),
    };

    private static Quorum? ToQuorum(long? n, long? r, long? w) =>
        n is null || r is null || w is null ? null : new Quorum((int)n, (int)r, (int)w);
}
