// Tests the block-based FIFO queue that holds pending timers.
using DynamoKv.Engine.Hosting.Traces;

namespace DynamoKv.Tests.Hosting;

public sealed class BlockQueueTests
{
    [Fact]
    public void Behaves_like_a_standard_queue()
    {
        var random = new DeterministicRandom(11);
        var (actual, expected, added) = (new BlockQueue<int>(), new Queue<int>(), 0);
        var peakCount = 0;
        for (var round = 0; round < 400; round++)
        {
            for (var toEnqueue = random.NextInt32(3 * BlockQueue<int>.BlockLength); toEnqueue > 0; toEnqueue--)
            {
                actual.Enqueue(++added);
                expected.Enqueue(added);
            }

            peakCount = Math.Max(peakCount, expected.Count);
            for (var toDequeue = Math.Min(expected.Count, random.NextInt32(3 * BlockQueue<int>.BlockLength)); toDequeue > 0; toDequeue--)
            {
                Assert.Equal(expected.Peek(), actual.Head);
                Assert.Equal(expected.Dequeue(), actual.Dequeue());
            }

            Assert.Equal(expected.Count, actual.Count);
            Assert.InRange(actual.BlockCount, 0, (2 * peakCount / BlockQueue<int>.BlockLength) + 8);
        }
    }

    [Fact]
    public void Releases_unused_blocks_after_the_queue_drains()
    {
        var queue = new BlockQueue<int>();
        for (var number = 0; number < 1_000 * BlockQueue<int>.BlockLength; number++)
        {
            queue.Enqueue(number);
        }

        while (queue.Count > 0)
        {
            queue.Dequeue();
        }

        Assert.InRange(queue.BlockCount, 0, 16);
    }
}
