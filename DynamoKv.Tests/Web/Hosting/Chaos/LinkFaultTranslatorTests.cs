// Tests how a scenario's link faults are translated into faults of real links.
using DynamoKv.Engine.Networking.Faults;
using DynamoKv.Web.Hosting.Chaos;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.Chaos;

public sealed class LinkFaultTranslatorTests
{
    [Fact]
    public void Delay_is_drawn_for_each_message_and_capped()
    {
        var delay = Latency.Uniform(TimeSpan.Zero, TimeSpan.FromMinutes(2));
        var faults = new LinkFaults(new ManualTimeProvider(), seed: 1);
        var fault = LinkFaultTranslator.Translate(Node1, new LinkAction("slow", Node1, Node2, delay, 0, 0));
        faults.Add(Assert.Single(fault), TimeSpan.FromMinutes(1));

        var delays = Enumerable.Range(0, 50)
            .Select(_ => faults.Evaluate(Node2, LinkDirections.Outgoing).Delay).ToList();

        Assert.InRange(delays.Distinct().Count(), 10, 50);
        Assert.Equal(TimeSpan.FromMinutes(1), delays.Max());
    }
}
