// Tests that a node ignores or rejects invalid anti-entropy messages.

namespace DynamoKv.Tests.Node.AntiEntropy;

public sealed class AntiEntropyValidationTests
{
    private static readonly NodeId A = new("A");
    private static readonly NodeId B = new("B");
    private static readonly ExchangeId SampleExchangeId = new(A, Incarnation: 1, Number: 1);

    [Theory]
    [InlineData(1, 0)]
    [InlineData(0, 1)]
    public void Rejects_a_comparison_with_a_different_ring_epoch_or_tree_shape(long epochsAhead, ulong shapeChange)
    {
        using var cluster = CreateCluster();
        var terms = CaptureExchangeTerms(cluster);
        SendCompareRequest(cluster, A, terms with { RingEpoch = terms.RingEpoch + epochsAhead, Shape = terms.Shape + shapeChange });

        var (_, receiver, message) = Assert.Single(cluster.InFlightMessages);
        Assert.Equal(A, receiver);
        Assert.Equal(ExchangeRefusal.OtherRing, Assert.IsType<Message.ExchangeRefused>(message).Reason);
    }

    [Fact]
    public void Ignores_a_request_whose_sender_did_not_start_the_exchange()
    {
        using var cluster = CreateCluster();
        var terms = CaptureExchangeTerms(cluster);
        SendCompareRequest(cluster, new NodeId("C"), terms);

        Assert.Empty(cluster.InFlightMessages);
    }

    [Fact]
    public void Ignores_an_unsolicited_response()
    {
        using var cluster = CreateCluster();
        cluster.Step(A, NodeInput.MessageReceived(B, new Message.VersionsSwapped(
            SampleExchangeId, 1, [new KeyVersions(Key.Of("cart"), CreateVersions())], Merged: 0)));

        Assert.Empty(cluster.InFlightMessages);
        Assert.True(cluster.GetStoredVersions(A, "cart").IsEmpty);
    }

    [Fact]
    public void Does_not_store_versions_of_a_key_that_the_node_does_not_replicate()
    {
        using var cluster = CreateCluster();
        var nonReplica = cluster.GetNonReplica("cart");
        var initiator = cluster.NodeIds.First(name => name != nonReplica);
        cluster.Step(initiator, NodeInput.CommandReceived(new NodeCommand.Compare(1, nonReplica)));
        var terms = ((Message.CompareHashes)Assert.Single(cluster.InFlightMessages).Message).Terms;
        var id = new ExchangeId(initiator, 1, 9);
        cluster.Step(nonReplica, NodeInput.MessageReceived(
            initiator, new Message.SwapVersions(id, 1, terms, [new KeyVersions(Key.Of("cart"), CreateVersions())], [])));

        Assert.True(cluster.GetStoredVersions(nonReplica, "cart").IsEmpty);
        Assert.Equal(0, Assert.IsType<Message.VersionsSwapped>(cluster.InFlightMessages[^1].Message).Merged);
    }

    private static TestCluster CreateCluster() => new(options: new NodeOptions { AntiEntropy = new AntiEntropyOptions() });

    private static SiblingSet CreateVersions() => DynamoKv.Tests.Storage.TestRows.CreateValue("milk");

    /// <summary>Returns the parameters that node A sends to start an anti-entropy exchange with node B.</summary>
    private static ExchangeTerms CaptureExchangeTerms(TestCluster cluster)
    {
        cluster.Step(A, NodeInput.CommandReceived(new NodeCommand.Compare(1, B)));
        var terms = ((Message.CompareHashes)Assert.Single(cluster.InFlightMessages).Message).Terms;
        cluster.DropMessages();
        return terms;
    }

    private static void SendCompareRequest(TestCluster cluster, NodeId sender, ExchangeTerms terms) =>
        cluster.Step(B, NodeInput.MessageReceived(sender, new Message.CompareHashes(SampleExchangeId, 1, terms, [])));
}
