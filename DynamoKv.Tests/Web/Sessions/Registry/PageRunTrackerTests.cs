// Tests the limit on the number of runs that one page can open.
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Tests.Sessions.Registry;

public sealed class PageRunTrackerTests
{
    [Fact]
    [Limit("DynamoKv:Simulation:MaxRunsOfPage")]
    public void Page_at_its_run_limit_closes_the_run_that_it_has_not_used_for_longest()
    {
        using var harness = new SessionTestHarness();
        var page = new PageRunTracker(harness.Runs, maxRuns: 2);
        page.Open(() => harness.Runs.Create(null));
        page.Open(() => harness.Controls.Fork(0));

        page.Open(() => harness.Runs.Create(null));
        Assert.Equal(["main", "run-3", "run-4"], harness.Runs.All.Select(run => run.Name));

        page.Find("run-3");
        page.Open(() => harness.Runs.Create(null));
        Assert.Equal(["main", "run-3", "run-5"], harness.Runs.All.Select(run => run.Name));
    }

    [Fact]
    public void Run_limit_applies_to_each_page_separately()
    {
        using var harness = new SessionTestHarness();
        PageRunTracker mine = new(harness.Runs, maxRuns: 1), theirs = new(harness.Runs, maxRuns: 1);
        mine.Open(() => harness.Runs.Create(null));

        Assert.NotNull(theirs.Open(() => harness.Runs.Create(null)));
        Assert.Equal(3, harness.Runs.All.Count);
    }

    [Fact]
    public void Failed_attempt_to_open_a_run_closes_no_run()
    {
        using var harness = new SessionTestHarness();
        var page = new PageRunTracker(harness.Runs, maxRuns: 1);
        var first = page.Open(() => harness.Runs.Create(null));

        Assert.Throws<RunLimitException>(() => page.Open(() => throw new RunLimitException("The server is full.")));

        Assert.NotNull(page.Find(first.Name));
        Assert.NotNull(page.Open(() => harness.Runs.Create(null)));
    }
}
