using DynamoKv.Engine.Node.Coordination;

namespace DynamoKv.Engine.Node.Writes;

/// <summary>Tracks a write in progress and the replicas that have acknowledged it.</summary>
internal sealed class PendingWrite(CoordinatedOperation operation, QuorumCounter tally, CreatedVersion version)
{
    public CoordinatedOperation Operation { get; } = operation;

    public CreatedVersion Version { get; } = version;

    public QuorumCounter QuorumCounter { get; } = tally;

    /// <summary>True once the client has a response.</summary>
    public bool IsCompleted { get; set; }

    /// <summary>True if a replica has refused the write because its disk is full.</summary>
    public bool HasFullReplica { get; set; }

    /// <summary>
    /// True if the write was resent after completing. The replicas then have less time to respond, so a timeout does
    /// not indicate a failure.
    /// </summary>
    public bool IsResent { get; init; }
}
