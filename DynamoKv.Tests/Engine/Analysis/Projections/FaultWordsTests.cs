// Tests the user-facing descriptions of faults.
using DynamoKv.Engine.Projections;

namespace DynamoKv.Tests.Projections;

public sealed class FaultWordsTests
{
    private static readonly NodeId A = new("A");

    [Fact]
    public void Link_fault_description_lists_only_nonzero_effects()
    {
        Assert.Equal("a degraded link from A to any node (100 ms extra delay)", DescribeLinkFault(Latency.Constant(TimeSpan.FromMilliseconds(100)), 0, 0));
        Assert.Equal(
            "a degraded link from A to any node (1500 ms extra delay, 12.5% message loss, 1% duplicate messages)",
            DescribeLinkFault(Latency.Constant(TimeSpan.FromSeconds(1.5)), 0.125, 0.01));
        Assert.Equal("a degraded link from A to any node (10% message loss)", DescribeLinkFault(Latency.Constant(TimeSpan.Zero), 0.1, 0));
        Assert.Equal("a degraded link from A to any node (no effect)", DescribeLinkFault(Latency.Constant(TimeSpan.Zero), 0, 0));
    }

    [Fact]
    public void Describes_partitions_and_non_constant_link_delays()
    {
        Assert.Equal("a network partition between A and B, C", FaultWords.Of("a partition between A and B, C"));
        Assert.Matches(
            @"^a degraded link from A to any node \(extra delay .*20ms.*, 5% message loss\)$",
            DescribeLinkFault(Latency.Exponential(TimeSpan.FromMilliseconds(20)), 0.05, 0));
    }

    private static string DescribeLinkFault(Latency delay, double loss, double duplicateRate) =>
        FaultWords.Of(new LinkAction("x", A, null, delay, loss, duplicateRate).Description);
}
