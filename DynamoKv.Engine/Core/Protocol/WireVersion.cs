namespace DynamoKv.Engine.Protocol;

/// <summary>The versions of the protocol between nodes. A peer is sent only what its version can read.</summary>
internal static class WireVersion
{
    /// <summary>The version of the oldest release that this one works beside.</summary>
    public const int Oldest = 3;

    /// <summary>The first version with forwarded batches, and with bulk puts that mix entry nodes.</summary>
    public const int BulkForwarding = 4;

    /// <summary>The first version in which a fallback node stores a bulk put as hints.</summary>
    public const int HintedBulkPuts = 4;

    public const int Current = 5;

    /// <summary>Returns the oldest supported version that can read a message.</summary>
    public static int RequiredFor(Message message) => message switch
    {
        Message.ForwardedBatch => BulkForwarding,
        Message.BulkPut { IntendedFor: not null } => HintedBulkPuts,
        Message.BulkPut bulk when bulk.Rows.Any(row => row.Entry is not null) => BulkForwarding,
        Message.BulkPutAnswered answered when answered.Refused.Any(row => row.Entry is not null) => BulkForwarding,
        _ => Oldest,
    };
}
