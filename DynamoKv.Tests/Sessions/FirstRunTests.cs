// Which run the first page shows.

namespace DynamoKv.Tests.Sessions;

public sealed class FirstRunTests : IDisposable
{
    private readonly SessionBench _bench = new(new SimulationOptions { Speed = 1, MaxRuns = 2 });

    public void Dispose() => _bench.Dispose();

    [Fact]
    public void On_ones_own_machine_it_is_the_run_that_the_API_is_about()
    {
        Assert.Same(_bench.Main, Visitor(hasOthers: false).Choose(null, isMoment: false));
        Assert.Single(_bench.Runs.All);
    }

    [Fact]
    public void Where_others_come_too_each_visitor_has_one_of_his_own_and_keeps_it()
    {
        var (one, other) = (Visitor(), Visitor());
        var own = one.Choose(null, isMoment: false);

        Assert.NotSame(_bench.Main, own);
        Assert.Equal(0, own.Now.Microseconds);
        Assert.Same(own, one.Choose(null, isMoment: false));
        Assert.NotSame(own, other.Choose(null, isMoment: false));
        Assert.Same(own, other.Choose(own.Name, isMoment: true));
        Assert.Same(own, other.Choose(null, isMoment: false));
    }

    [Fact]
    public void Links_to_moments_of_the_shared_run_lead_there() =>
        Assert.Same(_bench.Main, Visitor().Choose(null, isMoment: true));

    [Fact]
    public void One_that_is_gone_is_followed_by_a_new_one()
    {
        var visitor = Visitor();
        var own = visitor.Choose(null, isMoment: false);
        _bench.Runs.Close(own.Name);

        Assert.NotSame(own, visitor.Choose(own.Name, isMoment: false));
        Assert.Null(visitor.WhyShared);
    }

    [Fact]
    public void A_full_server_shows_the_shared_run_and_says_why()
    {
        Visitor().Choose(null, isMoment: false);
        Visitor().Choose(null, isMoment: false);
        var late = Visitor();

        Assert.Same(_bench.Main, late.Choose(null, isMoment: false));
        Assert.Contains("server has reached its limit of 2 ", late.WhyShared, StringComparison.Ordinal);
    }

    private FirstRun Visitor(bool hasOthers = true) => new(_bench.Runs, new PageRuns(_bench.Runs, 4), new ServerReach(hasOthers));
}
