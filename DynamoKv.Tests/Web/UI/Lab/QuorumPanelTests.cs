// Tests the quorum panel, which simulates reads for the selected N, R and W.
using Bunit;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Lab.Quorums;

namespace DynamoKv.Tests.UI.Lab;

public sealed class QuorumPanelTests : ComponentTestBase
{
    private static readonly QuorumMetricsCache MetricsCache = new(BuiltInScenarios.Default);

    [Slow]
    [Theory]
    [InlineData(3, 2, 2)]
    [InlineData(3, 1, 3)]
    [InlineData(5, 3, 3)]
    [InlineData(1, 1, 1)]
    public void Overlapping_quorums_produce_no_stale_reads(int n, int r, int w)
    {
        var metrics = MetricsCache.GetMetrics(new Quorum(n, r, w));

        Assert.InRange(metrics.Reads, 3_000, 5_000);
        Assert.Equal(0, metrics.Stale);
    }

    [Fact]
    public void Non_overlapping_quorums_produce_stale_reads_but_have_lower_latency()
    {
        var (fast, safe) = (MetricsCache.GetMetrics(new Quorum(3, 1, 1)), MetricsCache.GetMetrics(new Quorum(3, 2, 2)));

        Assert.True(fast.Stale > 20);
        Assert.True(fast.GetP50 < safe.GetP50 && fast.PutP50 < safe.PutP50);
    }

    [Slow]
    [Fact]
    public async Task Moving_a_slider_updates_the_results()
    {
        var panel = BunitContext.Render<QuorumPanel>();
        panel.WaitForAssertion(() => Assert.StartsWith("0 of ", panel.Find(".quorum-figures b").TextContent, StringComparison.Ordinal));
        Assert.Contains(TextTemplate.Format(QuorumText.Overlap, 2, 2, 3), panel.Markup, StringComparison.Ordinal);

        // The task completes once the results are ready.
        var read = panel.FindAll("input[type=range]")[2].InputAsync("1");
        panel.WaitForAssertion(() => Assert.Contains(TextTemplate.Format(QuorumText.NoOverlap, 1, 2, 3), panel.Markup, StringComparison.Ordinal));
        await read;
        panel.WaitForAssertion(() => Assert.Matches("^[1-9][0-9,]* of ", panel.Find(".quorum-figures b").TextContent));

        await panel.FindAll("input[type=range]")[0].InputAsync("1");
        Assert.Equal(["1", "1", "1"], panel.FindAll("input[type=range]").Select(slider => slider.GetAttribute("value")));
        Assert.Single(panel.FindAll("circle.copy"));
    }
}
