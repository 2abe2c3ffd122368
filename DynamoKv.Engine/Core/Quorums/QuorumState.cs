namespace DynamoKv.Engine.Quorums;

/// <summary>The state of an operation's quorum. Reached and Missed are final.</summary>
public enum QuorumState
{
    Pending,

    /// <summary>Enough nodes have succeeded, including the required number of primary replicas.</summary>
    Reached,

    /// <summary>The quorum cannot be reached even if all remaining nodes succeed.</summary>
    Missed,
}
