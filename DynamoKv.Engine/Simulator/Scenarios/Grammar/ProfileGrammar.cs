using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Defines the syntax of "cluster.profile" and "cluster.features".</summary>
internal static class ProfileGrammar
{
    public const string ProfileSummary =
        "Protocol that the nodes run: that of the Dynamo paper but with dotted version vectors (`plain`), "
        + "or that of real nodes (`production`), which turns on everything in `features`.";

    public const string FeaturesSummary =
        "Turns individual protocol features on or off. An omitted feature follows `profile`.";

    private static readonly MappingFieldFactory<FeatureOverrides> Fields = new(default(FeatureOverrides));

    public static ScenarioValueCodec<ProtocolProfile> Profile { get; } =
        ScalarCodecs.Choice(("plain", ProtocolProfile.Plain), ("production", ProtocolProfile.Production));

    public static MappingCodec<FeatureOverrides> Features { get; } = new(
        "cluster.features", FeaturesSummary, Fields.Defaults,
        Define("request_batching", ProtocolFeatures.RequestBatching,
            "Whether a node processes its queued requests together."),
        Define("bulk_puts", ProtocolFeatures.BulkPuts,
            "Whether batched puts with the same coordinator or replicas share one message. "
            + "Has no effect without `request_batching`."),
        Define("bulk_deletes", ProtocolFeatures.BulkDeletes,
            "Whether batched deletes and puts with `only_if_absent` also share messages. "
            + "Has no effect without `bulk_puts`."),
        Define("single_request_bypass", ProtocolFeatures.SingleRequestBypass,
            "Whether a client request that is alone in its batch is processed as if `request_batching` were off."),
        Define("row_digests", ProtocolFeatures.RowDigests,
            "Whether a coordinator sends a digest of its row, so that a replica with the same row need not return it."),
        Define("encoded_rows", ProtocolFeatures.EncodedRows,
            "Whether in-memory storage keeps rows as bytes. The choice does not affect simulation results."),
        Define("send_before_commit", ProtocolFeatures.SendBeforeCommit,
            "Whether a node's requests still reach its peers if the node crashes during the commit."),
        Define("scan_throttling", ProtocolFeatures.ScanThrottling,
            "Whether background scans read bounded pages and pause between them."),
        Define("clock_checks", ProtocolFeatures.ClockChecks,
            "Whether a node keeps tombstones and expired hints while its clock disagrees with a peer's clock."),
        Define("disconnect_detection", ProtocolFeatures.DisconnectDetection,
            "Whether a node stops forwarding requests to a crashed peer without waiting for a timeout."),
        Define("replica_rebuild", ProtocolFeatures.ReplicaRebuild,
            "Whether a node that lost its disk runs anti-entropy at once, and refuses strict reads until it is rebuilt."),
        Define("rejoin_audit", ProtocolFeatures.RejoinAudit,
            "Whether a removed member that rejoins checks its old data for deleted values. "
            + "Has no effect without `replica_rebuild`."),
        Define("entry_node_reads", ProtocolFeatures.EntryNodeReads,
            "Whether the node that receives a get coordinates it, even if it is not a replica. "
            + "Setting `coordinator` overrides this."),
        Define("startup_anti_entropy", ProtocolFeatures.StartupAntiEntropy,
            "Whether a node compares its ranges with the other replicas as soon as it starts."),
        Define("safe_hints", ProtocolFeatures.SafeHints,
            "Whether a node keeps an undelivered hint until W replicas confirm it, and refuses new hints at a limit."),
        Define("disk_reserve", ProtocolFeatures.DiskReserve,
            "Whether a node with a full disk still stores deletes and metadata, "
            + "and lets another replica coordinate puts."),
        Define("pipelined_recovery", ProtocolFeatures.PipelinedRecovery,
            "Whether anti-entropy and transfers keep several large messages in flight, "
            + "and recovery takes only the service time that clients leave."),
        Define("single_path_transfers", ProtocolFeatures.SinglePathTransfers,
            "Whether anti-entropy leaves a new replica's ranges to its transfers, "
            + "and other replicas stop sending them when the source returns."));

    private static MappingField<FeatureOverrides> Define(string name, ProtocolFeatures feature, string summary) =>
        Fields.DefineOptional(
            name, summary, ScalarCodecs.Boolean,
            overrides => overrides.Find(feature), (overrides, isEnabled) => overrides.With(feature, isEnabled));
}
