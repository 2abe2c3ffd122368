// Checks the bitmap-based set of operation IDs against a HashSet.
using DynamoKv.Engine.Node.Routing;

namespace DynamoKv.Tests.Node.Routing;

public sealed class OperationSetTests
{
    [Theory]
    [InlineData(-100)]
    [InlineData(long.MaxValue - 200)]
    public void Behaves_like_a_HashSet_under_random_adds_and_removes(long lowest)
    {
        var (set, model, random) = (new OperationSet(), new HashSet<OperationId>(), new DeterministicRandom(1));
        for (var step = 0; step < 5_000; step++)
        {
            var (added, removed, probed) = (RandomOperationId(), RandomOperationId(), RandomOperationId());
            Assert.Equal(model.Add(added), set.Add(added));
            model.Remove(removed);
            set.Remove(removed);
            Assert.Equal(model.Contains(probed), set.Contains(probed));
        }

        Assert.False(set.IsEmpty);
        model.ToList().ForEach(set.Remove);
        Assert.True(set.IsEmpty);

        OperationId RandomOperationId() => new(new NodeId($"node-{random.NextInt32(2)}"), lowest + random.NextInt32(200));
    }
}
