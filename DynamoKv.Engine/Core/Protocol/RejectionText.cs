namespace DynamoKv.Engine.Protocol;

/// <summary>
/// Encodes rejection codes as the texts that released nodes send and log. The texts are hashed and must not change.
/// </summary>
internal static class RejectionText
{
    private const string NotInCluster = " belongs to no cluster yet: join it to one first, or ask a member.";
    private const string RingMismatch = " for a replica of this key and their rings disagree: try again in a moment.";

    public static string EncodeNotInCluster(NodeId node) => $"{node}{NotInCluster}";

    public static string EncodeRingMismatch(NodeId sender, NodeId receiver) => $"{sender} took {receiver}{RingMismatch}";

    public static RejectionCode Decode(ReadOnlySpan<char> text) =>
        text.EndsWith(NotInCluster) ? RejectionCode.NotInCluster
        : text.EndsWith(RingMismatch) ? RejectionCode.RingMismatch
        : RejectionCode.InvalidRequest;
}
