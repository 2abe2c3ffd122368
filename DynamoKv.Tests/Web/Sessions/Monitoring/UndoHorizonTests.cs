using DynamoKv.Engine.Node.Reaping;
using DynamoKv.Tests.Simulation;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Tests.Sessions.Monitoring;

/// <summary>Tests the status of how far back deletes can be undone.</summary>
public sealed class UndoHorizonTests
{
    private static readonly TimeSpan ThreeDays = TimeSpan.FromHours(72);

    [Fact]
    public void Names_the_newest_watermark_and_each_member_that_keeps_deletes_for_less_time()
    {
        using var run = SimulationTestHelpers.StartRun(SimulationTestHelpers.FiveNodeScenario);
        run.RunFor(10);
        RetentionStatus?[] retentions =
        [
            new(AtHour(2), ThreeDays, ThreeDays, IsShortOfSpace: false),
            new(AtHour(5), ThreeDays, ThreeDays / 2, IsShortOfSpace: false),
            new(null, ThreeDays, TimeSpan.FromHours(1), IsShortOfSpace: true),
            null,
        ];
        var horizon = new UndoHorizon([.. run.Nodes.Zip(retentions, (node, one) => run.Inspect(node)! with { Retention = one })]);

        Assert.Equal(
            "Deletes after 1970-01-01T05:00:00Z (36 h ago) can be undone. "
            + "On B, deletes are kept for only 36 h instead of 72 h, because there are too many tombstones. "
            + "On C, deletes are kept for only 1 h instead of 72 h, because the disk is nearly full.",
            horizon.Describe(AtHour(41)));
    }

    [Fact]
    public void Rounds_the_watermark_up_so_that_no_reaped_delete_is_after_it()
    {
        using var run = SimulationTestHelpers.StartRun(SimulationTestHelpers.FiveNodeScenario);
        run.RunFor(10);
        var reapedUntil = AtHour(5) + TimeSpan.FromMilliseconds(300);
        var retention = new RetentionStatus(reapedUntil, ThreeDays, ThreeDays, IsShortOfSpace: false);
        var horizon = new UndoHorizon([run.Inspect(run.Nodes[0])! with { Retention = retention }]);

        Assert.Equal("Deletes after 1970-01-01T05:00:01Z (36 h ago) can be undone.", horizon.Describe(AtHour(41)));
    }

    private static Instant AtHour(int hour) => Instant.After(TimeSpan.FromHours(hour));
}
