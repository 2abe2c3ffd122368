namespace DynamoKv.Engine.Node.Availability;

/// <summary>What may keep a running node from serving its part of a request.</summary>
[Flags]
internal enum NodeLimits
{
    None = 0,

    /// <summary>The node stores no new values or hints.</summary>
    FullDisk = 1,

    /// <summary>The node holds as many hints for some member as it may.</summary>
    HintLimit = 4,

    /// <summary>The node is leaving, and the profile lets such a node store no hints.</summary>
    Leaving = 8,

    /// <summary>The node refuses strict reads of the keys that it has not rebuilt yet.</summary>
    Rebuilding = 16,

    /// <summary>The node withholds some keys after a disk rollback or a rejoin.</summary>
    Auditing = 32,

    /// <summary>The node cannot reach some of the other nodes, or a fault has an unknown effect on it.</summary>
    Unreliable = 64,

    /// <summary>The node has never heard from an absent member, so only a failed request reveals the absence.</summary>
    Unaware = 128,
}
