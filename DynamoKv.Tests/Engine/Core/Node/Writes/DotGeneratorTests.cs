// Tests when a node must start a new incarnation before it issues a dot.
using DynamoKv.Engine.Node.Writes;
using DynamoKv.Tests.Versioning;

namespace DynamoKv.Tests.Node.Writes;

public sealed class DotGeneratorTests
{
    [Theory]
    [InlineData(true, 2, 1)]
    [InlineData(false, 1, 2)]
    public void Write_starts_a_new_incarnation_unless_its_context_covers_the_unstored_write(
        bool isCovered, long counter, long incarnation)
    {
        var (node, key) = (new NodeId("A"), Key.Of("cart"));
        var rings = new RingFactory(HashRing.Build([new RingMember(node)], new RingOptions()));
        var scope = new DynamoNode(node, new NodeOptions(), rings, new MemoryStoreFactory().Open(node), new DeterministicRandom(1)).Scope;
        using var stores = new MemoryStoreFactory();
        var dots = new DotGenerator(scope, stores.Open(node));
        dots.StartIncarnation();
        var unstored = dots.NextDot(key, null, SiblingSet.Empty);
        dots.RecordUnstoredWrite(key, unstored);

        var next = dots.NextDot(key, isCovered ? VectorClock.Empty.Including(unstored) : null, SiblingSet.Empty);

        Assert.Equal(TestVersions.CreateDot("A", counter, incarnation), next);
    }
}
