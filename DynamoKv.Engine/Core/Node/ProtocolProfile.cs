using DynamoKv.Engine.Node.Background;

namespace DynamoKv.Engine.Node;

/// <summary>The protocol features that a host runs a node with.</summary>
/// <remarks>
/// A host must not enable a protocol feature in any other way, or the simulator no longer tests what real nodes run.
/// </remarks>
internal sealed record ProtocolProfile(ProtocolFeatures Features)
{
    /// <summary>Every feature, one per element.</summary>
    public static ImmutableArray<ProtocolFeatures> AllFeatures { get; } =
        [.. Enum.GetValues<ProtocolFeatures>().Where(feature => feature != ProtocolFeatures.None)];

    /// <summary>The protocol that is closest to the Dynamo paper. Lessons use it.</summary>
    public static ProtocolProfile Plain { get; } = new(ProtocolFeatures.None);

    /// <summary>The protocol of real nodes.</summary>
    public static ProtocolProfile Production { get; } = new(
        ProtocolFeatures.RequestBatching | ProtocolFeatures.BulkPuts | ProtocolFeatures.RowDigests
        | ProtocolFeatures.EncodedRows | ProtocolFeatures.SendBeforeCommit | ProtocolFeatures.ScanThrottling
        | ProtocolFeatures.ClockChecks | ProtocolFeatures.DisconnectDetection | ProtocolFeatures.SingleRequestBypass
        | ProtocolFeatures.ReplicaRebuild | ProtocolFeatures.EntryNodeReads | ProtocolFeatures.StartupAntiEntropy
        | ProtocolFeatures.SafeHints | ProtocolFeatures.RejoinAudit | ProtocolFeatures.DiskReserve
        | ProtocolFeatures.SinglePathTransfers | ProtocolFeatures.BulkDeletes | ProtocolFeatures.PipelinedRecovery);

    /// <summary>The limits that apply if <see cref="ProtocolFeatures.ScanThrottling"/> is enabled.</summary>
    public ScanThrottle ScanThrottle { get; init; } = ScanThrottle.Production;

    /// <summary>The limits that apply if <see cref="ProtocolFeatures.PipelinedRecovery"/> is enabled.</summary>
    public CopyLimits CopyLimits { get; init; } = CopyLimits.Production;

    /// <summary>True if a key's future replica may take the place of an unreachable one (docs/adr/0011).</summary>
    public bool AllowsSubstituteOwners => Has(ProtocolFeatures.SafeHints);

    /// <summary>True if a future replica's empty response does not prove that a key is absent (docs/adr/0011).</summary>
    public bool DoubtsFutureReplicas => AllowsSubstituteOwners;

    public bool Has(ProtocolFeatures feature) => (Features & feature) == feature;
}
