// Tests the clients and the quorum meter in the ring picture.
using Bunit;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Labels;
using DynamoKv.Web.UI.Views.Ring;
using DynamoKv.Web.UI.Views.Ring.Animation;
using DynamoKv.Web.UI.Views.Tracing;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views.Ring;

public sealed class RingRequestsTests : ViewTestBase
{
    private static readonly Key Tea = Key.Of("tea");
    private static readonly RingClientNames You = new([]);

    private ImmutableArray<NodeId> Replicas => Session.Ring.PreferenceListOf(Tea, 3);

    private RingRequests Latest => new KeyRequestTracker().GetAt(Session, Session.LastEvent, Tea, You);

    [Fact]
    public async Task The_client_shows_its_request_the_response_and_the_context_it_holds()
    {
        var response = await PutAsync("green");
        var view = RenderStage();
        Assert.Equal(
            $"Client you: put tea green without context, sent to {Replicas[0]}. Response: OK. Holds context [({response.Coordinator},1)].",
            view.Find(".client-card").GetAttribute("aria-label"));
        Assert.Equal(3, view.FindAll(".meter-slot.is-filled").Count);
        Assert.Equal("✓ W = 2 reached", view.Find(".meter-label").TextContent);
        Assert.Single(view.FindAll(".client-line"));
    }

    [Fact]
    public async Task A_stage_can_hide_an_earlier_request_and_still_shows_a_later_one()
    {
        const string RequestMarks = ".client-card, .meter-slot, .client-line, .request-line";
        await PutAsync("green");
        var stage = new StageOptions { RequestsHiddenThrough = Session.LastEvent };
        Assert.Empty(RenderStage(stage).FindAll(RequestMarks));
        Assert.Equal(3, RenderStage(stage).FindAll(".node .slip").Count);

        await GetAsync();

        Assert.NotEmpty(RenderStage(stage).FindAll(RequestMarks));
    }

    [Fact]
    public async Task Only_the_three_most_recent_clients_are_shown_in_a_stable_order()
    {
        var names = ImmutableDictionary<OperationId, string>.Empty;
        foreach (var name in new[] { "Ann", "Ben", "Cy", "Dan", "Ben" })
        {
            names = names.Add((await GetAsync()).Operation, name);
        }

        var view = RenderStage(new StageOptions { ClientNames = names });
        Assert.Equal(["Ben", "Cy", "Dan"], view.FindAll(".client-name").Select(name => name.TextContent));
        Assert.Equal("Ben", view.Find(".is-latest .client-name").TextContent);
        Assert.All(view.FindAll(".client-context"), context => Assert.Equal("holds no context", context.TextContent));
    }

    [Fact]
    public async Task The_meter_fills_as_acknowledgements_arrive_however_the_cursor_moves()
    {
        var before = Session.LastEvent;
        await PutAsync("green");
        var counted = Session.ReadLog(before + 1, 10_000)
            .Where(entry => entry.What is TraceEvent.AnswerCounted { Operation: var id }
            && Session.Current.Head.Operations.Any(one => one.Id == id && one.Key == Tea)).Select(entry => entry.Number)
                .ToArray();
        var tracker = new KeyRequestTracker();
        int CountFilled(long cursor) =>
            tracker.GetAt(Session, cursor, Tea, You).Quorum!.Slots.Count(slot => slot.IsFilled);

        Assert.Equal([1, 2, 3, 3, 2, 1], counted.Concat(Enumerable.Reverse(counted)).Select(CountFilled));
        Assert.Same(RingRequests.None, tracker.GetAt(Session, before, Tea, You));
    }

    [Fact]
    public async Task A_fallback_node_takes_the_slot_of_the_replica_that_it_replaces()
    {
        Harness.Controls.Apply(new CrashAction(Replicas[2], CrashLoss.Memory));
        var response = await PutAsync("green", new RequestOptions(Write: 3));
        Assert.Equal(4, response.Replicas.Asked.Length);

        Assert.Equal([null, null, Replicas[2]], Latest.Quorum!.Slots.Select(slot => slot.Replaces));
        Assert.EndsWith("W = 3: 3 of 3 acknowledged, quorum reached.", Latest.Quorum.Summary, StringComparison.Ordinal);
        Assert.Single(RenderStage().FindAll(".meter-slot.is-fallback"));
        Assert.Equal("The write to tea was acknowledged by a quorum (W = 3).",
            ClientResponseFormatter.FormatSummary(Tea, response));
    }

    [Fact]
    public async Task A_write_that_some_replicas_stored_has_an_unknown_outcome()
    {
        Harness.Controls.Apply(new FullDiskAction("full", Replicas[2]));

        var response = await PutAsync("green", new RequestOptions(Write: 3, IsSloppy: false));

        Assert.True(Assert.IsType<ClientResponse.QuorumMissed>(response).MayBeSeen);
        Assert.Equal("✕ outcome unknown", Assert.Single(Latest.Clients).Outcome);
    }

    [Fact]
    public async Task A_failed_quorum_is_named_and_its_lost_message_stays_in_a_stopped_picture()
    {
        Harness.Controls.Apply(new CrashAction(Replicas[2], CrashLoss.Memory));
        await PutAsync("green", new RequestOptions(Write: 3, IsSloppy: false));
        var view = RenderStage();
        Assert.Equal("✕ W = 3 missed", view.Find(".quorum-meter.is-failed .meter-label").TextContent);
        Assert.Single(view.FindAll(".client-response.ink-bad"));
        Assert.Equal(
            $"Not delivered from {Replicas[0]} to {Replicas[2]}: green.", view.Find(".ring-messages").TextContent);

        Viewer.Seek(Session.LastEvent);
        var frame =
            new MotionFrameBuilder
            {
                Focus = new MessageFocus(
            Tea, HidesOtherKeys: true),
                LostMessages = Latest.LostMessages
            }.BuildFrame(Viewer)!;
        Assert.Equal(1, Assert.Single(frame.Messages)[6]);
    }

    [Fact]
    public async Task A_read_shows_what_each_replica_returned_in_the_picture_and_the_table()
    {
        await PutAsync("green");
        await PutAsync("black", new RequestOptions(Replicas: 2));
        await GetAsync(new RequestOptions(Read: 3));
        string[] expected =
            [$"{Replicas[0]} returned black", $"{Replicas[1]} returned black", $"{Replicas[2]} returned green (old)"];
        Assert.Equal(expected.Order(), Latest.Quorum!.Slots.Select(slot => slot.Description).Order());
        Assert.Equal("green", RenderStage().Find(".quorum-meter .is-old").TextContent);

        var table = BunitContext.Render<RingView>(with =>
            with.Add(it => it.Context, GetLatestContext(new Selection { Key = Tea }) with { IsTableView = true }));
        Assert.Contains("get tea", table.Find(".client-table").TextContent, StringComparison.Ordinal);
        Assert.Contains("returned green (old)", table.Find(".quorum-table").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Values_of_other_keys_are_gray_in_the_Lab_and_absent_on_a_stage()
    {
        var before = Session.LastEvent;
        await PutAsync("green");
        Viewer.Seek(Session.ReadLog(before + 1, 10_000).First(entry =>
            entry.What is WorldEvent.MessageSent { Message: Message.ReplicaPut put } && put.Key == Tea).Number);
        double[] GetLabels(MessageFocus focus)
        {
            var frame = new MotionFrameBuilder { Focus = focus }.BuildFrame(Viewer)!;
            return [.. frame.Messages.Where((_, index) => frame.Signs[index] == "green").Select(row => row[7])];
        }

        Assert.Equal([1], GetLabels(new MessageFocus(Tea, HidesOtherKeys: true)));
        Assert.Equal([2], GetLabels(new MessageFocus(Key.Of("jam"))));
        Assert.Empty(GetLabels(new MessageFocus(Key.Of("jam"), HidesOtherKeys: true)));
    }

    [Fact]
    public async Task A_prediction_of_the_replicas_hides_the_quorum()
    {
        await PutAsync("green");
        var view = BunitContext.Render<RingView>(
            with => with.Add(it => it.Context, GetLatestContext(new Selection { Key = Tea, PredictionKey = Tea })));
        Assert.Empty(view.FindAll(".quorum-meter, .client-line"));
    }

    [Fact]
    public async Task A_stage_omits_the_panels_and_can_omit_the_ring()
    {
        await PutAsync("green");
        Assert.Empty(RenderStage().FindAll(".view-details"));
        Assert.NotEmpty(RenderStage().FindAll(".token"));

        var bare = RenderStage(new StageOptions { ShowsTokens = false });
        Assert.Empty(bare.FindAll(".band, .token, .key-dot, .walk, .walk-stop"));
        Assert.Equal(3, bare.FindAll(".node .slip").Count);
    }

    [Fact]
    public async Task A_stage_that_shows_ownership_lists_the_share_of_each_member()
    {
        await PutAsync("green");
        Assert.Empty(RenderStage().FindAll(".ring-shares"));

        var context = GetLatestContext(new Selection { Key = Tea, ShowsOwnership = true });
        var view = BunitContext.Render<RingView>(
            with => with.Add(it => it.Context, context with { Stage = StageOptions.Default }));
        Assert.Equal(Session.Ring.Members.Length, view.FindAll(".ring-shares .badge").Count);
        Assert.All(view.FindAll(".ring-shares .badge + text"), row =>
            Assert.Matches(@"\d+% · \d+ keys?", row.TextContent));
    }

    [Fact]
    public async Task A_silent_replica_is_pending_only_until_the_timeout()
    {
        Harness.Controls.Apply(new CrashAction(Replicas[2], CrashLoss.Memory));
        await PutAsync("green", new RequestOptions(Timeout: TimeSpan.FromSeconds(3), IsSloppy: false));
        var tracker = new KeyRequestTracker();
        string GetOutcome(long cursor) => tracker.GetAt(Session, cursor, Tea, You).Quorum!.Slots[^1].Outcome;
        var (early, deadline) = (Session.LastEvent, Snapshot.Now + TimeSpan.FromSeconds(3));
        Assert.Equal("pending", GetOutcome(early));

        for (var tick = 0; tick < 1_000 && Snapshot.Now < deadline; tick++)
        {
            AdvanceTicks(1);
        }

        Assert.Equal("no response", GetOutcome(Session.LastEvent));
        Assert.Equal("pending", GetOutcome(early));
    }

    [Fact]
    public async Task The_summary_explains_a_write_to_one_replica_and_its_loss()
    {
        var empty = RingLayout.Create(Session.Ring, Snapshot, Tea, 3);
        await PutAsync("green", new RequestOptions(Write: 1, Replicas: 1));
        var written = RingLayout.Create(Session.Ring, Snapshot, Tea, 3) with { Requests = Latest };
        Assert.EndsWith("The last write used N = 1.", RingSummaryText.Format(written), StringComparison.Ordinal);
        Assert.StartsWith(
            "No node has the key.", RingSummaryText.Format(empty with { Requests = Latest }), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("never", "not asked", "not asked")]
    [InlineData("20ms", "no value", "replica")]
    public void A_replica_that_a_hedged_read_did_not_ask_is_shown_as_not_asked(string delay, string slot, string lane)
    {
        var file = ScenarioReader.Require($"dynamokv: 1\nname: h\nuntil: 9s\ncluster: {{ hedge_after: {delay} }}");
        var run = Harness.Runs.Create(file, seed: 3);
        var replicas = run.Ring.PreferenceListOf(Tea, 3);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(1)), TestContext.Current.CancellationToken);
        run.Controls.Apply(new PauseAction(replicas[1]));
        var get = new ClientRequest.Get(new OperationId(replicas[0], 1), Tea, RequestOptions.None);
        run.Controls.Apply(new RequestAction(replicas[0], get));
        run.Controls.AdvanceTo(Instant.After(TimeSpan.FromSeconds(3)), TestContext.Current.CancellationToken);

        var shown = new KeyRequestTracker().GetAt(run, run.LastEvent, Tea, You);

        Assert.Equal("no response", shown.Quorum!.Slots.Single(one => one.Node == replicas[1]).Outcome);
        Assert.Equal(slot, shown.Quorum.Slots.Single(one => one.Node == replicas[2]).Outcome);
        Assert.Equal(lane, shown.Flow!.Lanes.Single(one => one.Node == replicas[2]).Role);
    }

    private IRenderedComponent<RingView> RenderStage(StageOptions? stage = null) => BunitContext.Render<RingView>(
        with => with.Add(it => it.Context,
            GetLatestContext(new Selection { Key = Tea }) with
            {
                Stage = stage ?? new StageOptions { HasSingleUser = true },
            }));

    private Task<ClientResponse> PutAsync(string value, RequestOptions? options = null) =>
        SendAsync(
            SessionTestHarness.CreatePut("tea", value) with { Options = options ?? RequestOptions.None }, Replicas[0]);

    private Task<ClientResponse> GetAsync(RequestOptions? options = null) =>
        SendAsync(SessionTestHarness.CreateGet("tea") with { Options = options ?? RequestOptions.None }, Replicas[0]);

    private Task<ClientResponse> SendAsync(ClientRequest request, NodeId via)
    {
        var response = Harness.SubmitAsync(request, via);
        AdvanceTicks(5);
        return SessionTestHarness.WithTimeout(response);
    }
}
