// Tests moves, hints, saved progress and shared links in a Break it challenge.
using Bunit;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Course.Challenges;
using DynamoKv.Web.UI.Views;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Challenges;

public sealed class BreakItPageTests : ChallengePageTestBase
{
    private const string Solution =
        "[{ crash: { node: A, lose: memory } }, { put: { key: cart, value: tea, as: ann } }]";

    private ViewContext Picture => Page.FindComponent<ViewPane>().Instance.Context;

    private string[] Moves => ReadAll(".moves .move");

    [Slow]
    [Fact]
    public async Task The_moves_on_screen_are_the_moves_that_the_judge_replays()
    {
        OpenChallenge();

        Crash("A");
        Assert.Equal(ChallengeText.Unsolved, Headline);
        Put("cart");

        Assert.Equal(ChallengeText.Solved, Headline);
        Assert.Contains("Other nodes take over.", Page.Find(".explanation").TextContent, StringComparison.Ordinal);
        Assert.NotEmpty(Page.FindAll(".answer-line.is-good"));
        Assert.NotEmpty(Page.FindAll("a[href='challenges/fresh']"));
        Page.WaitForAssertion(() => Assert.Equal(2, SavedChallengeState.Parse(StoredStates[^1]).Best));
        var (challenge, answer) =
            (ChallengeReader.Read(BreakItFile).Challenge!, SavedChallengeState.Parse(StoredStates[^1]).ReadAnswer()!);
        var verdict = await new ChallengeJudge().JudgeAsync(challenge, answer, TestContext.Current.CancellationToken);
        Assert.Equal((true, 2), (verdict.IsSolved, verdict.MovesUsed));
    }

    [Slow]
    [Fact]
    public void A_move_is_animated_without_adding_time_to_the_run()
    {
        OpenChallenge();

        Put("cart");
        var end = Assert.Single(OpenRuns).Now;
        Assert.Equal((true, Instant.Zero), (Picture.State.IsPlaying, Picture.Now));
        PlayUntilSettled();
        AdvanceTicks(10);

        Assert.Equal((end, end), (Picture.Now, Assert.Single(OpenRuns).Now));
    }

    [Fact]
    public void Each_request_shows_its_result_and_an_unmet_goal_says_what_was_seen()
    {
        Store("outage", "\n[{ get: { key: cart, as: ann } }, { crash: { node: B } }, { put: { key: cart, value: tea, as: ann } }]");
        OpenChallenge();

        Assert.Equal(["It returned no value.", "It succeeded."], ReadAll(".move-result"));
        Assert.Equal(["", "A is up."], ReadAll(".challenge-verdict .measured"));
        Click(ChallengeText.Undo);
        Assert.Equal(["It returned no value."], ReadAll(".move-result"));
        Assert.Equal(["No put was sent.", "A is up."], ReadAll(".challenge-verdict .measured"));
    }

    [Fact]
    public void Undo_withdraws_the_verdict_but_keeps_the_best_result()
    {
        Store("outage", "2\n" + Solution);
        OpenChallenge();
        Assert.Equal(ChallengeText.Solved, Headline);

        Click(ChallengeText.Undo);
        Assert.Equal(ChallengeText.Unsolved, Headline);
        Assert.Equal(["Crash A"], Moves);
        Assert.Empty(Picture.Snapshot.Operations);
        Click(ChallengeText.StartAgain);

        Assert.Empty(Moves);
        Assert.Equal(Instant.Zero, Assert.Single(OpenRuns).Now);
        Page.WaitForAssertion(() => Assert.Equal("2\n[]", StoredStates[^1]));
    }

    [Slow]
    [Fact]
    public void A_refused_move_is_explained_and_not_counted()
    {
        OpenChallenge();

        Put("other");
        Assert.Contains("'other' is not part of", Page.Find(".answer-line").TextContent, StringComparison.Ordinal);
        Page.Interact(_ => Picture.Host.ApplyAction(new PauseAction(new NodeId("A"))));

        Assert.Contains("'pause'", Page.Find(".challenge-problem[role=alert]").TextContent, StringComparison.Ordinal);
        Assert.Empty(Moves);
        Assert.Equal(Instant.Zero, Assert.Single(OpenRuns).Now);
    }

    [Slow]
    [Fact]
    public void Each_client_has_its_own_context_and_can_forget_it()
    {
        OpenChallenge();
        Put("cart");

        Page.Interact(page => page.Find(".challenge-field select").Change("bob"));
        Assert.Equal(RequestText.ContextNone, Page.Find(".context .tool-text").TextContent);
        Page.Interact(page => page.Find(".challenge-field select").Change("ann"));
        Put("cart");
        Click(RequestText.Forget);
        Put("cart");

        Assert.Equal(
            [true, false, true], Moves.Select(move => move.Contains("without a context", StringComparison.Ordinal)));
    }

    [Fact]
    public void The_selected_node_can_lose_power_but_not_its_disk()
    {
        OpenChallenge();
        Page.Interact(page => page.FindAll(".node")[1].Click());

        Assert.DoesNotContain("Erase the disk of B", Page.Markup, StringComparison.Ordinal);
        Click(FaultText.CrashUnsynced);

        Assert.Equal(["Power off B"], Moves);
    }

    [Fact]
    public void The_controls_close_when_no_moves_are_left()
    {
        Store("outage", "\n[{ wait: 1s }, { wait: 1s }]");
        OpenChallenge();

        Click("Wait 1 s");

        Assert.Equal(ChallengeText.Failed, Headline);
        Assert.Empty(Page.FindAll("#request-value"));
    }

    [Fact]
    public void A_hint_is_not_in_the_page_until_it_is_requested()
    {
        OpenChallenge();
        Assert.DoesNotContain("First hint", Page.Markup, StringComparison.Ordinal);

        Click(ChallengeText.ShowHint);
        Assert.Contains("First hint", Page.Markup, StringComparison.Ordinal);
        Assert.DoesNotContain("Second hint", Page.Markup, StringComparison.Ordinal);
        Click(ChallengeText.NextHint);

        Assert.Contains("Second hint", Page.Markup, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public void A_copied_link_replays_the_answer_move_by_move_and_stores_nothing()
    {
        Store("outage", "\n" + Solution);
        OpenChallenge();
        Click(ChallengeText.CopyLink);
        var (link, writes) = ($"{BunitContext.JSInterop.VerifyInvoke("copyText").Arguments[0]}", StoredStates.Length);

        Page.Interact(_ => BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(link));
        Page.WaitForAssertion(() => Assert.Equal(["Crash A"], Moves));
        PlayUntilSettled();
        Assert.Equal(ChallengeText.Solved, Headline);
        Click(ChallengeText.Undo);

        Assert.Equal(writes, StoredStates.Length);
    }

    [Theory]
    [InlineData("")]
    [InlineData("not-a-link")]
    public void A_damaged_link_is_reported(string answer)
    {
        Page = Open($"/challenges/outage?answer={answer}", ".notice");

        Assert.Equal(ChallengeText.DamagedLink, Page.Find("h1").TextContent);
        Assert.Equal("challenges/outage", Page.Find(".notice a").GetAttribute("href"));
    }

    [Fact]
    public void A_link_with_a_forbidden_move_stops_at_that_move()
    {
        var answer = ChallengeAnswer.Parse("[{ pause: { node: A } }, { wait: 1s }]", out _)!;

        Page = Open($"/challenges/outage?answer={answer.ToLink()}", ".challenge-problem");

        Assert.StartsWith("The replay stopped at move 1.", ReadAll(".challenge-problem")[0], StringComparison.Ordinal);
        Assert.Empty(Moves);
    }

    [Fact]
    public void The_run_is_reopened_if_it_was_closed_and_is_released_when_the_page_closes()
    {
        OpenChallenge();
        Harness.Runs.Close(Assert.Single(OpenRuns).Name);

        Crash("A");
        Assert.Equal(NodeCondition.Down, Assert.Single(OpenRuns).Current.Head.Nodes[new NodeId("A")].Condition);
        Page.Interact(_ => BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/challenges"));

        Assert.True(SpinWait.SpinUntil(() => !OpenRuns.Any(), Eventually.Timeout));
    }

    [Slow]
    [Fact]
    public void A_saved_answer_is_kept_and_not_replayed_if_the_server_cannot_open_a_run()
    {
        Store("outage", "2\n" + Solution);
        Assert.Throws<RunLimitException>(
            () => Enumerable.Range(0, 1_000).Select(_ => Harness.Runs.Create(new ScenarioFile(), null)).ToList());

        Page = Open("/challenges/outage", ".challenge");

        Page.WaitForAssertion(() => Assert.Contains(ChallengeText.NotDrawn, Page.Markup, StringComparison.Ordinal));
        Assert.DoesNotContain(ChallengeText.SkipReplay, Page.Markup, StringComparison.Ordinal);
        Assert.Empty(StoredStates);
    }

    private void OpenChallenge() => Page = Open("/challenges/outage", ".lesson-timeline");

    private void Crash(string node) =>
        Page.Interact(_ => Picture.Host.ApplyAction(new CrashAction(new NodeId(node), CrashLoss.Memory)));

    private void Put(string key)
    {
        Page.Interact(page => page.Find("#request-key").Input(key));
        Page.Interact(page => page.Find("#request-value").Input("tea"));
        Click(RequestText.Put);
    }

    private void PlayUntilSettled()
    {
        // Each tick queues a frame on the renderer, ahead of the next read, so the machine's speed does not matter.
        var isSettled = false;
        for (var tick = 0; tick < 200 && !isSettled; tick++)
        {
            Page.Interact(_ => Harness.Time.Advance(TimeSpan.FromMilliseconds(300)));
            Page.Interact(page => isSettled = page.Find(".challenge").GetAttribute("data-settled") == "true");
        }

        Assert.True(isSettled);
    }
}
