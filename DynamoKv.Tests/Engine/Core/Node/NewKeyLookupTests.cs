// Tests that a node uses its Merkle trees to skip disk lookups for new keys.
using DynamoKv.Engine.Node.Background;
using DynamoKv.Tests.Node.Transfers;

namespace DynamoKv.Tests.Node;

public sealed class NewKeyLookupTests : IDisposable
{
    private static readonly NodeId A = TransferTestCluster.ToNodeId('A');
    private static readonly Key ExistingKey = TransferTestCluster.CreateKey(29), NewKey = TransferTestCluster.CreateKey(30);

    private readonly TransferTestCluster _cluster = new TransferTestCluster(
        "A", new NodeOptions { AntiEntropy = new AntiEntropyOptions { BuildRows = 10, Leaves = 4 } }, ScanThrottle.Production).Populate(30);

    public NewKeyLookupTests() => _cluster.Restart(A);

    public void Dispose() => _cluster.Dispose();

    [Fact]
    public void Writing_a_new_key_skips_the_disk_lookup()
    {
        _cluster.RunFor(1);

        _cluster.SubmitPut(A, NewKey);
        _cluster.SubmitPut(A, ExistingKey);
        _cluster.SubmitPut(A, NewKey);

        Assert.Equal([ExistingKey, NewKey], _cluster.DiskLookups);
    }

    [Fact]
    public void Every_write_reads_the_disk_until_the_Merkle_trees_are_built()
    {
        _cluster.SubmitPut(A, NewKey);
        _cluster.SubmitPut(A, ExistingKey);

        Assert.Equal([NewKey, ExistingKey], _cluster.DiskLookups);
    }
}
