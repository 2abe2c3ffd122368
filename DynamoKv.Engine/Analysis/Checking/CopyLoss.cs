namespace DynamoKv.Engine.Checking;

/// <summary>How a node's copy of a write was lost through no fault of the protocol.</summary>
internal enum CopyLoss
{
    Wiped,

    RolledBack,

    Corrupted,

    SetAside,

    /// <summary>The node was removed from the cluster, and an operator gave up the copy.</summary>
    Forgotten,
}
