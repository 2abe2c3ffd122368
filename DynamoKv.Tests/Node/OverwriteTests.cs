// A write over a row that lies in memory as bytes, and what else a node knows of its key.
using DynamoKv.Engine.Simulation.Runtime;
using DynamoKv.Tests.Versioning;

namespace DynamoKv.Tests.Node;

public sealed class OverwriteTests : IDisposable
{
    private static readonly NodeId A = new("A");
    private static readonly Key Cart = Key.Of("cart");
    private static readonly VersionRules Rules = VersionRules.For(VersionMode.Dotted);
    private static readonly SiblingSet Held = Rules.Put(SiblingSet.Empty, Versions.ClockOf(("B", 127), ("D", 1)), Versions.Dot("B", 128));
    private static readonly NewVersion Milk = new(WriteContent.Text("milk"), Context: null, IsTombstone: false);

    private readonly MemoryStoreFactory _stores = new() { KeepsBytes = true };
    private readonly LocalReplica _local;

    public OverwriteTests()
    {
        var rings = new RingCatalogue(HashRing.Build([new RingMember(A)], new RingOptions()));
        _local = new LocalReplica(new NodeScope(A, new NodeOptions(), rings, new DeterministicRandom(1)), new SimulatedDisk(_stores.Open(A), new DiskFaults()));
        _local.Dots.BeginLife();
        _local.Store.Write(Cart, Held);
    }

    public void Dispose() => _stores.Dispose();

    [Fact]
    public void It_leaves_what_the_rules_would() =>
        Assert.Equal(Rules.Put(Held, null, Milk.Content, isTombstone: false, Versions.Dot("A", 1), Instant.Zero), _local.TryMakeOver(Cart, Milk)?.Versions);

    [Fact]
    public void One_that_has_not_seen_the_row_is_left_to_the_rules_and_uses_no_dot()
    {
        Assert.Null(_local.TryMakeOver(Cart, Milk with { Context = VectorClock.Empty }));
        Assert.Equal(Versions.Dot("A", 1), _local.Dots.Next(Cart, VectorClock.Empty, Held));
    }

    [Fact]
    public void A_hint_of_the_key_is_not_passed_over()
    {
        _local.Store.WriteHint(new Hint(new NodeId("C"), Cart, Rules.Put(Held, null, Versions.Dot("C", 1)), Instant.Zero));

        Assert.Null(_local.TryMakeOver(Cart, Milk));
    }

    [Fact]
    public void A_write_that_was_named_here_and_is_kept_elsewhere_is_not_passed_over()
    {
        _local.Dots.OnUnkept(Cart, _local.Dots.Next(Cart, null, Held));

        Assert.Null(_local.TryMakeOver(Cart, Milk));
        Assert.Equal(Versions.Dot("A", 1, incarnation: 2), _local.Dots.Next(Cart, null, Held));
    }
}
