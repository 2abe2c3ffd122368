// Tests a user's view of a run: playing, pausing, stepping, seeking and replaying.
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Tests.UI.Player.Runs;

public sealed class RunViewerTests : IDisposable
{
    private static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(100);
    private readonly SessionTestHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Fact]
    public void A_playing_viewer_keeps_the_run_advancing()
    {
        using var viewer = CreateAndAdvanceViewer(20);
        Assert.True(viewer.State.IsLive);
        Assert.True(viewer.State.Head > 10);
        Assert.Equal(viewer.State.Head, viewer.State.Cursor);
    }

    [Fact]
    public void A_viewer_keeps_up_with_the_latest_event()
    {
        using var viewer = CreateAndAdvanceViewer(10);
        var late = viewer.State with { Head = viewer.State.Head + 5 };
        Assert.True(late.IsAtHead);
        viewer.Pause();
        Assert.False((viewer.State with { Head = viewer.State.Head + 5 }).IsAtHead);
    }

    [Fact]
    public void Jumping_to_the_latest_event_includes_events_that_arrive_during_the_jump()
    {
        using var viewer = new RunViewer(AdvanceOnReadSessionProxy.Wrap(_harness.Main), _harness.Time);
        Assert.True(viewer.State.IsAtHead);
        viewer.StepForward();
        viewer.Seek(1);
        viewer.JumpToHead();
        Assert.True(viewer.State.Head > viewer.State.Cursor);
        Assert.True(viewer.State.IsAtHead);
    }

    [Fact]
    public void A_run_is_suspended_when_its_only_viewer_pauses()
    {
        using var viewer = CreateAndAdvanceViewer(10);
        viewer.Pause();
        Assert.False(_harness.Main.Current.Playback.IsAdvancing);
    }

    [Fact]
    public void Pausing_between_two_frames_stops_at_the_present()
    {
        using var viewer = CreateAndAdvanceViewer(20);
        _harness.Time.Advance(TimeSpan.FromSeconds(1));
        Assert.True(viewer.State.Cursor < _harness.Main.LastEvent);
        viewer.TogglePlayback();
        Assert.Equal((false, _harness.Main.LastEvent), (viewer.State.IsPlaying, viewer.State.Cursor));
        Assert.False(viewer.State.WouldFork(_harness.Main));
    }

    [Fact]
    public void Pausing_one_viewer_does_not_affect_another()
    {
        using var paused = CreateAndAdvanceViewer(10);
        using var other = new RunViewer(_harness.Main, _harness.Time);
        paused.Pause();
        var cursor = paused.State.Cursor;
        AdvanceViewers(20, paused, other);
        Assert.Equal(cursor, paused.State.Cursor);
        Assert.True(other.State.Cursor > cursor);
    }

    [Fact]
    public void Stepping_back_shows_the_snapshot_one_event_earlier()
    {
        using var viewer = CreateAndAdvanceViewer(20);
        var cursor = viewer.State.Cursor;
        viewer.StepBack();
        Assert.Equal(cursor - 1, viewer.State.Cursor);
        var expected = _harness.Main.SnapshotAt(cursor - 1);
        Assert.Equal(expected.InFlight.Keys, viewer.State.Snapshot.InFlight.Keys);
        Assert.All(expected.Nodes.Values, node => Assert.Equal(node.Rows, viewer.State.Snapshot.Nodes[node.Id].Rows));
        Assert.False(viewer.State.IsPlaying);
    }

    [Fact]
    public void Stepping_past_the_latest_event_advances_the_run()
    {
        using var viewer = CreateAndAdvanceViewer(5);
        viewer.Pause();
        var head = viewer.State.Head;
        viewer.StepForward();
        Assert.True(viewer.State.Head > head);
        Assert.Equal(head + 1, viewer.State.Cursor);
    }

    [Fact]
    public void Playback_from_an_earlier_event_catches_up_with_the_latest_event()
    {
        using var viewer = CreateAndAdvanceViewer(20);
        var head = viewer.State.Head;
        viewer.Seek(0);
        viewer.Play();
        AdvanceViewers(3, viewer);
        Assert.InRange(viewer.State.Cursor, 0, head - 1);
        Assert.False(_harness.Main.Current.Playback.IsAdvancing);
        AdvanceViewers(30, viewer);
        Assert.True(viewer.State.IsLive);
    }

    [Theory]
    [InlineData(3.5, false)] // A short jump, such as one caused by a client request, is replayed rather than skipped.
    [InlineData(4.5, true)]
    public void A_viewer_more_than_four_seconds_behind_jumps_to_the_latest_event(double seconds, bool isAtHead)
    {
        using var viewer = CreateAndAdvanceViewer(10);
        _harness.Controls.AdvanceTo(_harness.Main.Now + TimeSpan.FromSeconds(seconds), TestContext.Current.CancellationToken);

        AdvanceViewers(1, viewer);

        Assert.Equal(isAtHead, viewer.State.Cursor == viewer.State.Head);
        Assert.Equal(isAtHead, viewer.State.Now >= _harness.Main.Now);
    }

    [Fact]
    public void A_viewer_opened_at_a_specific_event_starts_paused()
    {
        using var viewer = CreateAndAdvanceViewer(20);
        using var opened = new RunViewer(_harness.Main, _harness.Time, 7);
        Assert.Equal(7, opened.State.Cursor);
        Assert.False(opened.State.IsPlaying);
    }

    [Fact]
    public void Captions_after_a_seek_match_the_captions_from_continuous_playback()
    {
        using var viewer = CreateAndAdvanceViewer(30);
        var captions = viewer.State.Captions;
        viewer.Seek(3);
        viewer.JumpToHead();
        Assert.Equal(captions, viewer.State.Captions);
    }

    private RunViewer CreateAndAdvanceViewer(int ticks)
    {
        var viewer = new RunViewer(_harness.Main, _harness.Time);
        AdvanceViewers(ticks, viewer);
        return viewer;
    }

    private void AdvanceViewers(int ticks, params RunViewer[] viewers)
    {
        for (var tick = 0; tick < ticks; tick++)
        {
            _harness.Time.Advance(TickInterval);
            foreach (var viewer in viewers)
            {
                viewer.Advance();
            }
        }
    }
}
