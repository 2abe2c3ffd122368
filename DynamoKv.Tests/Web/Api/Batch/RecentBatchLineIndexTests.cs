// Compares the ring buffer of recent batch lines with a linear search.
using DynamoKv.Tests.Ring;
using DynamoKv.Web.Api.Batch;

namespace DynamoKv.Tests.Api.Batch;

public sealed class RecentBatchLineIndexTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(5)]
    [InlineData(64)]
    public void Finds_the_most_recent_batch_line_with_the_same_key_hash(int capacity)
    {
        var (one, collidingKey) = KeyHashCollision.Find();
        Key[] keys = [one, collidingKey, .. Enumerable.Range(0, capacity).Select(number => Key.Of($"other-{number}"))];
        var (recent, all, random) = (new RecentBatchLineIndex(capacity), new List<PendingBatchOperation>(), new DeterministicRandom(60));
        while (all.Count < 5_000)
        {
            var key = keys[random.NextInt32(keys.Length)];
            var expected = all[Math.Max(0, all.Count - capacity)..].FindLast(step => step.Line!.Key.GetHashCode() == key.GetHashCode());
            all.Add(new PendingBatchOperation(1, new BatchLine(OperationKind.Get, key, null, null)));

            Assert.Same(expected, recent.Add(key, all[^1]));
        }
    }
}
