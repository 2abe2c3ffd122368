// Tests how playback speed affects the time that clients wait for a response.
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Tests.Sessions.Simulation;

public sealed class PlaybackSpeedLatencyTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(100);

    [Theory]
    [InlineData(SimulationOptions.MinSpeed)]
    [InlineData(SimulationOptions.DefaultSpeed)]
    [InlineData(1_000)]
    public async Task Api_request_completes_within_one_tick_at_any_playback_speed(double speed)
    {
        using var bench = new SessionTestHarness(new SimulationOptions { Speed = speed });
        using var hold = bench.Main.KeepAwake();
        var put = bench.SubmitAsync(SessionTestHarness.CreatePut("k", "v"));

        bench.Time.Advance(Tick);

        Assert.IsType<ClientResponse.Written>(await SessionTestHarness.WithTimeout(put));
    }

    [Fact]
    public async Task Interactive_request_completes_at_playback_speed()
    {
        using var bench = new SessionTestHarness(new SimulationOptions { Speed = 0.1 });
        var put = bench.Main.SubmitAsync(null, SessionTestHarness.CreatePut("k", "v"), _ => { }, CancellationToken.None);
        bench.Time.Advance(Tick * 3); // The run advances by 30 ms, which is half the network latency between nodes.

        Assert.False(put.IsCompleted);
        Assert.IsType<ClientResponse.Written>(await bench.Time.AdvanceUntilCompletedAsync(put));
    }

    [Fact]
    public void Requests_within_one_tick_start_at_the_same_simulated_time()
    {
        using var bench = new SessionTestHarness();
        _ = bench.SubmitAsync(SessionTestHarness.CreatePut("k", "one"));
        bench.Time.Advance(TimeSpan.FromMilliseconds(5));
        _ = bench.SubmitAsync(SessionTestHarness.CreatePut("k", "other"));

        Assert.Equal(2, bench.Controls.ScenarioLines.Count(line => line.Contains("at: 0.000000s", StringComparison.Ordinal)));
    }

    [Fact]
    public void Viewer_catches_up_after_playing_a_request_at_its_own_speed()
    {
        using var bench = new SessionTestHarness(new SimulationOptions { Speed = 0.1 });
        using var viewer = new RunViewer(bench.Main, bench.Time);
        _ = bench.SubmitAsync(SessionTestHarness.CreatePut("k", "v"));
        bench.Time.Advance(Tick);
        viewer.Advance();

        Assert.True(viewer.State.Cursor < viewer.State.Head);
        Assert.True(viewer.State.IsAtHead); // User actions still apply at the current time of the run.
        Assert.True(viewer.State.Now < bench.Main.Now);
        for (var tick = 0; tick < 200 && viewer.State.Now < bench.Main.Now; tick++)
        {
            bench.Time.Advance(Tick);
            viewer.Advance();
        }

        Assert.Equal((bench.Main.Now, viewer.State.Head), (viewer.State.Now, viewer.State.Cursor));
    }

    [Fact]
    public async Task Run_at_its_event_limit_rejects_requests()
    {
        using var bench = new SessionTestHarness(new SimulationOptions { Speed = 1, MaxLogEntries = 1_000 });
        var own = bench.Runs.Create(null);
        own.Controls!.AdvanceTo(Engine.Primitives.Instant.After(TimeSpan.FromHours(1)), TestContext.Current.CancellationToken);

        var refused = await Assert.ThrowsAsync<RunStoppedException>(() => own.SubmitAsync(null, SessionTestHarness.CreateGet("k"), CancellationToken.None));

        Assert.Contains("limit of 1,000 events", refused.Message, StringComparison.Ordinal);
        Assert.False(refused.IsRetryable);
        Assert.NotNull(own.Fork(100).Controls); // A stopped run can still be forked from an earlier event.
    }
}
