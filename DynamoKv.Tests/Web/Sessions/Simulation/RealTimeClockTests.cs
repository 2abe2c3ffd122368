// Tests how much of its idle time a run simulates before an API request.
using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Sessions.Simulation;

public sealed class RealTimeClockTests
{
    [Theory]
    [InlineData(12, 12, 0)]
    [InlineData(60, 60, 0)]
    [InlineData(604_800, 60, 604_740)]
    [Limit("DynamoKv:Simulation:MaxCatchUpSeconds")]
    public void Main_run_simulates_at_most_a_minute_of_idle_time(int idle, int simulated, int skipped)
    {
        using var harness = new SessionTestHarness(new SimulationOptions()); // The playback speed has no effect.

        Wait(harness, idle);
        harness.Main.CatchUp(); // Skipped time is not carried over.

        Assert.Equal((simulated, skipped), GetSeconds(harness.Main));
    }

    [Fact]
    public void Time_before_the_first_request_does_not_count()
    {
        using var harness = new SessionTestHarness();
        harness.Time.Advance(TimeSpan.FromHours(1));

        Wait(harness, 2);

        Assert.Equal((2, 0), GetSeconds(harness.Main));
    }

    [Fact]
    public void Time_passes_while_the_server_is_stopped()
    {
        using var folder = new TemporaryFolder();
        using var database = ArchiveDatabase.Open(folder.Path);
        var options = new SimulationOptions { RestoreWaitTime = TimeSpan.FromMinutes(1) };
        using (var first = new SessionTestHarness(options, new RunArchive(database)))
        {
            Wait(first, 2);
        }

        using var second = new SessionTestHarness(options, new RunArchive(database));
        second.Time.Advance(TimeSpan.FromSeconds(10)); // Both clocks start at the same date.
        second.Main.CatchUp();

        Assert.Equal((10, 0), GetSeconds(second.Main));
    }

    [Fact]
    public void Time_does_not_pass_while_the_run_is_paused()
    {
        using var harness = new SessionTestHarness();
        Wait(harness, 2);

        harness.Controls.Pause();
        Wait(harness, 30);
        harness.Controls.Resume();
        Wait(harness, 3);

        Assert.Equal((5, 0), GetSeconds(harness.Main));
    }

    [Fact]
    public void A_viewer_resumes_the_run_where_it_was_and_its_time_is_not_counted_twice()
    {
        using var harness = new SessionTestHarness();
        harness.Main.CatchUp();
        harness.Time.Advance(TimeSpan.FromSeconds(20));

        using (harness.Main.KeepAwake())
        {
            Wait(harness, 4);
        }

        Wait(harness, 1);
        Assert.Equal((5, 20), GetSeconds(harness.Main));
    }

    [Fact]
    public async Task Time_passes_between_two_operations_of_one_request()
    {
        using var harness = new SessionTestHarness();
        harness.Main.CatchUp();
        harness.Time.Advance(TimeSpan.FromSeconds(9));

        var response = harness.SubmitAsync(SessionTestHarness.CreateGet("k"));

        Assert.Equal((9, 0), GetSeconds(harness.Main));
        await harness.Time.AdvanceUntilCompletedAsync(response);
    }

    [Fact]
    public void Waiting_leaves_a_quarter_of_the_event_log_for_requests()
    {
        using var harness = new SessionTestHarness(new SimulationOptions { MaxLogEntries = 2_000 });
        var main = harness.Main;

        for (var request = 0; request < 5; request++)
        {
            Wait(harness, 60);
        }

        Assert.Same(main, harness.Main);
        Assert.InRange(main.LastEvent, 1_500, 1_550);
        var (simulated, skipped) = GetSeconds(main);
        Assert.Equal(300, simulated + skipped, precision: 3);
        Assert.Equal(TimeSpan.Zero, main.Current.Playback.RealTimeClock!.MaxCatchUp);
    }

    [Fact]
    [Slow]
    public void One_catch_up_adds_a_bounded_number_of_events()
    {
        using var harness = new SessionTestHarness(new SimulationOptions { MaxCatchUp = TimeSpan.FromDays(1) });

        Wait(harness, 86_400);

        Assert.InRange(harness.Main.LastEvent, 250_000, 250_100);
        Assert.True(GetSeconds(harness.Main).Skipped > 0);
    }

    [Fact]
    public void Catching_up_produces_the_same_events_as_seeking()
    {
        using var harness = new SessionTestHarness();
        var other = harness.Runs.Create(null);

        Wait(harness, 7);
        Wait(harness, 23);
        other.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(30)), TestContext.Current.CancellationToken);

        Assert.Equal(other.LastEvent, harness.Main.LastEvent);
        Assert.Equal(GetEventTimes(other), GetEventTimes(harness.Main));
    }

    [Fact]
    public void A_run_that_ends_during_a_catch_up_skips_nothing()
    {
        using var harness = new SessionTestHarness();
        var file = DemoFile.Create(1, Quorum.Default) with { Until = TimeSpan.FromSeconds(5) };
        var run = (SimulationSession)harness.Runs.Create(file, null);
        run.EnableRealTimeClock();

        harness.Time.Advance(TimeSpan.FromSeconds(30));
        run.CatchUp();

        Assert.True(run.Current.Playback.HasReachedEnd);
        Assert.Equal((5, 0), GetSeconds(run));
    }

    [Fact]
    public async Task Main_run_is_replaced_when_a_request_fills_its_event_log()
    {
        using var probe = new SessionTestHarness();
        probe.Controls.AdvanceTo(Instant.After(TimeSpan.FromSeconds(3)), TestContext.Current.CancellationToken);
        using var harness = new SessionTestHarness(new SimulationOptions { MaxLogEntries = probe.Main.LastEvent + 1 });
        var full = harness.Main;
        harness.Controls.AdvanceTo(probe.Main.Now, TestContext.Current.CancellationToken);
        Assert.Null(full.Current.Playback.StopReason);

        var error = await Assert.ThrowsAsync<RunStoppedException>(
            () => SessionTestHarness.WithTimeout(harness.SubmitAsync(SessionTestHarness.CreateGet("k"))));

        Assert.True(error.IsRetryable);
        Assert.NotSame(full, harness.Main);
    }

    private static void Wait(SessionTestHarness harness, int seconds)
    {
        harness.Main.CatchUp();
        harness.Time.Advance(TimeSpan.FromSeconds(seconds));
        harness.Main.CatchUp();
    }

    private static (double Simulated, double Skipped) GetSeconds(IClusterState run) =>
        (run.Now.SinceStart.TotalSeconds, run.Current.Playback.RealTimeClock!.Skipped.TotalSeconds);

    private static IEnumerable<Instant> GetEventTimes(IClusterSession run) =>
        run.ReadLog(1, (int)run.LastEvent).Select(entry => entry.At);
}
