// Asking the cluster: forms, contexts, answers.
using Bunit;
using DynamoKv.Tests.Lessons;
using DynamoKv.Tests.Projections;
using DynamoKv.Web.Components.Lessons;
using DynamoKv.Web.Components.Panels;
using DynamoKv.Web.Components.Texts;
using DynamoKv.Web.Components.Viewing;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Tests.Components.Panels;

public sealed class RequestPanelTests : ComponentBench
{
    private readonly List<ClientRequest> _asked = [];

    [Fact]
    public void A_put_sends_what_was_typed_with_the_chosen_quorum()
    {
        var panel = RenderPanel();
        panel.Find("#request-key").Input("cart");
        panel.Find("#request-value").Input("milk");
        panel.FindAll(".field.narrow select")[1].Change("3");
        panel.Find("form").Submit();
        var put = Assert.IsType<ClientRequest.Put>(Assert.Single(_asked));
        Assert.Equal(("cart", 3, null), (put.Key.Text, put.Options.Write, put.Context));
    }

    [Fact]
    public void Enter_in_the_field_of_the_key_asks_for_it_and_puts_nothing()
    {
        var panel = RenderPanel();
        panel.Find("#request-key").Input("cart");
        panel.Find($"form#{panel.Find("#request-key").GetAttribute("form")}").Submit();
        Assert.Equal("cart", Assert.IsType<ClientRequest.Get>(Assert.Single(_asked)).Key.Text);
    }

    [Fact]
    public void A_key_that_was_typed_is_shown_on_the_ring_before_anything_is_asked()
    {
        var shown = new List<string>();
        var panel = RenderPanel();
        panel.Render(with => with.Add(it => it.KeyAsked, key => shown.Add(key.Text)));
        panel.Find("#request-key").Input("cart");
        panel.Find("#request-key").Change("cart");
        Assert.Equal(["cart"], shown);
        Assert.Empty(_asked);
    }

    [Fact]
    public void Enter_in_the_field_of_the_key_only_chooses_it_where_a_step_allows_no_get()
    {
        DynamoKv.Engine.Primitives.Key? chosen = null;
        var watching = LessonFiles.Of("two-calls").Steps[0];
        var panel = Page.Render<CascadingValue<ActGate?>>(with => with.Add(it => it.Value, ActGate.Of(watching)).AddChildContent<RequestPanel>(inner => inner
            .Add(it => it.Snapshot, Snapshot).Add(it => it.Quorum, Quorum.Default).Add(it => it.Contexts, new ContextMemory())
            .Add(it => it.KeyAsked, key => chosen = key)
            .Add(it => it.Submit, (_, _) => throw new InvalidOperationException("Nothing may be asked."))));

        panel.Find("#request-key").Input("cart:nina");
        panel.Find($"form#{panel.Find("#request-key").GetAttribute("form")}").Submit();

        Assert.Equal("cart:nina", chosen?.Text);
    }

    [Fact]
    public void The_context_of_an_answer_is_shown_and_goes_back_with_the_next_put()
    {
        var panel = RenderPanel();
        panel.Find("#request-key").Input("cart");
        panel.Find("form").Submit();
        Assert.Equal("context: [(B,1)]", panel.Find(".context code").TextContent);
        panel.Find("form").Submit();
        Assert.NotNull(((ClientRequest.Put)_asked[1]).Context);
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, true)]
    public void What_overlapping_quorums_promise_is_said_with_what_a_sloppy_one_takes_back(bool isSloppy, bool isQualified)
    {
        var panel = RenderPanel();
        panel.Render(with => with.Add(it => it.IsSloppy, isSloppy));
        Assert.Equal(isQualified, panel.Find(".overlap").TextContent.Contains("sloppy quorum", StringComparison.Ordinal));
    }

    [Fact]
    public void A_bad_key_is_refused_with_a_sentence_and_nothing_is_sent()
    {
        var panel = RenderPanel();
        panel.Find("form").Submit();
        Assert.Contains("The key is empty", panel.Find(".answer").TextContent, StringComparison.Ordinal);
        Assert.Empty(_asked);
    }

    [Fact]
    public void Siblings_are_shown_side_by_side()
    {
        var both = DynamoKv.Engine.Versioning.SiblingSet.Of([.. Story.Milk.Siblings, .. Story.Versions("tea", 2).Siblings]);
        var read = new ClientResponse.Read(Story.First, Story.B, Story.TwoOfThree, both, new(both.Context, null), []);
        Assert.Equal(string.Empty, Page.Render<AnswerView>().Find(".answer.is-empty").TextContent.Trim());
        var answer = Page.Render<AnswerView>(with => with.Add(it => it.Key, Story.Cart).Add(it => it.Response, read));
        Assert.Empty(answer.FindAll(".is-empty"));
        Assert.Equal(["milk", "tea"], answer.FindAll(".sibling-value").Select(value => value.TextContent));
    }

    [Fact]
    public void A_missed_quorum_says_what_to_do()
    {
        var missed = new ClientResponse.QuorumMissed(Story.First, Story.B, Story.TwoOfThree, OperationKind.Put, true);
        Assert.Equal(
            TextTemplate.Fill(RequestText.AnswerQuorumMaybe, 2, 2),
            AnswerText.Sentence(Story.Cart, missed));
    }

    [Theory]
    [InlineData(OperationKind.Get)]
    [InlineData(OperationKind.Put)]
    public void A_quorum_that_is_out_of_reach_counts_whom_the_coordinator_reaches(OperationKind kind)
    {
        var missed = new ClientResponse.QuorumMissed(Story.First, Story.B, new Participation([Story.A, Story.B, Story.C], [], [], [Story.C], 3), kind, false);

        var template = kind == OperationKind.Get ? RequestText.AnswerTooFewRead : RequestText.AnswerTooFew;
        Assert.Equal(TextTemplate.Fill(template, 2, 3, Story.B), AnswerText.Sentence(Story.Cart, missed));
        Assert.Equal(TextTemplate.Fill(RequestText.AnswerOutOfReach, Story.B, Story.C), AnswerText.Participants(missed));
    }

    [Theory]
    [InlineData(OperationKind.Get)]
    [InlineData(OperationKind.Put)]
    [InlineData(OperationKind.Delete)]
    public void Where_only_fallbacks_answered_it_is_not_their_number_that_is_missing(OperationKind kind)
    {
        var replicas = new Participation([Story.A, Story.B], [Story.A, Story.B], [], [], required: 2).WithHinted([new StandIn(Story.A, Story.C)]);

        Assert.StartsWith(
            TextTemplate.Fill(RequestText.AnswerOwn, 2),
            AnswerText.Sentence(Story.Cart, new ClientResponse.QuorumMissed(Story.First, Story.B, replicas, kind, MayBeSeen: false)),
            StringComparison.Ordinal);
    }

    [Fact]
    public void Who_was_passed_a_request_and_was_dead_did_not_coordinate_it()
    {
        var late = new ClientResponse.TimedOut(new OperationId(Story.A, 7), Story.C, new Participation([], [], [], [], 0), OperationKind.Get, TimeSpan.FromSeconds(2));

        Assert.Equal(TextTemplate.Fill(RequestText.AnswerPassedOn, Story.A, Story.C), AnswerText.Participants(late));
        Assert.Equal(TextTemplate.Fill(RequestText.AnswerNoReplica, Story.C), AnswerText.Participants(late with { Operation = new OperationId(Story.C, 7) }));
    }

    private IRenderedComponent<RequestPanel> RenderPanel() => Page.Render<RequestPanel>(with => with
        .Add(it => it.Snapshot, Snapshot).Add(it => it.Quorum, Quorum.Default).Add(it => it.Contexts, new ContextMemory())
        .Add(it => it.Submit, (_, request) =>
        {
            _asked.Add(request);
            return Task.FromResult<ClientResponse?>(Story.Written);
        }));
}
