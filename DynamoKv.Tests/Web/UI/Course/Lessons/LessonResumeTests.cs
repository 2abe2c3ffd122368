// Tests resuming a lesson whose run no longer exists.
using Bunit;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Course.Lessons;

namespace DynamoKv.Tests.UI.Course.Lessons;

public sealed class LessonResumeTests : LessonPageTestBase
{
    [Fact]
    public void Resuming_at_a_question_selects_the_relevant_key()
    {
        var browser = BunitContext.JSInterop.SetupModule("./js/settings.js");
        browser.Mode = JSRuntimeMode.Loose;
        var lesson = Tests.Lessons.LessonFiles.Load("the-ring");
        var quiz = lesson.Steps.OfType<LessonStep.Quiz>().First();
        var (step, key) = (lesson.Steps.IndexOf(quiz), Assert.IsType<LiveQuestion.FirstNode>(quiz.Ask).Key);
        using var player = LessonPlayer.At(lesson, step);
        var replicas = player.Look(player.Head).Placement.Current.PreferenceListOf(key, 3).Select(node => node.Value).ToArray();
        var saved = new SavedLessonState(new LessonProgress(step, step, LessonProgress.Begin.Marks), null, 0);
        browser.Setup<string?>("readKept", $"dynamokv-lesson-{lesson.Id}").SetResult(saved.Serialize());

        var page = Open($"/lessons/{lesson.Id}", ".lesson-pane");

        page.WaitForAssertion(() => Assert.Equal(key.Text, page.Find(".key-dot.is-selected title").TextContent));
        // The replicas stay hidden because they are the answer to the question.
        Assert.Empty(page.FindAll(".view-now, .walk-stop"));
        Assert.Equal("band hue-neutral", Assert.Single(page.FindAll(".band")).ClassName);
        Choose(replicas[1]);
        Assert.Empty(page.FindAll(".view-now, .walk-stop"));
        Choose(replicas[0]);
        var summary = TextTemplate.Format(RingText.Lead, key.Text, string.Join(", ", replicas)) + " " + RingText.LeadNotWritten;
        page.WaitForAssertion(() => Assert.Equal(summary, page.Find(".view-now").TextContent));
        Assert.Equal(5, page.FindAll(".band:not(.hue-neutral)").Count);

        void Choose(string node) => page.Interact(
            it => it.FindAll(".lesson-pane .option").First(option => option.TextContent.TrimEnd().EndsWith(node, StringComparison.Ordinal)).Click());
    }

    [Fact]
    public void A_view_that_reveals_the_answer_is_hidden_until_the_user_answers()
    {
        var lesson = Tests.Lessons.LessonFiles.Load("versions-that-disagree");
        var browser = BunitContext.JSInterop.SetupModule("./js/settings.js");
        browser.Mode = JSRuntimeMode.Loose;
        var step = lesson.Steps.IndexOf(lesson.Steps.First(one => one.Id == "which-stays"));
        var saved = new SavedLessonState(new LessonProgress(step, step, LessonProgress.Begin.Marks), null, 0);
        browser.Setup<string?>("readKept", $"dynamokv-lesson-{lesson.Id}").SetResult(saved.Serialize());

        var page = Open($"/lessons/{lesson.Id}", ".lesson-pane .option");

        Assert.Equal(2, page.FindAll(".pane-body .compared-versions li").Count);
        Assert.Empty(page.FindAll(".versions-view"));
        page.FindAll(".lesson-pane .option")[1].Click();
        page.WaitForAssertion(() => Assert.Equal(TextTemplate.Format(VersionsText.LeadOne, "cart:alice", "v3"), page.Find(".view-now").TextContent));
    }

    [Slow]
    [Fact]
    public void The_ring_hides_the_answer_to_a_sandbox_question()
    {
        var browser = BunitContext.JSInterop.SetupModule("./js/settings.js");
        browser.Mode = JSRuntimeMode.Loose;
        var sandbox = Tests.Lessons.LessonFiles.Load("always-writeable").Steps.TakeWhile(step => step is not LessonStep.Sandbox).Count();
        var saved = new SavedLessonState(new LessonProgress(sandbox, sandbox, LessonProgress.Begin.Marks), null, 0);
        browser.Setup<string?>("readKept", "dynamokv-lesson-always-writeable").SetResult(saved.Serialize());
        var module = BunitContext.JSInterop.SetupModule("./js/page.js");
        module.Mode = JSRuntimeMode.Loose;
        var page = Open("/lessons/always-writeable", ".lesson-pane .ideas");
        Assert.Empty(page.FindAll(".key-dot"));

        page.FindAll(".lesson-pane button").Single(button => button.TextContent == LessonText.TabQuiz).Click();
        page.FindAll(".lesson-pane button").Single(button => button.TextContent == LessonText.QuizMe).Click();

        page.WaitForAssertion(() => Assert.Equal("lesson-told", module.Invocations["bring"][^1].Arguments[0]));
        // The lesson hides the ring, but the question cannot be answered without it.
        Assert.Single(page.FindAll(".key-dot.is-selected"));
        Assert.Empty(page.FindAll(".walk-stop"));
        // Any answer, right or wrong, reveals the replicas.
        page.Interact(it => it.FindAll(".lesson-pane .option")[0].Click());
        page.WaitForAssertion(() => Assert.Equal(3, page.FindAll(".walk-stop").Count));
    }

    [Theory]
    [InlineData("two-calls", true)]
    [SlowData("the-ring", false)]
    public void The_editor_keeps_a_separate_draft_for_each_lesson(string opened, bool hasProblems)
    {
        var browser = BunitContext.JSInterop.SetupModule("./js/settings.js");
        browser.Mode = JSRuntimeMode.Loose;
        browser.Setup<string?>("readKept", "dynamokv-own-lesson-two-calls").SetResult("dynamokv_lesson: 1\nid: torn\n");

        var page = Open($"/lessons/edit?from={opened}", ".result");

        Assert.Equal(hasProblems, page.FindAll(".problems li").Count > 0);
    }
}
