// Tests which run the home page shows to a visitor.
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Sessions.Registry;

public sealed class HomeRunSelectorTests : IDisposable
{
    private readonly SessionTestHarness _harness = new(new SimulationOptions { Speed = 1, MaxRuns = 2 });

    public void Dispose() => _harness.Dispose();

    [Fact]
    public void Single_user_server_shows_the_main_run()
    {
        Assert.Same(_harness.Main, CreateSelector(hasOthers: false).SelectRun(null, linksToEvent: false));
        Assert.Single(_harness.Runs.All);
    }

    [Fact]
    public void Shared_server_gives_each_visitor_a_separate_run()
    {
        var (one, other) = (CreateSelector(), CreateSelector());
        var own = one.SelectRun(null, linksToEvent: false);

        Assert.NotSame(_harness.Main, own);
        Assert.Equal(0, own.Now.Microseconds);
        Assert.Same(own, one.SelectRun(null, linksToEvent: false));
        Assert.NotSame(own, other.SelectRun(null, linksToEvent: false));
        Assert.Same(own, other.SelectRun(own.Name, linksToEvent: true));
        Assert.Same(own, other.SelectRun(null, linksToEvent: false));
    }

    [Fact]
    public void Link_to_an_event_of_the_shared_run_opens_the_shared_run() =>
        Assert.Same(_harness.Main, CreateSelector().SelectRun(null, linksToEvent: true));

    [Fact]
    public void Visitor_gets_a_new_run_after_the_previous_run_is_closed()
    {
        var visitor = CreateSelector();
        var own = visitor.SelectRun(null, linksToEvent: false);
        _harness.Runs.Close(own.Name);

        Assert.NotSame(own, visitor.SelectRun(own.Name, linksToEvent: false));
        Assert.Null(visitor.FallbackReason);
    }

    [Fact]
    public void Server_at_its_run_limit_falls_back_to_the_shared_run()
    {
        CreateSelector().SelectRun(null, linksToEvent: false);
        CreateSelector().SelectRun(null, linksToEvent: false);
        var late = CreateSelector();

        Assert.Same(_harness.Main, late.SelectRun(null, linksToEvent: false));
        Assert.Contains("server has reached its limit of 2 ", late.FallbackReason, StringComparison.Ordinal);
    }

    private HomeRunSelector CreateSelector(bool hasOthers = true) => new(_harness.Runs, new PageRunTracker(_harness.Runs, 4), new HostingMode(hasOthers));
}
