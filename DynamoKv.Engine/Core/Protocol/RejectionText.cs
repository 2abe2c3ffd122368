namespace DynamoKv.Engine.Protocol;

/// <summary>
/// The reasons for transient rejections. Nodes of 0.11.0 do not read a rejection's code, but recognize it by the end of
/// a fixed sentence, so peers exchange that sentence in place of the reason.
/// </summary>
internal static class RejectionText
{
    private const string NotInClusterSuffix = " belongs to no cluster yet: join it to one first, or ask a member.";
    private const string RingMismatchSuffix =
        " for a replica of this key and their rings disagree: try again in a moment.";

    public static ClientResponse.Refused NotInCluster(OperationId id, NodeId node, Participation replicas) => new(
        id, node, replicas,
        $"Node {node} is not a member of a cluster yet. Add it to a cluster, or send the request to a member.")
    {
        Code = RejectionCode.NotInCluster,
    };

    public static ClientResponse.Refused RingMismatch(
        OperationId id, NodeId sender, NodeId node, Participation replicas)
    {
        var reason = $"Node {sender} forwarded the request to {node}, but the two nodes disagree about which nodes "
            + "store this key. Try again in a moment.";
        return new(id, node, replicas, reason) { Code = RejectionCode.RingMismatch };
    }

    /// <summary>Returns the rejection as it is sent to a peer.</summary>
    public static ClientResponse.Refused ToPeer(ClientResponse.Refused refused) => refused with
    {
        Reason = refused.Code switch
        {
            RejectionCode.NotInCluster => $"{refused.Coordinator}{NotInClusterSuffix}",
            RejectionCode.RingMismatch => $"{refused.Operation.Entry} took {refused.Coordinator}{RingMismatchSuffix}",
            _ => refused.Reason,
        },
    };

    /// <summary>Reverses <see cref="ToPeer"/>. It names the entry node as the sender of a relayed request.</summary>
    public static ClientResponse.Refused FromPeer(ClientResponse.Refused sent) => sent.Code switch
    {
        RejectionCode.NotInCluster => NotInCluster(sent.Operation, sent.Coordinator, sent.Replicas),
        RejectionCode.RingMismatch =>
            RingMismatch(sent.Operation, sent.Operation.Entry, sent.Coordinator, sent.Replicas),
        _ => sent,
    };

    /// <summary>Returns the code of a rejection that was sent or stored without one.</summary>
    public static RejectionCode FindCode(ReadOnlySpan<char> reason) =>
        reason.EndsWith(NotInClusterSuffix) ? RejectionCode.NotInCluster
        : reason.EndsWith(RingMismatchSuffix) ? RejectionCode.RingMismatch
        : RejectionCode.InvalidRequest;
}
