using Bunit;
using DynamoKv.Engine.Projections;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Player.Captions;
using DynamoKv.Web.UI.Player.Playback;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Tracing;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Lab;

/// <summary>Tests that the four pictures of the overview show one subject.</summary>
public sealed class OverviewTests : LabTestBase
{
    [Fact]
    public void The_default_run_opens_on_a_conflict_and_a_stale_replica()
    {
        Open();
        Assert.Equal(["cart:home", "cart:home"], Read(".is-selected .key-name, .merkle-key"));
        Assert.Equal(["Bob", "Bob"], Read(".is-latest .client-name, .request-flow .client-name"));
        Assert.Equal(["milk"], Read(".node:has(.node-note.ink-bad) .slip-value"));
        Assert.Equal(["A coordinator", "D replica", "B was down"], Read(".lane title"));
        Assert.Equal(["1", "2"], Read(".quorum-count"));
        Assert.Equal(["bread", "eggs"], Read(".version.is-current .slip-value"));
        Assert.Equal(['D', 'A'], Read(".clock-entry.is-ahead").Select(entry => entry[1]));
        Assert.Equal("D and B: 1 key differs", Read(".view-now")[^1]);
    }

    [Fact]
    public void A_version_selects_its_copies_and_the_request_that_wrote_it()
    {
        Open();
        Page.Interact(page => page.Find(".version.is-current").Click());
        Assert.Equal(["bread", "bread"], Read(".ring .slip.is-selected"));
        Assert.Equal(["Ann", "Ann"], Read(".is-latest .client-name, .request-flow .client-name"));
    }

    [Slow]
    [Fact]
    public void A_lane_and_a_message_are_highlighted_in_the_other_pictures()
    {
        Open();
        Page.Interact(page => page.FindAll(".lane")[2].Click());
        Assert.Equal(["B"], Read(".node.is-selected .badge-name"));
        Assert.Equal(["milk"], Read(".version:has(.held-mark) .slip-value"));
        Assert.Equal(["B: milk"], Read(".merkle-end .text-small.text-bold"));
        Page.Interact(page => page.Find(".request-message").Click());
        Assert.Single(Page.FindAll(".ring .selected-message"));
    }

    [Slow]
    [Fact]
    public async Task A_request_to_the_api_is_shown_but_not_as_the_viewers_own()
    {
        Open();
        _ = Harness.SubmitAsync(SessionTestHarness.CreatePut("curl", "tea"));
        await AdvanceAsync(1);
        Assert.StartsWith("Client: put curl succeeded", Read(".view-now")[1], StringComparison.Ordinal);
        await Page.InvokeAsync(
            () => { _ = Workspace.Requests.SubmitAsync(null, SessionTestHarness.CreateGet("mine")); });
        await AdvanceAsync(1);
        Assert.StartsWith("You: get mine succeeded", Read(".view-now")[1], StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public void A_picture_expands_and_returns_to_the_overview()
    {
        Open();
        Page.Interact(page => page.FindAll(".pane-expand")[1].Click());
        Assert.Equal([ViewText.Flow], Read(".pane h2"));
        Page.Interact(page => page.Find(".flow-all").Click());
        Assert.Single(Page.FindAll(".flow-svg"));
        Page.Interact(page => page.Find(".pane-expand").Click());
        Assert.Equal(4, Read(".pane h2").Length);
    }

    [Slow]
    [Fact]
    public async Task An_empty_view_offers_the_write_that_fills_it()
    {
        Open("/lab/main?k=new");
        Page.Interact(page => page.Find(".versions-view button").Click());
        await AdvanceAsync(1);
        Assert.Equal(["milk"], Read(".version .slip-value"));
    }

    [Fact]
    public void A_completed_request_stays_long_enough_to_read()
    {
        var (clock, selection) = (new ManualTimeProvider(), new Selection { Key = Key.Of("cart:alice") });
        var subject = new SubjectSelector(clock, new KeyRequestTracker());
        subject.Update(Harness.Main, Viewer.State, selection, null);
        var first = new KeyRequestTracker()
            .Read(Harness.Main, Viewer.State.Cursor, selection.Key.Value)[^1].Request.Operation;
        Harness.Controls.Apply(new LoadAction(100));
        AdvanceTicks(20);
        subject.Update(Harness.Main, Viewer.State, selection, null);
        Assert.Equal(first, subject.Operation);
        clock.Advance(SubjectSelector.RequestDwell);
        subject.Update(Harness.Main, Viewer.State, selection, null);
        Assert.NotEqual(first, subject.Operation);
    }

    [Slow]
    [Fact]
    public void The_Lab_and_its_caption_stay_on_the_first_key()
    {
        var clock = new ManualTimeProvider();
        var (subject, captions) = (new SubjectSelector(clock, new KeyRequestTracker()), new CaptionSelector(clock) { Log = Harness.Main });
        AdvanceTicks(5);
        subject.Update(Harness.Main, Viewer.State, Selection.None, null);
        var first = Assert.NotNull(subject.Key);
        Harness.Controls.Apply(new LoadAction(50));
        Harness.Controls.Apply(new CrashAction(Harness.Main.Ring.Members[0].Id, CrashLoss.Memory));

        for (var round = 0; round < 40; round++)
        {
            AdvanceTicks(3);
            clock.Advance(TimeSpan.FromSeconds(10));
            subject.Update(Harness.Main, Viewer.State, Selection.None, null);
            var narrated = captions.GetCaption(Viewer.State, subject.Key) is { } caption
                ? EventSubject.KeyOf(Harness.Main.ReadLog(caption.EventNumber, 1)[0].What)
                : null;
            Assert.Equal((first, first), (subject.Key, narrated ?? first));
        }
    }

    [Fact]
    public void The_traffic_figures_match_the_requests_of_the_last_ten_seconds()
    {
        var (run, meter) = (Harness.Main, new TrafficMeter());
        meter.Measure(run, run.LastEvent, run.Now);
        Harness.Controls.Apply(new LinkAction("lossy", null, null, Latency.Constant(TimeSpan.Zero), 0.5, 0));
        AdvanceTicks(120);
        var recent = Snapshot.Operations.Where(
            one => one.IsHeard && run.Now - one.EndedAt!.Value <= TimeSpan.FromSeconds(10)).ToArray();
        var succeeded = recent.Where(one => one.State == OperationState.Succeeded).ToArray();
        var timed = succeeded.Where(one => one.Kind != OperationKind.Delete).ToArray();
        var expected = new TrafficMeter.Figures(
            recent.Length / 10.0, timed.Max(one => (one.EndedAt!.Value - one.StartedAt).TotalMilliseconds),
            recent.Length - succeeded.Length, timed.Length, TimedAtClient: 0);
        Assert.NotEqual(0, expected.Errors);
        Assert.Equal(expected, meter.Measure(run, Snapshot.EventNumber, run.Now).Total);
        Assert.Equal(expected, new TrafficMeter().Measure(run, Snapshot.EventNumber, run.Now).Total);
    }

    [Theory]
    [InlineData("c2", "Client 2")]
    [InlineData("b", "Client b")]
    [InlineData("carol", "Carol")]
    public void A_client_does_not_look_like_a_node(string name, string shown) =>
        Assert.Equal(shown, ClientDisplayName.Format(name));
}
