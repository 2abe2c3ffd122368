// Tests that replicas skip disk reads when the coordinator sends a matching row digest.
using DynamoKv.Engine.Node.Background;
using DynamoKv.Tests.Node.Transfers;

namespace DynamoKv.Tests.Node;

public sealed class RowDigestOptimizationTests : IDisposable
{
    private static readonly NodeId A = TransferTestCluster.ToNodeId('A'), B = TransferTestCluster.ToNodeId('B'), C = TransferTestCluster.ToNodeId('C');
    private static readonly Key Cart = TransferTestCluster.CreateKey(29);
    private static readonly SiblingSet SharedVersions = TransferTestCluster.CreateVersions(Cart.Text), ConcurrentVersions = TransferTestCluster.CreateVersions("other", node: "X");

    // Building the Merkle trees takes three steps. These tests never compare the trees.
    private static readonly NodeOptions DigestOptions = new()
    {
        AntiEntropy = new AntiEntropyOptions { BuildRows = 10, Leaves = 4, Every = TimeSpan.FromDays(100) },
    };

    private readonly TransferTestCluster _cluster = new TransferTestCluster("ABC", DigestOptions, ScanThrottle.Production).Populate(30);

    private SiblingSet ReadResult => Assert.IsType<ClientResponse.Read>(Assert.Single(_cluster.Responses)).Versions;

    private IEnumerable<NodeId> MatchingReplicas => _cluster.SentMessages.Where(sent => sent.Message is Message.ReplicaGetMatched).Select(sent => sent.Sender);

    public void Dispose() => _cluster.Dispose();

    [Fact]
    public void Replicas_with_a_matching_digest_neither_read_nor_send_the_row()
    {
        StartWithDigestsEnabled().SubmitGet(A, Cart);
        _cluster.RunFor(1);

        Assert.Equal(SharedVersions, ReadResult);
        Assert.Equal([B, C], MatchingReplicas);
        Assert.Equal([Cart], _cluster.DiskLookups);
    }

    [Fact]
    public void Digest_mismatch_triggers_read_repair()
    {
        _cluster.WriteToStore(B, Cart, ConcurrentVersions);

        StartWithDigestsEnabled().SubmitGet(A, Cart);
        _cluster.RunFor(1);

        Assert.Equal([C], MatchingReplicas);
        Assert.Equal(2, ReadResult.Siblings.Length);
        Assert.All([A, B, C], node => Assert.Equal(ReadResult, _cluster.GetStoredVersions(node, Cart)));
    }

    [Fact]
    public void Replica_with_a_matching_digest_still_sends_its_hint_for_the_key()
    {
        StartWithDigestsEnabled().StoreHint(B, new Hint(TransferTestCluster.ToNodeId('D'), Cart, ConcurrentVersions, _cluster.Now));

        _cluster.SubmitGet(A, Cart);
        _cluster.RunFor(1);

        Assert.Equal([C], MatchingReplicas);
        Assert.Equal(2, ReadResult.Siblings.Length);
    }

    [Fact]
    public void Replica_reads_from_disk_until_its_Merkle_trees_are_built()
    {
        StartWithDigestsEnabled().Restart(B);

        _cluster.SubmitGet(A, Cart);
        _cluster.RunFor(1);

        Assert.Equal([C], MatchingReplicas);
        Assert.Equal(SharedVersions, ReadResult);
    }

    [Fact]
    public void Ignores_a_digest_match_reported_for_a_different_digest()
    {
        StartWithDigestsEnabled().DeliveryDelays = message => message is Message.ReplicaGet ? [] : [TimeSpan.Zero];
        _cluster.SubmitGet(A, Cart);
        var operation = _cluster.SentMessages[^1].Message.About!.Value;

        _cluster.InjectMessage(B, A, new Message.ReplicaGetMatched(operation, SharedVersions.Digest));
        _cluster.InjectMessage(C, A, new Message.ReplicaGetMatched(operation, ConcurrentVersions.Digest));
        Assert.Empty(_cluster.Responses);

        _cluster.InjectMessage(C, A, new Message.ReplicaGetMatched(operation, SharedVersions.Digest));
        Assert.Equal(SharedVersions, ReadResult);
    }

    [Fact]
    public void Replicas_overwrite_a_matching_row_without_reading_it()
    {
        StartWithDigestsEnabled().SubmitPut(A, Cart);
        _cluster.RunFor(1);

        Assert.Equal([Cart], _cluster.DiskLookups);
        Assert.All([B, C], node => Assert.Equal(GetWriteResponse().Versions, _cluster.GetStoredVersions(node, Cart)));
    }

    [Fact]
    public void Replica_with_a_different_row_keeps_its_concurrent_versions()
    {
        _cluster.WriteToStore(B, Cart, ConcurrentVersions);

        StartWithDigestsEnabled().SubmitPut(A, Cart);
        _cluster.RunFor(1);

        Assert.Equal([Cart, Cart], _cluster.DiskLookups);
        Assert.Equal([.. GetWriteResponse().Versions.Siblings, .. ConcurrentVersions.Siblings], _cluster.GetStoredVersions(B, Cart).Siblings);
    }

    [Fact]
    public void Duplicate_of_an_older_put_has_no_effect_on_a_replica()
    {
        StartWithDigestsEnabled().SubmitPut(A, Cart);
        var first = _cluster.SentMessages[^1].Message;
        _cluster.RunFor(1).SubmitPut(A, Cart);

        _cluster.RunFor(1).InjectMessage(A, B, first);

        Assert.Equal(_cluster.GetStoredVersions(A, Cart), _cluster.GetStoredVersions(B, Cart));
    }

    private ClientResponse.Written GetWriteResponse() => Assert.IsType<ClientResponse.Written>(Assert.Single(_cluster.Responses));

    private TransferTestCluster StartWithDigestsEnabled()
    {
        _cluster.Features = ProtocolFeatures.RowDigests;
        foreach (var node in (NodeId[])[A, B, C])
        {
            _cluster.Restart(node);
        }

        return _cluster.RunFor(1);
    }
}
