// Tests the latency, loss and ordering that a scenario applies to the messages of real nodes.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Hosting.ScenarioNodes;

namespace DynamoKv.Tests.Hosting.ScenarioNodes;

public sealed class ScenarioLinksTests
{
    private static readonly NodeId A = new("A"), B = new("B"), C = new("C");
    private static readonly Message Ping = new Message.Ping();

    [Fact]
    public void Message_is_held_for_its_latency()
    {
        var links = Create("latency: 1500us");
        links.TryAdd(B, Ping, new Instant(100));

        Assert.Null(links.TakeDue(new Instant(1_599)));
        Assert.Equal((B, Ping, null), links.TakeDue(new Instant(1_600)));
        Assert.Null(links.NextDueAt);
    }

    [Fact]
    public void Legs_and_links_override_the_default_latency()
    {
        var links = Create("latency: 1ms, legs: { ack: 5ms }, links: [{ from: A, to: C, add: 20ms }]");
        links.TryAdd(B, Ping, Instant.Zero);
        links.TryAdd(B, CreateAcknowledgement(1), Instant.Zero);
        links.TryAdd(C, CreateAcknowledgement(2), Instant.Zero);

        Assert.Equal([1_000, 5_000, 25_000], Drain(links).Select(arrival => arrival.At));
    }

    [Theory]
    [InlineData("loss: 100%", 0)]
    [InlineData("duplicate: 100%", 2)]
    public void Network_loses_and_duplicates_messages(string network, int copies)
    {
        var links = Create(network);
        links.TryAdd(B, Ping, Instant.Zero);

        Assert.Equal(copies, Drain(links).Count);
    }

    [Theory]
    [InlineData("fifo", true)]
    [InlineData("natural", false)]
    public void Messages_keep_their_order_only_on_fifo_links(string order, bool isOrdered)
    {
        var links = Create($"latency: {{ dist: exponential, mean: 5ms }}, order: {order}");
        var sent = Enumerable.Range(1, 50).Select(CreateAcknowledgement).ToList();
        sent.ForEach(message => links.TryAdd(B, message, Instant.Zero));

        Assert.Equal(isOrdered, sent.SequenceEqual(Drain(links).Select(arrival => arrival.Message)));
    }

    [Fact]
    public void Seed_determines_the_latencies()
    {
        static long DrawLatency(ulong seed)
        {
            var links = Create("latency: { dist: exponential, mean: 5ms }", seed);
            links.TryAdd(B, Ping, Instant.Zero);
            return Drain(links)[0].At;
        }

        Assert.Equal(DrawLatency(1), DrawLatency(1));
        Assert.NotEqual(DrawLatency(1), DrawLatency(2));
    }

    [Fact]
    public void Link_fault_delays_only_its_receiver_until_it_is_healed()
    {
        var links = Create("latency: 1ms");
        var heal = links.AddFault(new LinkAction("slow", A, C, Latency.Constant(TimeSpan.FromMilliseconds(7)), 0, 0));
        links.TryAdd(B, Ping, Instant.Zero);
        links.TryAdd(C, Ping, Instant.Zero);
        heal();
        links.TryAdd(C, Ping, new Instant(1));

        Assert.Equal([1_000, 1_001, 8_000], Drain(links).Select(arrival => arrival.At));
    }

    [Fact]
    public void Messages_past_the_limit_are_refused()
    {
        var links = Create("latency: 1ms");

        var accepted = Enumerable.Range(0, ScenarioLinks.MaxHeldMessages + 1)
            .Count(_ => links.TryAdd(B, Ping, Instant.Zero));

        Assert.Equal(ScenarioLinks.MaxHeldMessages, accepted);
    }

    private static ScenarioLinks Create(string network, ulong seed = 1)
    {
        var file = ScenarioReader.Require($"dynamokv: 1\nname: test\nnetwork: {{ {network} }}");
        return new ScenarioLinks(A, file.Network.ToOptions(file.Cluster), seed);
    }

    private static Message CreateAcknowledgement(int number) =>
        new Message.ReplicaPutAcknowledged(new OperationId(B, number));

    private static List<(long At, Message Message)> Drain(ScenarioLinks links)
    {
        List<(long, Message)> arrivals = [];
        while (links.NextDueAt is { } due)
        {
            arrivals.Add((due.Microseconds, links.TakeDue(due)!.Value.Message));
        }

        return arrivals;
    }
}
