// Defines the parameters and syntax that planned and manual faults share.
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>The parameters of a fault, independent of the nodes that it targets.</summary>
internal closed record FaultParameters
{
    public const string InvalidDiskFaultMessage = "A disk fault must have exactly one of 'full', 'slow', 'fail_commit' or 'bitflip'.";

    public Latency Delay { get; init; } = Latency.Constant(TimeSpan.Zero);

    public double LossRate { get; init; }

    public double DuplicationRate { get; init; }

    public long? Bandwidth { get; init; }

    public CrashLoss DataLoss { get; init; } = CrashLoss.Unsynced;

    public TimeSpan ClockOffset { get; init; }

    public double ClockDriftPpm { get; init; }

    public bool IsDiskFull { get; init; }

    public Latency? ExtraLatency { get; init; }

    public double? Times { get; init; }

    public bool FailsNextCommit { get; init; }

    public int Tokens { get; init; } = RingMember.DefaultTokens;

    public string? Rack { get; init; }

    /// <summary>The delay of a slow fault, which is zero if only 'times' is specified.</summary>
    public Latency SlowDelay => ExtraLatency ?? Latency.Constant(TimeSpan.Zero);

    /// <summary>Returns the error in the fields of a slow fault, or null if they are valid.</summary>
    public string? ValidateSlowFields() => this switch
    {
        { ExtraLatency: null, Times: null } =>
            "A slow fault needs 'by', 'times' or both. For example, specify 'by: 50ms' or 'times: 10'.",
        { Times: not (null or (>= 1 and <= 1_000)) } =>
            "'times' must be between 1 and 1,000. For example, 'times: 10' makes the node ten times slower.",
        _ => null,
    };
}

/// <summary>Defines the fields that planned faults and manual faults share.</summary>
internal sealed class FaultParameterGrammar<TDraft>(MappingFieldFactory<TDraft> fields)
    where TDraft : FaultParameters
{
    public MappingField<TDraft>[] LinkFields =>
    [
        fields.Define("delay", "Extra latency added to each message.", LatencyGrammar.Latency, draft => draft.Delay, (draft, delay) => draft with { Delay = delay }),
        fields.Define("loss", "Percentage of messages lost.", ScalarCodecs.Fraction, draft => draft.LossRate, (draft, loss) => draft with { LossRate = loss }),
        fields.Define("duplicate", "Percentage of messages delivered twice.", ScalarCodecs.Fraction, draft => draft.DuplicationRate, (draft, share) => draft with { DuplicationRate = share }),
        fields.DefineOptional("bandwidth",
            "Limit on the data rate. With only `from` or only `to`, the links of each named node share it. With both, "
                + "each link has its own. With neither, it applies to each node in each direction.",
            ScalarCodecs.ByteRate, draft => draft.Bandwidth, (draft, rate) => draft with { Bandwidth = rate }),
    ];

    public MappingField<TDraft> DataLossField => fields.Define(
        "lose", "Data lost in the crash: only in-memory state (`memory`), also writes not yet synced to disk (`unsynced`), or the entire disk (`disk`).",
        FaultGrammar.CrashLossChoices,
        draft => draft.DataLoss, (draft, loses) => draft with { DataLoss = loses });

    public MappingField<TDraft>[] SlowFields =>
    [
        fields.Define<Latency>("by",
            "Extra time for each request. With `cluster.service` or `cluster.slow_nodes_queue`, "
                + "other requests wait during this time.",
            LatencyGrammar.Latency, draft => draft.ExtraLatency!, (draft, by) => draft with { ExtraLatency = by }),
        fields.DefineOptional("times",
            "Factor from 1 to 1,000 that multiplies `service.time` and `service.background`, but not `by`. "
                + "Requires `cluster.service`.",
            ScalarCodecs.Number, draft => draft.Times, (draft, times) => draft with { Times = times }),
    ];

    public MappingField<TDraft>[] ClockFields =>
    [
        fields.Define("offset", "Amount by which the clock is shifted (may be negative). A large forward jump, such as 30s, makes the node temporarily suspect that its peers are down.",
            ScalarCodecs.SignedDuration, draft => draft.ClockOffset, (draft, offset) => draft with { ClockOffset = offset }),
        fields.Define("drift_ppm", "Clock drift, in microseconds gained per second.",
            ScalarCodecs.Number, draft => draft.ClockDriftPpm, (draft, drift) => draft with { ClockDriftPpm = drift }),
    ];

    public MappingField<TDraft>[] DiskFields =>
    [
        fields.Define("full", "Whether the disk is full and rejects writes.", ScalarCodecs.Boolean, draft => draft.IsDiskFull, (draft, full) => draft with { IsDiskFull = full }),
        fields.Define<Latency>("slow", "Extra time that each disk commit takes.",
            LatencyGrammar.Latency, draft => draft.ExtraLatency!, (draft, slow) => draft with { ExtraLatency = slow }),
        fields.Define("fail_commit", "Whether the next disk commit fails.", ScalarCodecs.Boolean, draft => draft.FailsNextCommit, (draft, fails) => draft with { FailsNextCommit = fails }),
    ];

    public MappingField<TDraft>[] JoinFields =>
    [
        fields.Define("tokens", "Number of tokens for the new node.", ScalarCodecs.Integer(1, RingMember.MaxTokens), draft => draft.Tokens, (draft, tokens) => draft with { Tokens = tokens }),
        fields.Define<string>("rack", "Rack of the new node.", ScalarCodecs.Text, draft => draft.Rack!, (draft, rack) => draft with { Rack = rack }),
    ];
}
