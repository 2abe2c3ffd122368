namespace DynamoKv.Engine.Storage;

/// <summary>How much of its disk reserve a store has used. Each level includes the rules of those before it.</summary>
/// <remarks>Members exchange these numbers, so never change one.</remarks>
internal enum ReserveLevel
{
    /// <summary>The disk has space for new values.</summary>
    Unused = 0,

    /// <summary>Only the reserve is left, so the node stores no new values.</summary>
    InUse = 1,

    /// <summary>The first threshold: the node coordinates no delete that frees nothing.</summary>
    Low = 2,

    /// <summary>The second threshold: the node also refuses such tombstones from its peers.</summary>
    Exhausted = 3,
}
