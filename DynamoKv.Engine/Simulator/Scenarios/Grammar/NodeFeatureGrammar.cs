using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Defines the syntax of node feature settings, such as hints, anti-entropy and gossip.</summary>
internal static class NodeFeatureGrammar
{
    private const string BatchKeysSummary =
        "Maximum number of keys per message. If omitted, 100, or up to 1,000 with `pipelined_recovery`.";

    private static readonly MappingFieldFactory<HandoffOptions> HandoffFields = new(new HandoffOptions());
    private static readonly MappingFieldFactory<AntiEntropyOptions> AntiEntropyFields = new(new AntiEntropyOptions());
    private static readonly MappingFieldFactory<GossipOptions> GossipFields = new(new GossipOptions());
    private static readonly MappingFieldFactory<TransferOptions> TransferFields = new(new TransferOptions());
    private static readonly MappingFieldFactory<ReapingOptions> ReapingFields = new(new ReapingOptions());
    private static readonly MappingFieldFactory<BufferedWriteOptions> BufferedWriteFields = new(new BufferedWriteOptions());
    private static readonly MappingFieldFactory<AdmissionOptions> AdmissionFields = new(new AdmissionOptions());

    public static MappingCodec<HandoffOptions> Hints { get; } = new(
        "cluster.hints", "Hinted handoff (Dynamo paper, section 4.6).", HandoffFields.Defaults,
        HandoffFields.Define("fallback_after",
            "How long the coordinator waits for a replica before it sends a write to a fallback node. Applies only to "
            + "writes. A read uses a fallback node only for a replica that is already considered down.",
            ScalarCodecs.Duration, x => x.FallbackAfter, (x, v) => x with { FallbackAfter = v }),
        HandoffFields.Define("replay_every", "Interval between attempts to deliver hints.", ScalarCodecs.Duration, x => x.DeliverEvery, (x, v) => x with { DeliverEvery = v }),
        HandoffFields.Define("ttl", "Maximum age of a hint.", ScalarCodecs.Duration, x => x.MaxAge, (x, v) => x with { MaxAge = v }),
        HandoffFields.DefineOptional("max",
            "Maximum number of hints that a node stores for each target node. If omitted, it is unlimited with "
            + "`safe_hints`, and 100,000 without.",
            ScalarCodecs.Integer(1), x => x.ExplicitMaxHints, (x, v) => x with { ExplicitMaxHints = v }),
        HandoffFields.Define("max_bytes",
            "Maximum total size, in bytes, of the hints stored for each target node. With `safe_hints`, it includes "
            + "their overhead on disk, about 200 bytes each.",
            ScalarCodecs.LongInteger(1, long.MaxValue), x => x.MaxBytes, (x, v) => x with { MaxBytes = v }),
        HandoffFields.DefineOptional("window",
            "Maximum number of hints in flight to each target node. If omitted, it is up to 1,024 with "
            + "`safe_hints`, and 32 without.",
            ScalarCodecs.Integer(1, 100_000), x => x.ExplicitWindow, (x, v) => x with { ExplicitWindow = v }));

    public static MappingCodec<AntiEntropyOptions> AntiEntropy { get; } = new(
        "cluster.anti_entropy", "Anti-entropy with Merkle trees (Dynamo paper, section 4.7).", AntiEntropyFields.Defaults,
        AntiEntropyFields.Define("every", "How often a node compares its Merkle trees with those of a peer.", ScalarCodecs.Duration, x => x.Every, (x, v) => x with { Every = v }),
        AntiEntropyFields.Define("leaves", "Total number of Merkle tree leaves across the ring.", ScalarCodecs.Integer(1, 1 << 20), x => x.Leaves, (x, v) => x with { Leaves = v }),
        AntiEntropyFields.DefineOptional("batch_keys", BatchKeysSummary, ScalarCodecs.Integer(1, 100_000),
            x => x.ExplicitBatchKeys, (x, v) => x with { ExplicitBatchKeys = v }),
        AntiEntropyFields.Define("scrub_every", "Interval between scans for corrupt rows.", ScalarCodecs.Duration, x => x.ScrubEvery, (x, v) => x with { ScrubEvery = v }));

    public static MappingCodec<GossipOptions> Gossip { get; } = new(
        "cluster.gossip", "Gossip-based membership and failure detection (Dynamo paper, section 4.8).", GossipFields.Defaults,
        GossipFields.Define("every", "Interval between gossip rounds.", ScalarCodecs.Duration, x => x.Every, (x, v) => x with { Every = v }),
        GossipFields.Define("fanout", "Number of peers that a node contacts in each gossip round.", ScalarCodecs.Integer(1, 100), x => x.Fanout, (x, v) => x with { Fanout = v }),
        GossipFields.Define("seeds", "Seed nodes that every node initially knows.", NameCodecs.NodeList, x => x.Seeds, (x, v) => x with { Seeds = v }));

    public static ScenarioValueCodec<GossipOptions> FailureDetector { get; } = new TaggedUnionCodec<GossipOptions>(
        "{ kind: phi, threshold: 8 } or { kind: timeout, after: 500ms }", "kind",
        new TaggedUnionCase<GossipOptions>(
            "phi", CreatePhiDetectorCodec(), (node, scope) => CreatePhiDetectorCodec().Parse(node, scope),
            x => x.DownAfter is null ? CreatePhiDetectorCodec().Format(x) : null),
        new TaggedUnionCase<GossipOptions>(
            "timeout", CreateTimeoutDetectorCodec(), (node, scope) => CreateTimeoutDetectorCodec().Parse(node, scope),
            x => x.DownAfter is null ? null : CreateTimeoutDetectorCodec().Format(x)));

    public static MappingCodec<TransferOptions> Transfers { get; } = new(
        "cluster.transfers", "Transfer of key ranges when nodes join or leave (Dynamo paper, section 4.9).", TransferFields.Defaults,
        TransferFields.DefineOptional("batch_keys", BatchKeysSummary, ScalarCodecs.Integer(1, 100_000),
            x => x.ExplicitBatchKeys, (x, v) => x with { ExplicitBatchKeys = v }),
        TransferFields.DefineOptional("keys_per_second", "Maximum number of keys that a node sends per second.",
            ScalarCodecs.Integer(1), x => x.KeysPerSecond, (x, v) => x with { KeysPerSecond = v }),
        TransferFields.Define("retry_after", "Time before an unanswered transfer request is retried.", ScalarCodecs.Duration, x => x.RetryAfter, (x, v) => x with { RetryAfter = v }),
        TransferFields.Define("strays_every", "Interval between scans for keys that belong on other nodes.", ScalarCodecs.Duration, x => x.StraysEvery, (x, v) => x with { StraysEvery = v }));

    public static MappingCodec<ReapingOptions> Reaping { get; } = new(
        "cluster.reaping", "Permanent removal of tombstones.", ReapingFields.Defaults,
        ReapingFields.Define("grace", "Minimum age that a tombstone must reach before it is reaped.", ScalarCodecs.Duration, x => x.Grace, (x, v) => x with { Grace = v }),
        ReapingFields.Define("every", "Interval between scans for tombstones.", ScalarCodecs.Duration, x => x.Every, (x, v) => x with { Every = v }),
        ReapingFields.Define("settle", "Before reaping tombstones, a node asks all members for confirmation twice. This is the delay between the two rounds.",
            ScalarCodecs.Duration, x => x.Settle, (x, v) => x with { Settle = v }));

    public static MappingCodec<BufferedWriteOptions> BufferedWrites { get; } = new(
        "cluster.buffered_writes", "Buffers writes in memory, with only one replica writing to disk immediately (Dynamo paper, section 6.1).", BufferedWriteFields.Defaults,
        BufferedWriteFields.Define("flush_every", "Maximum time that a row stays in memory before it is flushed to disk.",
            ScalarCodecs.Duration, x => x.FlushEvery, (x, v) => x with { FlushEvery = v }),
        BufferedWriteFields.Define("max_rows", "Maximum number of rows in the write buffer.", ScalarCodecs.Integer(1, 10_000_000), x => x.MaxRows, (x, v) => x with { MaxRows = v }));

    public static MappingCodec<AdmissionOptions> Admission { get; } = new(
        "cluster.admission", "Admission control for background work (Dynamo paper, section 6.5).", AdmissionFields.Defaults,
        AdmissionFields.Define("p99", "Background work is throttled when the p99 latency of foreground work exceeds this value.",
            ScalarCodecs.Duration, x => x.P99Threshold, (x, v) => x with { P99Threshold = v }),
        AdmissionFields.Define("window", "Period over which p99 latency is measured.", ScalarCodecs.Duration, x => x.Window, (x, v) => x with { Window = v }));

    private static MappingCodec<GossipOptions> CreatePhiDetectorCodec() => new(
        "cluster.failure_detector: phi", "Uses a phi accrual detector.", GossipFields.Defaults,
        GossipFields.Define("threshold", "With `kind: phi`, the suspicion level (phi) at which a peer is considered down.",
            ScalarCodecs.Number, x => x.PhiThreshold, (x, v) => x with { PhiThreshold = v }));

    private static MappingCodec<GossipOptions> CreateTimeoutDetectorCodec() => new(
        "cluster.failure_detector: timeout", "Uses a fixed timeout.", GossipFields.Defaults with { DownAfter = TimeSpan.FromSeconds(1) },
        new MappingField<GossipOptions, TimeSpan?>(
            "after", "With `kind: timeout`, how long a peer may stay silent before it is considered down.",
                new NullableCodec<TimeSpan>(ScalarCodecs.Duration), x => x.DownAfter, (x, v) => x with { DownAfter = v },
            GossipFields.Defaults with { DownAfter = TimeSpan.FromSeconds(1) }));
}
