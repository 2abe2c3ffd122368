namespace DynamoKv.Tests.Simulation;

/// <summary>Tests the description of a degraded link.</summary>
public sealed class LinkActionTests
{
    [Theory]
    [InlineData(100, 0, 0, "100 ms extra delay")]
    [InlineData(1_500, 0.125, 0.01, "1500 ms extra delay, 12.5% message loss, 1% duplicate messages")]
    [InlineData(0, 0.1, 0, "10% message loss")]
    [InlineData(0, 0, 0, "no effect")]
    public void The_description_lists_only_nonzero_effects(int delay, double loss, double duplicate, string effects) =>
        Assert.Equal(
            $"a degraded link from A to any node ({effects})",
            Describe(Latency.Constant(TimeSpan.FromMilliseconds(delay)), loss, duplicate));

    [Fact]
    public void The_description_gives_the_distribution_of_a_random_delay() => Assert.Matches(
        @"\(extra delay .*20ms.*, 5% message loss\)$",
        Describe(Latency.Exponential(TimeSpan.FromMilliseconds(20)), 0.05, 0));

    private static string Describe(Latency delay, double loss, double duplicate) =>
        new LinkAction("x", new NodeId("A"), null, delay, loss, duplicate).Description;
}
