namespace DynamoKv.Engine.Protocol;

/// <summary>The versions of the protocol between nodes. A peer is sent only what its version can read.</summary>
internal static class WireVersion
{
    /// <summary>The version of the oldest release that this one works beside.</summary>
    public const int Oldest = 3;

    public const int Current = 3;
}
