// Tests when a run advances and when it is suspended as idle.
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Sessions.Simulation;

public sealed class IdleRunTests
{
    [Fact]
    public void Run_without_viewers_does_not_advance_or_start_a_timer()
    {
        using var bench = new SessionTestHarness();
        var idle = bench.Time.ActiveTimerCount;

        bench.Time.Advance(TimeSpan.FromMinutes(1));

        Assert.Equal(Instant.Zero, bench.Main.Current.Playback.Now);
        Assert.False(bench.Main.Current.Playback.IsAdvancing);
        Assert.Equal(1, idle); // The only active timer is the idle cleanup timer.
    }

    [Fact]
    public void Active_run_advances_by_real_time_multiplied_by_its_speed()
    {
        using var bench = new SessionTestHarness(new SimulationOptions { Speed = 2 });
        using var hold = bench.Controls.KeepAwake();

        bench.Time.Advance(TimeSpan.FromSeconds(3));

        Assert.True(bench.Main.Current.Playback.IsAdvancing);
        Assert.Equal(Instant.After(TimeSpan.FromSeconds(6)), bench.Main.Current.Playback.Now);
    }

    [Fact]
    public void Run_is_suspended_when_its_last_viewer_leaves()
    {
        using var bench = new SessionTestHarness();
        var first = bench.Controls.KeepAwake();
        var second = bench.Controls.KeepAwake();
        first.Dispose();
        first.Dispose();
        Assert.True(bench.Main.Current.Playback.IsAdvancing);

        second.Dispose();

        Assert.False(bench.Main.Current.Playback.IsAdvancing);
        Assert.Equal(1, bench.Time.ActiveTimerCount);
    }

    [Fact]
    public void Simulated_time_does_not_catch_up_after_a_suspension()
    {
        using var bench = new SessionTestHarness();
        bench.Time.Advance(TimeSpan.FromHours(1));
        using var hold = bench.Controls.KeepAwake();

        bench.Time.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal(Instant.After(TimeSpan.FromSeconds(1)), bench.Main.Current.Playback.Now);
    }

    [Fact]
    public async Task Request_wakes_a_suspended_run_until_the_response_arrives()
    {
        using var bench = new SessionTestHarness();

        var answer = await bench.Time.AdvanceUntilCompletedAsync(bench.SubmitAsync(SessionTestHarness.CreatePut("k", "v")));

        Assert.IsType<ClientResponse.Written>(answer);
        Assert.False(bench.Main.Current.Playback.IsAdvancing);
    }

    [Fact]
    public void Run_reports_when_it_cannot_keep_up_with_the_playback_speed()
    {
        using var bench = new SessionTestHarness(new SimulationOptions { Speed = 1_000, MaxStepsPerTick = 1 });
        using var hold = bench.Controls.KeepAwake();

        bench.Time.Advance(TimeSpan.FromSeconds(1));

        Assert.True(bench.Main.Current.Playback.IsBehind);
        Assert.True(bench.Main.Current.Playback.Now < Instant.After(TimeSpan.FromSeconds(1_000)));
    }

    [Fact]
    [Limit("DynamoKv:Limits:MaxLogEntries")]
    [Limit("Events per run (static site)")]
    public void Run_stops_at_its_event_limit()
    {
        using var bench = new SessionTestHarness(new SimulationOptions { Speed = 1_000, MaxLogEntries = 1_000 });
        var own = bench.Runs.Create(null);
        using var hold = own.KeepAwake();

        bench.Time.Advance(TimeSpan.FromSeconds(10));

        Assert.Contains("1,000 events", own.Current.Playback.StopReason, StringComparison.Ordinal);
        Assert.False(own.Current.Playback.IsAdvancing);
        Assert.Throws<RunStoppedException>(() => own.Controls!.StepForward());
    }
}
