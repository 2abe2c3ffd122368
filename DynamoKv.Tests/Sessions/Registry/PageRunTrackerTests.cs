// Tests the limit on the number of runs that one page can open.
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Sessions.Registry;

public sealed class PageRunTrackerTests
{
    [Fact]
    public void Page_at_its_run_limit_cannot_open_another_run_until_one_closes()
    {
        using var harness = new SessionTestHarness(new SimulationOptions { Speed = 1, RunIdleTime = TimeSpan.FromMinutes(10) });
        var page = new PageRunTracker(harness.Runs, maxRuns: 2);
        page.Open(() => harness.Runs.Create(null));
        page.Open(() => harness.Controls.Fork(0));

        var refused = Assert.Throws<RunLimitException>(() => page.Open(() => harness.Runs.Create(null)));

        Assert.Matches("limit of 2 .*/lab/run-2, /lab/run-3", refused.Message);
        Assert.Equal(3, harness.Runs.All.Count);
        harness.Time.Advance(TimeSpan.FromMinutes(13)); // The runs have no viewers, so the idle timeout closes them.
        Assert.NotNull(page.Open(() => harness.Runs.Create(null)));
    }

    [Fact]
    public void Run_limit_applies_to_each_page_separately()
    {
        using var harness = new SessionTestHarness();
        PageRunTracker mine = new(harness.Runs, maxRuns: 1), theirs = new(harness.Runs, maxRuns: 1);
        mine.Open(() => harness.Runs.Create(null));

        Assert.NotNull(theirs.Open(() => harness.Runs.Create(null)));
        Assert.Throws<RunLimitException>(() => mine.Open(() => harness.Runs.Create(null)));
    }

    [Fact]
    public void Failed_attempt_to_open_a_run_does_not_count_toward_the_limit()
    {
        using var harness = new SessionTestHarness();
        var page = new PageRunTracker(harness.Runs, maxRuns: 1);

        Assert.Throws<RunLimitException>(() => page.Open(() => throw new RunLimitException("The server is full.")));

        Assert.NotNull(page.Open(() => harness.Runs.Create(null)));
    }
}
