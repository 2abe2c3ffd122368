namespace DynamoKv.Engine.Protocol;

/// <summary>The versions of the protocol between nodes. A peer is sent only what its version can read.</summary>
internal static class WireVersion
{
    /// <summary>The version of the oldest release that this one works beside.</summary>
    public const int Oldest = 4;

    /// <summary>The first version with byte limits, backlogs, acknowledged batches and held votes to reap.</summary>
    public const int FlowControl = 5;

    /// <summary>The first version that sends messages on plain sockets instead of gRPC streams.</summary>
    public const int SocketLinks = 5;

    public const int Current = 5;

    /// <summary>Returns the oldest supported version that can read a message.</summary>
    /// <remarks>Add a case for each newer message. Random runs fail if a node sends one to an older peer.</remarks>
    public static int RequiredFor(Message message) => message switch
    {
        _ => Oldest,
    };
}
