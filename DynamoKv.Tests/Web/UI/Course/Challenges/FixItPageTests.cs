// Tests that a Fix it challenge shows the hunt's verdict on the selected settings, and never on earlier ones.
using Bunit;
using DynamoKv.Engine.Challenges;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Course.Challenges;
using DynamoKv.Web.UI.Experiments.Hunting;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Challenges;

public sealed class FixItPageTests : ChallengePageTestBase
{
    private static readonly TimeSpan HuntTimeout = TimeSpan.FromMinutes(3);

    [Slow]
    [Fact]
    public void Wrong_settings_get_a_counterexample_that_opens_in_the_lab()
    {
        Page = Open("/challenges/fresh", ".lesson-timeline");

        Click(ChallengeText.Test);
        WaitForHeadline(ChallengeText.Failed);
        Assert.NotEmpty(Page.FindAll(".story li"));
        Assert.NotEmpty(Page.FindAll(".lesson-timeline input"));
        Assert.Contains(" ms", ReadAll(".measured")[1], StringComparison.Ordinal);
        Click(HuntText.Open);

        Page.WaitForElement(".verdict-button.is-fail", HuntTimeout);
    }

    [Slow]
    [Fact]
    public void A_counterexample_stops_at_the_violation_and_names_no_assertion()
    {
        Page = Open("/challenges/fresh", ".lesson-timeline");

        Click(ChallengeText.Test);
        WaitForHeadline(ChallengeText.Failed);

        var story = Page.FindComponent<StoryList>().Instance;
        Assert.Equal(Instant.After(story.Story.Lines[^1].At), story.Now);
        Assert.True(story.Now < Assert.Single(OpenRuns).Now, "The run should continue after the violation.");
        Assert.DoesNotMatch(@"\bfresh\b|stale_reads|\bevents? [0-9]", Page.Find(".score-body").TextContent);
    }

    [Slow]
    [Fact]
    public void A_solved_challenge_shows_its_result_and_offers_another()
    {
        Store("fresh", "\n{ w: 3 }");
        Page = Open("/challenges/fresh", ".lesson-timeline");

        WaitForHeadline(ChallengeText.Solved);

        Assert.Contains(" ms", ReadAll(".measured")[1], StringComparison.Ordinal);
        Assert.NotEmpty(Assert.Single(OpenRuns).Current.Head.Operations);
        Page.WaitForAssertion(() => Assert.Contains(ChallengeText.Next, ReadAll("a[href='challenges/outage']")));
    }

    [Slow]
    [Fact]
    public void Changing_a_setting_clears_the_verdict_at_once()
    {
        Store("fresh", "\n{ w: 3 }");
        Page = Open("/challenges/fresh", ".lesson-timeline");
        WaitForHeadline(ChallengeText.Solved);
        Page.WaitForAssertion(() => Assert.Equal(1, SavedChallengeState.Parse(StoredStates[^1]).Best));

        Page.Interact(page => page.Find("select[name=w]").Change("2"));

        Assert.Equal(ChallengeText.Untested, Headline);
        Assert.Equal(["", ""], ReadAll(".measured"));
    }

    [Slow]
    [Fact]
    public async Task A_test_waits_for_other_hunts_and_is_canceled_by_a_change()
    {
        var gate = BunitContext.Services.GetRequiredService<HuntGate>();
        var otherHunt = await gate.EnterAsync(TestContext.Current.CancellationToken);
        Page = Open("/challenges/fresh", ".lesson-timeline");

        Click(ChallengeText.Test);
        Assert.Contains(HuntText.Queued, Page.Find(".score-body").TextContent, StringComparison.Ordinal);
        await Page.InteractAsync(page => page.Find("select[name=w]").Change("3"));
        Assert.Equal(ChallengeText.Untested, Headline);
        otherHunt.Dispose();
        Click(ChallengeText.Test);

        WaitForHeadline(ChallengeText.Solved);
        Assert.Empty(Page.FindAll(".story li"));
    }

    [Fact]
    [Limit("Time to test the settings of a Fix it challenge on a server")]
    public async Task The_time_limit_stops_a_test_and_frees_its_slot()
    {
        Viewer.Pause(); // The main run would otherwise simulate the time that passes.
        var services = BunitContext.Services;
        var challenge = services.GetRequiredService<ChallengeLibrary>().Find("fresh")!.Challenge!;

        await Assert.ThrowsAsync<TimeoutException>(() => services.GetRequiredService<PageChallengeJudge>().JudgeAsync(
            challenge, ChallengeAnswer.Empty, _ => Harness.Time.Advance(PageChallengeJudge.TimeLimit),
            TestContext.Current.CancellationToken));

        Assert.False(services.GetRequiredService<HuntGate>().IsFull);
    }

    private void WaitForHeadline(string text)
    {
        Page.WaitForAssertion(() => Assert.Equal(text, Headline), HuntTimeout);
        Page.WaitForRenders();
    }
}
