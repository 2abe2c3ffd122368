// Tests the request form, its handling of contexts and the display of responses.
using Bunit;
using DynamoKv.Tests.Lessons;
using DynamoKv.Tests.Projections;
using DynamoKv.Tests.UI.Cluster.Keys;
using DynamoKv.Web.UI.Player.Requests;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Labels;
using DynamoKv.Web.UI.Views.Responses;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Tests.UI.Player.Requests;

public sealed class RequestPanelTests : ComponentTestBase
{
    private readonly List<ClientRequest> _sentRequests = [];

    [Theory]
    [InlineData(OperationKind.Get)]
    [InlineData(OperationKind.Put)]
    [InlineData(OperationKind.Delete)]
    public void An_empty_key_field_sends_the_key_that_it_shows(OperationKind kind)
    {
        var panel = RenderPanel();
        panel.Render(with => with.Add(it => it.DefaultKey, Engine.Primitives.Key.Of("cart:home")));
        panel.FindAll(".button-row button").Single(button => button.TextContent == kind.ToString()).Click();
        var request = Assert.Single(_sentRequests);
        Assert.Equal((kind, "cart:home"), (request.Kind, request.Key.Text));
    }

    [Fact]
    public void A_put_uses_the_entered_key_and_the_selected_quorum()
    {
        var panel = RenderPanel();
        panel.Find("#request-key").Input("cart");
        panel.Find("#request-value").Input("milk");
        panel.OpenMenu("request-options");
        panel.FindAll(".field.narrow select")[1].Change("3");
        panel.Find("form").Submit();
        var put = Assert.IsType<ClientRequest.Put>(Assert.Single(_sentRequests));
        Assert.Equal(("cart", 3, null), (put.Key.Text, put.Options.Write, put.Context));
    }

    [Fact]
    public void Chosen_options_show_on_the_closed_menu_and_end_with_the_run()
    {
        var (panel, node) = (RenderPanel(), Snapshot.Nodes.Keys.First());
        panel.OpenMenu("request-options");
        panel.Find(".request-options select").Change(node.Value);
        panel.FindAll(".field.narrow select")[0].Change("1");
        panel.FindAll(".field.narrow select")[1].Change("3");
        panel.Render(with => with.Add(it => it.ContextCache, new CausalContextCache())); // As in a fork.
        Assert.Equal($"via {node}, R 1, W 3", panel.Find(".exports-text").TextContent);

        panel.Render(with => with.Add(it => it.RunGeneration, 1));

        Assert.Empty(panel.Find(".exports-text").TextContent);
        panel.Find("#request-key").Input("cart");
        panel.Find("form").Submit();
        Assert.Equal(Quorum.Default.W, Assert.Single(_sentRequests).Options.Write);
    }

    [Fact]
    public void A_response_is_shown_only_until_another_key_is_selected()
    {
        var panel = RenderPanel();
        panel.Find("#request-key").Input("cart");
        panel.Find("form").Submit();
        panel.Render(with => with.Add(it => it.SelectedKey, Engine.Primitives.Key.Of("cart")));
        Assert.Single(panel.FindAll(".answer-line"));

        panel.Render(with => with.Add(it => it.SelectedKey, Engine.Primitives.Key.Of("tea")));

        Assert.Empty(panel.FindAll(".answer-line"));
    }

    [Fact]
    public async Task Another_run_gets_neither_the_value_nor_a_late_response_of_the_previous_one()
    {
        var (panel, response) = (RenderPanel(), new TaskCompletionSource<ClientResponse?>());
        panel.Render(with => with.Add(it => it.Submit, (_, _) => response.Task));
        panel.Find("#request-key").Input("cart");
        panel.Find("#request-value").Input("milk");
        var put = panel.Find("form").SubmitAsync();

        panel.Render(with => with.Add(it => it.RunGeneration, 1).Add(it => it.ContextCache, new CausalContextCache()));
        response.SetResult(EventLogBuilder.WriteResponse);
        await put;

        Assert.Empty(panel.FindAll(".answer-line"));
        Assert.Empty(panel.Find("#request-value").GetAttribute("value") ?? "");
        Assert.Null(panel.Instance.ContextCache.Get(Engine.Primitives.Key.Of("cart")));
    }

    [Fact]
    public void While_a_request_is_in_flight_the_buttons_stay_focusable_and_send_nothing()
    {
        var panel = RenderPanel();
        panel.Render(with => with.Add(it => it.Submit, (_, request) =>
        {
            _sentRequests.Add(request);
            return new TaskCompletionSource<ClientResponse?>().Task;
        }));
        panel.Find("#request-key").Input("cart");

        panel.Find("form").Submit();
        panel.Find("form").Submit();
        panel.Find(".button-row button").Click();

        Assert.Equal(3, panel.FindAll(".button-row button[aria-disabled=true]:not([disabled])").Count);
        Assert.Single(_sentRequests);
    }

    [Fact]
    public void Pressing_enter_in_the_key_field_sends_a_get()
    {
        var panel = RenderPanel();
        panel.Find("#request-key").Input("cart");
        panel.Find($"form#{panel.Find("#request-key").GetAttribute("form")}").Submit();
        Assert.Equal("cart", Assert.IsType<ClientRequest.Get>(Assert.Single(_sentRequests)).Key.Text);
    }

    [Fact]
    public void Typing_a_key_selects_it_without_sending_a_request()
    {
        var shown = new List<string>();
        var panel = RenderPanel();
        panel.Render(with => with.Add(it => it.OnKeySelected, key => shown.Add(key.Text)));
        panel.Find("#request-key").Input("cart");
        panel.Find("#request-key").Change("cart");
        Assert.Equal(["cart"], shown);
        Assert.Empty(_sentRequests);
    }

    [Fact]
    public void Pressing_enter_sends_no_get_when_the_lesson_step_forbids_it()
    {
        DynamoKv.Engine.Primitives.Key? chosen = null;
        var watching = LessonFiles.Load("two-calls").Steps[0];
        var panel =
            BunitContext.Render<CascadingValue<LessonActionGate?>>(
                with =>
                    with.Add(it => it.Value, LessonActionGate.ForStep(watching))
                        .AddChildContent<RequestPanel>(inner => inner
            .Add(it => it.Snapshot, Snapshot).Add(it => it.Quorum, Quorum.Default).Add(it => it.ContextCache, new CausalContextCache())
            .Add(it => it.OnKeySelected, key => chosen = key)
            .Add(it => it.Submit, (_, _) => throw new InvalidOperationException("No request was expected."))));

        panel.Find("#request-key").Input("cart:nina");
        panel.Find($"form#{panel.Find("#request-key").GetAttribute("form")}").Submit();

        Assert.Equal("cart:nina", chosen?.Text);
    }

    [Fact]
    public void The_context_from_a_response_is_sent_with_the_next_put()
    {
        var panel = RenderPanel();
        panel.Find("#request-key").Input("cart");
        panel.Find("form").Submit();
        panel.OpenMenu("request-options");
        Assert.Equal("context: [(B,1)]", panel.Find(".context code").TextContent);
        panel.Find("form").Submit();
        Assert.NotNull(((ClientRequest.Put)_sentRequests[1]).Context);
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, true)]
    public void The_overlap_explanation_includes_a_caveat_for_sloppy_quorums(bool isSloppy, bool isQualified)
    {
        var panel = RenderPanel();
        panel.Render(with => with.Add(it => it.IsSloppy, isSloppy));
        panel.OpenMenu("request-options");
        Assert.Equal(isQualified, panel.Find(".overlap").TextContent.Contains("sloppy quorum", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("[2]", "application/json")]
    [InlineData("not JSON", WriteContent.TextContentType)]
    public void A_put_after_a_get_keeps_the_expiration_and_a_type_that_fits(string text, string expectedType)
    {
        var stored = ValueDraftTests.CreateVersion("[1]"u8.ToArray(), "application/json");
        var panel = RenderPanel();
        panel.Instance.ContextCache.RecordResponse(EventLogBuilder.Cart, new ClientResponse.Read(
            EventLogBuilder.FirstOperationId, EventLogBuilder.B, EventLogBuilder.TwoOfThreeParticipation,
            SiblingSet.Of([stored]), new(stored.Clock, null), []));

        panel.Find("#request-key").Input(EventLogBuilder.Cart.Text);
        panel.Find("#request-value").Input(text);
        panel.Find("form").Submit();

        var content = Assert.IsType<ClientRequest.Put>(Assert.Single(_sentRequests)).Content;
        Assert.Equal((expectedType, stored.ExpiresAt), (content.ContentType, Snapshot.Now + content.TimeToLive));
    }

    [Fact]
    public void An_empty_key_shows_an_error_and_sends_no_request()
    {
        var panel = RenderPanel();
        panel.Find("form").Submit();
        Assert.Contains("The key is empty", panel.Find(".answer").TextContent, StringComparison.Ordinal);
        Assert.Empty(_sentRequests);
    }

    [Fact]
    public void Siblings_are_shown_side_by_side()
    {
        var both = DynamoKv.Engine.Versioning.SiblingSet.Of([.. EventLogBuilder.MilkVersions.Siblings, .. EventLogBuilder.CreateVersions("tea", 2).Siblings]);
        var read = new ClientResponse.Read(EventLogBuilder.FirstOperationId, EventLogBuilder.B, EventLogBuilder.TwoOfThreeParticipation, both, new(both.Context, null), []);
        Assert.Equal(string.Empty, BunitContext.Render<ClientResponseView>().Find(".answer.is-empty").TextContent.Trim());
        var answer = BunitContext.Render<ClientResponseView>(with => with.Add(it => it.Key, EventLogBuilder.Cart).Add(it => it.Response, read));
        Assert.Empty(answer.FindAll(".is-empty"));
        Assert.Equal(["milk", "tea"], answer.FindAll(".sibling-value").Select(value => value.TextContent));
    }

    [Fact]
    public void A_failed_write_quorum_says_that_the_write_may_still_be_visible()
    {
        var missed = new ClientResponse.QuorumMissed(EventLogBuilder.FirstOperationId, EventLogBuilder.B, EventLogBuilder.TwoOfThreeParticipation, OperationKind.Put, true);
        Assert.Equal(
            TextTemplate.Format(RequestText.ResultWriteUncertain, 2, 2) + " " + RequestText.AdviceReadFirst,
            ClientResponseFormatter.FormatSummary(EventLogBuilder.Cart, missed));
    }

    [Theory]
    [InlineData(OperationKind.Get)]
    [InlineData(OperationKind.Put)]
    public void A_quorum_error_reports_how_many_replicas_are_reachable(OperationKind kind)
    {
        var missed = new ClientResponse.QuorumMissed(
            EventLogBuilder.FirstOperationId, EventLogBuilder.B,
            new Participation(
                [EventLogBuilder.A, EventLogBuilder.B, EventLogBuilder.C], [], [], [EventLogBuilder.C], 3),
            kind, false);

        var template = kind == OperationKind.Get ? RequestText.ResultTooFewForRead : RequestText.ResultTooFewForWrite;
        var result = TextTemplate.Format(template, 2, 3, EventLogBuilder.B);
        Assert.Equal(result, ClientResponseFormatter.FormatSummary(EventLogBuilder.Cart, missed, Remedies.None));
        Assert.Equal(
            $"{result} Use a smaller {(kind == OperationKind.Get ? "R" : "W")}, or bring nodes back up.",
            ClientResponseFormatter.FormatSummary(EventLogBuilder.Cart, missed));
        Assert.Equal(TextTemplate.Format(RequestText.ResultUnreachable, EventLogBuilder.B, EventLogBuilder.C), ClientResponseFormatter.FormatParticipants(missed));
    }

    [Fact]
    public void A_quorum_error_does_not_suggest_a_smaller_quorum_if_no_replica_is_reachable()
    {
        var replicas = new Participation([EventLogBuilder.C], [], [], [EventLogBuilder.C], 1);
        var missed = new ClientResponse.QuorumMissed(
            EventLogBuilder.FirstOperationId, EventLogBuilder.B, replicas, OperationKind.Put, MayBeSeen: false);

        Assert.Equal(
            TextTemplate.Format(RequestText.ResultNoneReachable, EventLogBuilder.B)
                + " Send it to another node, or bring nodes back up.",
            ClientResponseFormatter.FormatSummary(EventLogBuilder.Cart, missed));
    }

    [Theory]
    [InlineData(OperationKind.Get)]
    [InlineData(OperationKind.Put)]
    [InlineData(OperationKind.Delete)]
    public void A_quorum_error_reports_missing_primary_replicas(OperationKind kind)
    {
        var replicas =
            new Participation(
                [EventLogBuilder.A, EventLogBuilder.B], [EventLogBuilder.A, EventLogBuilder.B], [], [],
                required: 2).WithHinted([new FallbackReplica(EventLogBuilder.A, EventLogBuilder.C)]);

        Assert.StartsWith(
            TextTemplate.Format(RequestText.ResultOnlyFallbacks, 2),
            ClientResponseFormatter.FormatSummary(
                EventLogBuilder.Cart,
                new ClientResponse.QuorumMissed(
                    EventLogBuilder.FirstOperationId, EventLogBuilder.B, replicas, kind, MayBeSeen: false)),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(OperationKind.Get, 0, "No response to the read")]
    [InlineData(OperationKind.Put, 0, "No response to the write")]
    [InlineData(OperationKind.Delete, 0, "No response to the write")]
    [InlineData(OperationKind.Get, 2, "The read did not reach a quorum")]
    [InlineData(OperationKind.Put, 2, "The write did not reach a quorum")]
    public void Only_the_timeout_of_a_coordinator_blames_the_quorum(OperationKind kind, int required, string expected)
    {
        var timedOut = new ClientResponse.TimedOut(
            EventLogBuilder.FirstOperationId, EventLogBuilder.C, new Participation([], [], [], [], required), kind,
            TimeSpan.FromSeconds(2));

        Assert.StartsWith(
            expected, ClientResponseFormatter.FormatSummary(EventLogBuilder.Cart, timedOut), StringComparison.Ordinal);
    }

    [Fact]
    public void A_timeout_after_forwarding_does_not_name_the_unresponsive_node_as_coordinator()
    {
        var timedOut = new ClientResponse.TimedOut(
            new OperationId(EventLogBuilder.A, 7), EventLogBuilder.C, new Participation([], [], [], [], 0),
            OperationKind.Get, TimeSpan.FromSeconds(2));

        Assert.Equal(TextTemplate.Format(RequestText.ResultForwarded, EventLogBuilder.A, EventLogBuilder.C), ClientResponseFormatter.FormatParticipants(timedOut));
        Assert.Equal(TextTemplate.Format(RequestText.ResultNoReplica, EventLogBuilder.C),
            ClientResponseFormatter.FormatParticipants(timedOut with { Operation = new OperationId(EventLogBuilder.C, 7) }));
    }

    private IRenderedComponent<RequestPanel> RenderPanel() => BunitContext.Render<RequestPanel>(with => with
        .Add(it => it.Snapshot, Snapshot).Add(it => it.Quorum, Quorum.Default).Add(it => it.ContextCache, new CausalContextCache())
        .Add(it => it.Submit, (_, request) =>
        {
            _sentRequests.Add(request);
            return Task.FromResult<ClientResponse?>(EventLogBuilder.WriteResponse);
        }));
}
