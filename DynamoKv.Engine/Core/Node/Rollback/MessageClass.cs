namespace DynamoKv.Engine.Node.Rollback;

/// <summary>What an outgoing message reveals about its sender's stored data (docs/adr/0068).</summary>
/// <remarks>
/// <see cref="WithheldRowFilter"/>, <see cref="FormerMemberFilter"/> and <see cref="StartupMessageBuffer"/> decide by
/// the class, and name no message type.
/// </remarks>
internal closed record MessageClass
{
    /// <summary>Gossip or a ping. These messages must always pass, because they reveal an old disk.</summary>
    public sealed record Probe : MessageClass;

    /// <summary>A request, acknowledgement or refusal that reveals no stored row.</summary>
    public sealed record Control : MessageClass;

    /// <summary>A new version, together with the coordinator's stored versions of its key.</summary>
    public sealed record Write(SiblingSet Versions) : MessageClass;

    /// <summary>The merged result of a read, which may include the coordinator's stored versions.</summary>
    public sealed record Repair(Key Key, SiblingSet Versions) : MessageClass;

    /// <summary>A read response or a bulk put, which holds the rows of clients' operations or their digest.</summary>
    public sealed record OperationRows : MessageClass;

    /// <summary>The stored hint for one key.</summary>
    public sealed record StoredHint(Key Key) : MessageClass;

    /// <summary>Background work that may describe any stored row, or its absence, and waits for an audit.</summary>
    public sealed record Background : MessageClass;

    // Each type is listed, rather than its family, so that a new message cannot inherit a class unnoticed.
    public static MessageClass Of(Message message) => message switch
    {
        Message.Gossip or Message.GossipReply or Message.Ping or Message.Pong => new Probe(),

        Message.ForwardedRequest or Message.ForwardedBatch or Message.ForwardedResponse or Message.ReplicaGet
            or Message.ReplicaGetRefused or Message.ReplicaPutRefused or Message.ExchangeRefused
            or Message.ReplicaPutAcknowledged or Message.BulkPutAnswered or Message.ReadRepairAcknowledged
            or Message.HintAcknowledged => new Control(),

        Message.ReplicaPut put => new Write(put.Versions),
        Message.ReadRepair repair => new Repair(repair.Key, repair.Versions),
        Message.BulkPut or Message.ReplicaGetAnswered or Message.ReplicaGetMatched => new OperationRows(),
        Message.HintDelivery hint => new StoredHint(hint.Key),

        Message.CompareHashes or Message.HashesCompared or Message.ListKeys or Message.KeysListed
            or Message.SwapVersions or Message.VersionsSwapped
            or Message.TransferOffer or Message.TransferRequest or Message.TransferBatch
            or Message.TransferPaused or Message.TransferFinished
            or Message.StrayCheck or Message.StrayChecked or Message.StrayRows or Message.StrayRowsMerged
            or Message.ReapProposed or Message.ReapAnswered or Message.ReapAgreed => new Background(),

        // The sender of a hint treats silence like a refusal, so the refusal can wait too.
        Message.HintRefused => new Background(),

    };
}
