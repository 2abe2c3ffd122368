namespace DynamoKv.Tests.Networking;

/// <summary>Tests the sentences by which nodes of 0.11.0 recognize a transient rejection.</summary>
public sealed class RejectionWireTests
{
    private static readonly NodeId A = new("A");
    private static readonly NodeId B = new("B");

    [Theory]
    [InlineData(true, "B belongs to no cluster yet: join it to one first, or ask a member.")]
    [InlineData(false, "A took B for a replica of this key and their rings disagree: try again in a moment.")]
    public void A_transient_rejection_is_exchanged_as_the_fixed_sentence(bool isOutsideCluster, string sentence)
    {
        var (id, none) = (new OperationId(A, 1), Participation.None);
        var refused = isOutsideCluster
            ? RejectionText.NotInCluster(id, B, none)
            : RejectionText.RingMismatch(id, A, B, none);

        var received = RejectionText.FromPeer(new ClientResponse.Refused(id, B, none, sentence));

        Assert.Equal(sentence, RejectionText.ToPeer(refused).Reason);
        Assert.Equal((refused.Code, refused.Reason), (received.Code, received.Reason));
    }
}
