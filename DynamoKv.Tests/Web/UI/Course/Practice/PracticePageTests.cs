using Bunit;
using DynamoKv.Engine.Practice;
using DynamoKv.Tests.Practice;
using DynamoKv.Web.UI.Course.Practice;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Practice;

/// <summary>Tests the practice page, and the question view as homework uses it.</summary>
public sealed class PracticePageTests : ComponentTestBase
{
    private const string Address = "/practice?topic=preference-list&question=1";

    private NavigationManager Navigation => BunitContext.Services.GetRequiredService<NavigationManager>();

    [Fact]
    public void A_new_question_puts_its_topic_and_seed_in_the_address()
    {
        var page = Open("/practice");

        page.WaitForAssertion(() => Assert.Matches(@"/practice\?topic=compare-clocks&question=\d+$", Navigation.Uri));
        var seed = ulong.Parse(Navigation.Uri.Split('=')[^1], CultureInfo.InvariantCulture);
        Assert.Equal(
            PracticeQuestion.Generate(PracticeTopic.CompareClocks, seed).Facts,
            page.FindAll(".givens li").Select(fact => fact.TextContent));
    }

    [Slow]
    [Fact]
    public async Task Only_the_first_readable_answer_counts()
    {
        var page = Open(Address);

        await AnswerAsync(page, "no idea");
        Assert.Single(page.FindAll(".outcome.is-unreadable"));
        Assert.Equal("Score: 0 of 0", page.Find(".score").TextContent);

        await AnswerAsync(page, "D B E");
        Assert.Contains("Node D is down", page.Find(".outcome.is-wrong").TextContent, StringComparison.Ordinal);
        Assert.Empty(page.FindAll(".solution"));

        await AnswerAsync(page, "B E A");
        Assert.Single(page.FindAll(".outcome.is-right"));
        Assert.Equal("Score: 0 of 1", page.Find(".score").TextContent);
    }

    [Fact]
    public async Task Next_keeps_the_topic_and_the_score_and_clears_the_answer()
    {
        // The page never draws a seed this large, so the next question is always a different one.
        var question = PracticeQuestion.Generate(PracticeTopic.MergeClocks, ulong.MaxValue);
        var page = Open($"/practice?topic=merge-clocks&question={question.Seed}");
        await AnswerAsync(page, question.Answer);
        Assert.Single(page.FindAll(".solution"));

        await ClickAsync(page, PracticeText.Next);

        page.WaitForAssertion(() => Assert.Empty(page.FindAll(".solution, .outcome")));
        Assert.Matches(@"topic=merge-clocks&question=\d{1,6}$", Navigation.Uri);
        Assert.Empty(page.Find(".reply input").GetAttribute("value") ?? "");
        Assert.Equal("Score: 1 of 1", page.Find(".score").TextContent);
    }

    [Theory]
    [MemberData(nameof(PracticeQuestionTests.Topics), MemberType = typeof(PracticeQuestionTests))]
    public async Task A_solution_has_a_described_picture_and_removes_the_question_from_the_score(string topic)
    {
        var question = PracticeQuestion.Generate(PracticeTopics.Find(topic)!.Value, 3);
        var page = Open($"/practice?topic={topic}&question=3");

        await ClickAsync(page, PracticeText.ShowSolution);
        await AnswerAsync(page, question.Answer);

        Assert.Equal(question.Steps, page.FindAll(".solution li").Select(step => step.TextContent));
        Assert.Equal(question.Picture.Description, page.Find(".solution svg[role=img]").GetAttribute("aria-label"));
        Assert.Equal("Score: 0 of 0", page.Find(".score").TextContent);
    }

    [Slow]
    [Fact]
    public async Task The_Merkle_picture_has_a_mark_for_each_hash_and_highlights_the_leaves_of_the_answer()
    {
        for (var seed = 0UL; seed < 20; seed++)
        {
            var view = BunitContext.Render<PracticeQuestionView>(parameters => parameters
                .Add(p => p.Topic, "compare-merkle-trees").Add(p => p.Seed, seed).Add(p => p.ShowFeedback, true)
                .Add(p => p.ShowSolution, true));
            var leaves = view.FindAll(".leaf-number.ink-bad").Select(number => number.TextContent);

            await AnswerAsync(view, $"{view.FindAll(".merkle-box").Count}; {string.Join(' ', leaves)}");

            Assert.Single(view.FindAll(".outcome.is-right"));
        }
    }

    [Theory]
    [InlineData("topic=paxos&question=1", "unknown topic")]
    [InlineData("question=-1", "invalid question number")]
    [InlineData("question=18446744073709551616", "invalid question number")]
    public void A_bad_address_is_explained(string query, string problem)
    {
        var page = Open("/practice?" + query);

        Assert.Contains(problem, page.Find(".practice [role=alert]").TextContent, StringComparison.Ordinal);
        Assert.Equal(PracticeTopics.All.Count, page.FindAll(".topics a").Count);
    }

    [Fact]
    public async Task Without_feedback_the_view_reports_edits_and_warns_only_about_the_format()
    {
        var answers = new List<string>();
        var view = BunitContext.Render<PracticeQuestionView>(parameters => parameters
            .Add(p => p.Topic, "preference-list").Add(p => p.Seed, 1UL).Add(p => p.InitialAnswer, "B")
            .Add(p => p.OnAnswer, answers.Add));
        Assert.Equal("B", view.Find("input").GetAttribute("value"));

        await AnswerAsync(view, "D B E");
        Assert.Empty(view.FindAll(".outcome, .solution, button"));
        await AnswerAsync(view, "48 67");

        Assert.Single(view.FindAll(".outcome.is-unreadable"));
        Assert.Equal(["D B E", "48 67"], answers);
    }

    private static async Task AnswerAsync<T>(IRenderedComponent<T> page, string typed)
        where T : ComponentBase
    {
        await page.InvokeAsync(() => page.Find(".reply input").InputAsync(typed));
        await page.InvokeAsync(() => page.Find("form.reply").SubmitAsync());
    }

    private static Task ClickAsync(IRenderedComponent<Routes> page, string label) => page.InvokeAsync(() =>
        page.FindAll(".question-acts button").Single(button => button.TextContent.Trim() == label).ClickAsync());

    private IRenderedComponent<Routes> Open(string address)
    {
        Navigation.NavigateTo(address);
        var page = BunitContext.Render<Routes>();
        page.WaitForElement(".topics");
        return page;
    }
}
