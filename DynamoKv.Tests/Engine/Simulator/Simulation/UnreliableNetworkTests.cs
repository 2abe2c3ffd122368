// Tests the statistics of message loss, duplication and reordering on a link.
using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Engine.Simulation.Runtime.Network;
using DynamoKv.Engine.Simulation.Runtime.Nodes;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class UnreliableNetworkTests
{
    private const int MessageCount = 20_000;
    private const double ToleranceInSigmas = 5;

    [Theory]
    [InlineData(0.01)]
    [InlineData(0.3)]
    public void Observed_loss_rate_matches_the_configured_rate(double loss) =>
        AssertRateWithinTolerance(loss, MessageCount - SendMessages(new NetworkOptions { Loss = loss }).Count);

    [Theory]
    [InlineData(0.02)]
    [InlineData(0.5)]
    public void Observed_duplication_rate_matches_the_configured_rate(double duplicate) =>
        AssertRateWithinTolerance(duplicate, SendMessages(new NetworkOptions { Duplicate = duplicate }).Count - MessageCount);

    [Fact]
    public void Link_with_100_percent_loss_delivers_no_messages() => Assert.Empty(SendMessages(new NetworkOptions { Loss = 1 }));

    [Fact]
    public void Messages_are_reordered_unless_the_link_is_fifo()
    {
        var options = new NetworkOptions { Latency = Latency.Exponential(Ms(5)) };

        Assert.NotEqual(GetSequenceNumbers(MessageCount), SendMessages(options));
        Assert.Equal(GetSequenceNumbers(MessageCount), SendMessages(options with { IsFifo = true }));
    }

    private static void AssertRateWithinTolerance(double expected, int count)
    {
        var deviation = Math.Sqrt(MessageCount * expected * (1 - expected));
        Assert.InRange(count, (MessageCount * expected) - (ToleranceInSigmas * deviation), (MessageCount * expected) + (ToleranceInSigmas * deviation));
    }

    private static IEnumerable<long> GetSequenceNumbers(int count) => Enumerable.Range(1, count).Select(number => (long)number);

    /// <summary>
    /// Sends one message per microsecond and returns the delivered sequence numbers in arrival order.
    /// </summary>
    private static List<long> SendMessages(NetworkOptions options)
    {
        var queue = new EventQueue();
        var nodes = new NodeTable(FiveNodeScenario.Members);
        var network = new SimulatedNetwork(options, nodes, queue, new EventLog(nodes, false), new DeterministicRandom(5));
        for (var index = 0; index < MessageCount; index++)
        {
            network.Send(0, 1, new Message.Ping(), new Instant(index), 0);
        }

        var arrived = new List<long>();
        while (queue.TryDequeue(out var next))
        {
            arrived.Add(next.Number);
        }

        return arrived;
    }
}
