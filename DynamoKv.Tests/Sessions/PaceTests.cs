// How long clients wait for a run that is shown slowly.
using DynamoKv.Web.Components.Viewing;

namespace DynamoKv.Tests.Sessions;

public sealed class PaceTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(100);

    [Theory]
    [InlineData(SimulationOptions.MinSpeed)]
    [InlineData(SimulationOptions.DefaultSpeed)]
    [InlineData(1_000)]
    public async Task A_client_is_answered_within_a_tick_whatever_the_speed(double speed)
    {
        using var bench = new SessionBench(new SimulationOptions { Speed = speed });
        using var hold = bench.Main.KeepAwake();
        var put = bench.Submit(SessionBench.Put("k", "v"));

        bench.Time.Advance(Tick);

        Assert.IsType<ClientResponse.Written>(await SessionBench.Soon(put));
    }

    [Fact]
    public async Task Somebody_who_watches_waits_as_long_as_the_way_of_his_request_is_shown()
    {
        using var bench = new SessionBench(new SimulationOptions { Speed = 0.1 });
        var put = bench.Main.SubmitAsync(null, SessionBench.Put("k", "v"), _ => { }, CancellationToken.None);
        bench.Time.Advance(Tick * 3); // 30 ms of virtual time: half the way to another node

        Assert.False(put.IsCompleted);
        Assert.IsType<ClientResponse.Written>(await bench.Time.AdvanceUntil(put));
    }

    [Fact]
    public void Requests_that_come_together_enter_at_one_virtual_time()
    {
        using var bench = new SessionBench();
        _ = bench.Submit(SessionBench.Put("k", "one"));
        bench.Time.Advance(TimeSpan.FromMilliseconds(5));
        _ = bench.Submit(SessionBench.Put("k", "other"));

        Assert.Equal(2, bench.Controls.ScenarioLines.Count(line => line.Contains("at: 0.000000s", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_window_shows_the_way_of_a_request_slowly_and_catches_up()
    {
        using var bench = new SessionBench(new SimulationOptions { Speed = 0.1 });
        using var viewer = new RunViewer(bench.Main, bench.Time);
        _ = bench.Submit(SessionBench.Put("k", "v"));
        bench.Time.Advance(Tick);
        viewer.Advance();

        Assert.True(viewer.State.Cursor < viewer.State.Head);
        Assert.True(viewer.State.IsAtHead); // whoever acts now acts now
        Assert.True(viewer.State.Now < bench.Main.Now);
        for (var tick = 0; tick < 200 && viewer.State.Now < bench.Main.Now; tick++)
        {
            bench.Time.Advance(Tick);
            viewer.Advance();
        }

        Assert.Equal((bench.Main.Now, viewer.State.Head), (viewer.State.Now, viewer.State.Cursor));
    }

    [Fact]
    public async Task A_run_at_its_end_refuses_what_is_done_to_it_with_a_sentence_and_promises_nothing()
    {
        using var bench = new SessionBench(new SimulationOptions { Speed = 1, MaxLogEntries = 1_000 });
        var own = bench.Runs.Create(null);
        own.Controls!.MoveTo(Engine.Primitives.Instant.After(TimeSpan.FromHours(1)), TestContext.Current.CancellationToken);

        var refused = await Assert.ThrowsAsync<RunStoppedException>(() => own.SubmitAsync(null, SessionBench.Get("k"), CancellationToken.None));

        Assert.Contains("limit of 1,000 events", refused.Message, StringComparison.Ordinal);
        Assert.False(refused.IsFollowed);
        Assert.NotNull(own.Fork(100).Controls); // its past is open to everybody
    }
}
