namespace DynamoKv.Engine.Node;

/// <summary>Cumulative counters for monitoring a node's activity.</summary>
/// <remarks>
/// The node increments the counters but never acts on them. A host may reuse the instance across restarts and read it
/// from any thread. Each value is read atomically but may be slightly stale.
/// </remarks>
internal sealed class NodeCounters
{
    /// <summary>The number of reads coordinated by this node that failed to reach a quorum or timed out.</summary>
    public long ReadQuorumsMissed { get; internal set; }

    /// <summary>The number of writes coordinated by this node that failed to reach a quorum or timed out.</summary>
    public long WriteQuorumsMissed { get; internal set; }

    /// <summary>The number of read repairs issued, including local ones (Dynamo paper, section 5).</summary>
    public long ReadRepairs { get; internal set; }

    /// <summary>
    /// The number of hints stored, including repeated hints for the same target and key (Dynamo paper, section 4.6).
    /// </summary>
    public long HintsKept { get; internal set; }

    public long HintsDelivered { get; internal set; }

    /// <summary>The number of hints dropped because of a size limit, expiration or tombstone reaping.</summary>
    public long HintsDropped { get; internal set; }

    /// <summary>The new hints that the node refused, at a limit or while it was leaving.</summary>
    public long HintsRefused { get; internal set; }

    /// <summary>The number of exchanges this node initiated and completed (Dynamo paper, section 4.7).</summary>
    public long ExchangesEnded { get; internal set; }

    /// <summary>The number of anti-entropy exchanges that this node initiated and abandoned.</summary>
    public long ExchangesAbandoned { get; internal set; }

    /// <summary>The number of hashes compared in exchanges that this node initiated and completed.</summary>
    public long HashesCompared { get; internal set; }

    /// <summary>The number of keys repaired on either node by exchanges this node initiated and completed.</summary>
    public long KeysExchanged { get; internal set; }

    /// <summary>The number of gossip rounds (Dynamo paper, section 4.8).</summary>
    public long GossipRounds { get; internal set; }

    /// <summary>The number of rows received in range transfers (Dynamo paper, section 4.9).</summary>
    public long KeysTransferred { get; internal set; }

    /// <summary>The number of completed incoming transfers.</summary>
    public long TransfersCompleted { get; internal set; }

    public long DamagedRows { get; internal set; }

    /// <summary>The number of times that the node found that its disk is an old copy.</summary>
    internal long Rollbacks { get; set; }

    /// <summary>The number of keys with versions that the node set aside after a rollback.</summary>
    internal long RowsSetAside { get; set; }
}
