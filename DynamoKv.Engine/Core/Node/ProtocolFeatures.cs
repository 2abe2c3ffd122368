namespace DynamoKv.Engine.Node;

/// <summary>The features that a host can add to the plain protocol of the Dynamo paper.</summary>
[Flags]
internal enum ProtocolFeatures
{
    None = 0,

    /// <summary>Queued requests reach the node as one input (docs/adr/0036).</summary>
    RequestBatching = 1,

    /// <summary>Batched puts with the same coordinator or replicas share one message (docs/adr/0036).</summary>
    BulkPuts = 2,

    /// <summary>Replica requests carry the digest of the coordinator's row (docs/adr/0036).</summary>
    RowDigests = 4,

    /// <summary>Simulated disks keep rows as bytes, audit scans and count corrupt rows, as SQLite stores do.</summary>
    EncodedRows = 8,

    /// <summary>Requests to other nodes are sent before the sender commits (docs/adr/0036).</summary>
    SendBeforeCommit = 16,

    /// <summary>Background scans read bounded pages and pause between them.</summary>
    ScanThrottling = 32,

    /// <summary>A node checks its clock against its peers before it removes old data (docs/adr/0016).</summary>
    ClockChecks = 64,

    /// <summary>A node does not forward requests to a peer whose connection has closed.</summary>
    DisconnectDetection = 128,

    /// <summary>A client request that is alone in its batch is processed as if batching were disabled.</summary>
    SingleRequestBypass = 256,

    /// <summary>A node that lost its disk rebuilds it at once, and refuses strict reads (docs/adr/0052).</summary>
    ReplicaRebuild = 512,

    /// <summary>The node that receives a get coordinates it, even if it is not a replica (docs/adr/0069).</summary>
    EntryNodeReads = 1024,

    /// <summary>A node runs anti-entropy as soon as it starts, and is catching up until that has finished.</summary>
    StartupAntiEntropy = 2048,

    /// <summary>A node drops an undelivered hint only after W replicas have confirmed it (docs/adr/0070).</summary>
    SafeHints = 4096,

    /// <summary>A removed member that rejoins audits its old rows and hints (docs/adr/0068).</summary>
    RejoinAudit = 8192,

    /// <summary>A full node still stores deletes and metadata, and passes puts on (docs/adr/0072).</summary>
    DiskReserve = 16384,

    /// <summary>Neither anti-entropy nor other replicas copy what a transfer is delivering (docs/adr/0011).</summary>
    SinglePathTransfers = 32768,

    /// <summary>Batched deletes and puts-if-absent share messages, as batched puts do (docs/adr/0036).</summary>
    BulkDeletes = 65536,

    /// <summary>Recovery keeps several large messages in flight, and yields to clients (docs/adr/0076).</summary>
    PipelinedRecovery = 131072,
}
