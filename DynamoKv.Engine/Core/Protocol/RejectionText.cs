namespace DynamoKv.Engine.Protocol;

/// <summary>The reasons for transient rejections.</summary>
internal static class RejectionText
{
    private const string NotInClusterSuffix = " belongs to no cluster yet: join it to one first, or ask a member.";
    private const string RingMismatchSuffix =
        " for a replica of this key and their rings disagree: try again in a moment.";

    public static string DescribeNotInCluster(NodeId node) =>
        $"Node {node} is not a member of a cluster yet. Add it to a cluster, or send the request to a member.";

    public static ClientResponse.Refused NotInCluster(OperationId id, NodeId node, Participation replicas) =>
        new(id, node, replicas, DescribeNotInCluster(node)) { Code = RejectionCode.NotInCluster };

    public static ClientResponse.Refused RingMismatch(
        OperationId id, NodeId sender, NodeId node, Participation replicas)
    {
        var reason = $"Node {sender} forwarded the request to {node}, but the two nodes disagree about which nodes "
            + "store this key. Try again in a moment.";
        return new(id, node, replicas, reason) { Code = RejectionCode.RingMismatch };
    }

    /// <summary>Returns the code of a rejection in a log of 0.11.0 or earlier, which stored only its sentence.</summary>
    public static RejectionCode FindCode(ReadOnlySpan<char> reason) =>
        reason.EndsWith(NotInClusterSuffix) ? RejectionCode.NotInCluster
        : reason.EndsWith(RingMismatchSuffix) ? RejectionCode.RingMismatch
        : RejectionCode.InvalidRequest;
}
