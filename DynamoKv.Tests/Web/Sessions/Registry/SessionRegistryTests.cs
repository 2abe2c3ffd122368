// Tests creating, finding and closing the runs of a server.
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Sessions.Registry;

public sealed class SessionRegistryTests
{
    [Fact]
    public void Created_run_can_be_found_by_name()
    {
        using var bench = new SessionTestHarness();

        var own = bench.Runs.Create(7);

        Assert.Equal("run-2", own.Name);
        Assert.Equal(7UL, own.Seed);
        Assert.Same(own, bench.Runs.Find("run-2"));
        Assert.Equal(["main", "run-2"], bench.Runs.All.Select(run => run.Name));
    }

    [Theory]
    [InlineData("run-99")]
    [InlineData("run-")]
    [InlineData("Main")]
    [InlineData("")]
    public void Find_returns_null_for_an_unknown_run_name(string name)
    {
        using var bench = new SessionTestHarness();

        Assert.Null(bench.Runs.Find(name));
    }

    [Fact]
    [Limit("DynamoKv:Simulation:MaxRuns")]
    public void Server_at_its_run_limit_rejects_new_runs()
    {
        using var bench = new SessionTestHarness(new SimulationOptions { Speed = 1, MaxRuns = 1 });
        bench.Runs.Create(null);

        var refusal = Assert.Throws<RunLimitException>(() => bench.Runs.Create(null));

        Assert.Matches("limit of 1 open run .*'main'.*Use an existing run", refusal.Message);
        Assert.Throws<RunLimitException>(() => bench.Controls.Fork(0));
    }

    [Fact]
    public async Task Run_without_viewers_closes_after_the_idle_timeout()
    {
        using var bench = new SessionTestHarness(new SimulationOptions { Speed = 1, RunIdleTime = TimeSpan.FromMinutes(10) });
        var own = bench.Runs.Create(null);

        bench.Time.Advance(TimeSpan.FromMinutes(13));

        Assert.Null(bench.Runs.Find(own.Name));
        await Assert.ThrowsAsync<RunStoppedException>(() => own.SubmitAsync(null, SessionTestHarness.CreateGet("k"), CancellationToken.None));
    }

    [Fact]
    public void Run_with_a_viewer_stays_open_past_the_idle_timeout()
    {
        using var bench = new SessionTestHarness(new SimulationOptions { Speed = 1, RunIdleTime = TimeSpan.FromMinutes(10) });
        var own = bench.Runs.Create(null);
        own.Controls!.Pause();
        using var hold = own.Controls.KeepAwake();

        bench.Time.Advance(TimeSpan.FromHours(1));

        Assert.Same(own, bench.Runs.Find(own.Name));
    }

    [Fact]
    public void Main_run_is_exempt_from_the_idle_timeout()
    {
        using var bench = new SessionTestHarness(new SimulationOptions { Speed = 1, RunIdleTime = TimeSpan.FromMinutes(1) });

        bench.Time.Advance(TimeSpan.FromHours(1));

        Assert.Same(bench.Main, bench.Runs.Find("main"));
        Assert.Null(bench.Main.Current.Playback.StopReason);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(-1)]
    [InlineData(double.NaN)]
    [InlineData(double.PositiveInfinity)]
    public void SetSpeed_rejects_zero_negative_and_non_finite_values(double speed)
    {
        using var bench = new SessionTestHarness();

        Assert.Throws<ArgumentException>(() => bench.Controls.SetSpeed(speed));
        Assert.Equal(1, bench.Main.Current.Playback.Speed);
    }
}
