using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Simulation.Runtime.Faults;

/// <summary>Builds the fault actions for the predefined network partition shapes.</summary>
/// <param name="order">All nodes: the explicitly selected nodes first, then the rest in random order.</param>
internal sealed class PartitionBuilder(string name, ImmutableArray<NodeId> order, DeterministicRandom random)
{
    private int HalfCount => order.Length / 2;

    public IEnumerable<FaultPart> BuildParts(PartitionShape shape, TimeSpan? duration) => shape == PartitionShape.SwizzleClog
        ? BuildSwizzleClog(duration ?? throw new InvalidOperationException($"The fault {name} has no duration."))
        : [new FaultPart(name, CreateAction(shape), new HealAction(name), duration)];

    private FaultAction CreateAction(PartitionShape shape) => shape switch
    {
        PartitionShape.Isolate => CreatePartition(order[..1], order[1..]),
        PartitionShape.Halves => CreatePartition(order[..HalfCount], order[HalfCount..]),
        PartitionShape.Majority => CreatePartition(order[..Math.Min(HalfCount + 1, order.Length)], order[Math.Min(HalfCount + 1, order.Length)..]),
        PartitionShape.Bridge => CreatePartition(order[1..(1 + ((order.Length - 1) / 2))], order[(1 + ((order.Length - 1) / 2))..]),
        PartitionShape.MajoritiesRing =>
            new CutsAction(name, "a network partition into overlapping majorities", BuildMajoritiesRing()),
        PartitionShape.Asymmetric => new CutsAction(
            name, "a one-way network partition", [new LinkBarrier(order[..HalfCount], order[HalfCount..])]),
        _ => throw new InvalidOperationException($"Unknown network partition shape '{shape}'."),
    };

    private PartitionAction CreatePartition(ImmutableArray<NodeId> left, ImmutableArray<NodeId> right) => new(name, [left, right]);

    // Each node receives messages only from the majority of nodes nearest to it on the ring.
    private ImmutableArray<LinkBarrier> BuildMajoritiesRing()
    {
        var majority = HalfCount + 1;
        var blockedCount = order.Length - majority;
        var cuts = ImmutableArray.CreateBuilder<LinkBarrier>();
        for (var receiver = 0; receiver < order.Length && blockedCount > 0; receiver++)
        {
            var first = receiver + (majority / 2) + 1;
            ImmutableArray<NodeId> senders = [.. Enumerable.Range(first, blockedCount).Select(index => order[index % order.Length])];
            cuts.Add(new LinkBarrier(senders, [order[receiver]]));
        }

        return cuts.ToImmutable();
    }

    private IEnumerable<FaultPart> BuildSwizzleClog(TimeSpan duration)
    {
        var count = order.Length <= 2 ? 1 : 2 + random.NextInt32(order.Length - 2);
        var clogged = order[..Math.Min(count, order.Length)];
        var healOrder = random.Shuffled(clogged);
        var step = duration / (2 * clogged.Length);
        for (var index = 0; index < clogged.Length; index++)
        {
            var (node, begins) = (clogged[index], step * index);
            var ends = (duration / 2) + (step * (healOrder.IndexOf(node) + 1));
            var part = $"{name}/{node}";
            var others = order.Remove(node);
            yield return new FaultPart(part, new PartitionAction(part, [[node], others]), new HealAction(part), ends - begins, begins);
        }
    }
}
