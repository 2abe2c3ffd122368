using Bunit;
using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Tests.Assignments;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.UI.Course.Homework;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Shared.Preferences;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Homework;

/// <summary>Tests the homework pages, and lessons that are played from outside the library.</summary>
public sealed class HomeworkPageTests : LessonPageTestBase
{
    private static readonly string Text = $"""
        dynamokv_assignment: 1
        id: week-1
        title: "<b>Week</b> 1"
        items:
          - questions: merge-clocks
            count: 2
          - points: 3
            lesson:
              {SampleLesson.Text.Replace("\n", "\n      ", StringComparison.Ordinal)}
        """;

    private readonly FakeBrowserStorage _browser = new();
    private IRenderedComponent<Routes> _page = null!;

    private HomeworkSession Session => BunitContext.Services.GetRequiredService<HomeworkSession>();

    private NavigationManager Navigation => BunitContext.Services.GetRequiredService<NavigationManager>();

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        BunitContext.Services.AddScoped(_ => _browser.Connect());
    }

    [Slow]
    [Fact]
    public void A_teacher_who_opens_a_file_sees_a_summary_and_copies_a_link()
    {
        var clipboard = BunitContext.JSInterop.SetupModule("./js/export.js");
        clipboard.Mode = JSRuntimeMode.Loose;
        _page = Open("/class/teach", ".doors");

        _page.FindComponents<InputFile>()[^1].UploadFiles(InputFileContent.CreateFromText(Text, "week.yaml"));
        var summary = _page.WaitForElement(".doors [role=status]").TextContent.Trim();
        Click(HomeworkPageText.CopyLink);

        Assert.Equal(TextTemplate.Format(HomeworkPageText.Summary, "week-1", 2, 4), summary);
        Assert.Equal(
            AssignmentHandout.Create(Text),
            AssignmentLink.Read((string)Assert.Single(clipboard.Invocations["copyText"]).Arguments[0]!));

        _page.FindComponents<InputFile>()[^1].UploadFiles(InputFileContent.CreateFromText("items: 3", "bad.yaml"));
        var refusal = _page.WaitForElement(".doors [role=alert]").TextContent;
        Assert.Contains(HomeworkPageText.InvalidAssignment, refusal, StringComparison.Ordinal);
        Assert.DoesNotContain(_page.FindAll("button"), button => button.TextContent == HomeworkPageText.CopyLink);
    }

    [Fact]
    public void A_student_who_opens_a_file_sees_its_items()
    {
        _page = Open("/homework", ".is-empty");

        _page.FindComponent<InputFile>().UploadFiles(InputFileContent.CreateFromText(Text, "week.yaml"));
        _page.WaitForElement(".items");

        Assert.Equal("<b>Week</b> 1", _page.Find("h1").TextContent);
        Assert.Equal(["1 point", "3 points"], GetStatuses());
    }

    [Fact]
    public void A_visitor_without_an_assignment_can_open_a_sample()
    {
        _page = Open("/homework", ".is-empty");

        Click(HomeworkPageText.OpenSample);

        Assert.Equal(6, _page.WaitForElements(".items > li").Count);
        Assert.Equal("quorums-homework", Session.Assignment!.Id);
    }

    [Fact]
    public void A_damaged_link_is_reported()
    {
        _page = Open(AssignmentLink.Create("/", Text)![..^40], ".homework [role=alert]");

        Assert.Equal(HomeworkPageText.DamagedLink, _page.Find(".homework [role=alert]").TextContent.Trim());
    }

    [Fact]
    public void A_storage_failure_is_shown()
    {
        _browser.IsFull = true;

        Begin();

        _page.WaitForAssertion(
            () => Assert.Contains(HomeworkPageText.NotSaved, _page.Markup, StringComparison.Ordinal));
    }

    [Fact]
    public void Questions_reveal_only_whether_an_answer_is_readable()
    {
        Begin();
        var item = (AssignmentItem.OfQuestions)Session.Assignment!.Items[0];
        var question = new AssignmentVariant(Session.Assignment, "Ann").QuestionsOf(item)[0];
        var right = question.Answer;

        GoTo("/homework/item?id=merge-clocks", ".practice-question");
        _page.Interact(page => page.FindAll(".practice-question input")[0].Input(right));
        _page.Interact(page => page.FindAll(".practice-question input")[1].Input("?"));
        Assert.Empty(_page.FindAll(".practice-question button"));
        Assert.DoesNotContain($"{question.Seed}", _page.Markup, StringComparison.Ordinal);
        GoTo("/homework", ".items");

        Assert.Equal("1 of 2 answered 1 point", GetStatuses()[0]);
        Assert.Contains(TextTemplate.Format(HomeworkPageText.Unreadable, 2), _page.Markup, StringComparison.Ordinal);
        Assert.Equal([right, "?"], ((ItemAnswer.ToQuestions)Session.Work!.Find(item.Id)!).Typed);
    }

    [Fact]
    public async Task Typing_keeps_the_answer_that_another_tab_gave_to_another_question()
    {
        Begin();
        GoTo("/homework/item?id=merge-clocks", ".practice-question");
        await AnswerInAnotherTabAsync("merge-clocks", new ItemAnswer.ToQuestions(["A:1", ""]));

        _page.Interact(page => page.FindAll(".practice-question input")[1].Input("B:2"));

        _page.WaitForAssertion(
            () => Assert.Equal(["A:1", "B:2"], ((ItemAnswer.ToQuestions)Session.Work!.Find("merge-clocks")!).Typed));
    }

    [Fact]
    public async Task A_choice_keeps_the_steps_that_another_tab_answered_first()
    {
        Begin();
        GoTo("/homework/item?id=sample", ".lesson");
        Click(LessonText.Next);
        var first = ItemAnswer.ToLesson.Empty
            .With("copies", new LessonStepAnswer.Choice(1)).With("where", new LessonStepAnswer.Choice(0));
        await AnswerInAnotherTabAsync("sample", first);

        Choose(2);

        _page.WaitForAssertion(
            () => Assert.Equal(first.Steps, ((ItemAnswer.ToLesson)Session.Work!.Find("sample")!).Steps));
    }

    [Fact]
    public async Task A_prediction_whose_chosen_option_was_removed_can_be_answered_again()
    {
        Begin();
        var removed = ItemAnswer.ToLesson.Empty.With("copies", new LessonStepAnswer.Choice(3));
        await AnswerInAnotherTabAsync("sample", removed);
        GoTo("/homework/item?id=sample", ".lesson[data-step=begin]");
        Click(LessonText.Next);

        Choose(0);

        _page.WaitForAssertion(() => Assert.Equal(
            new LessonStepAnswer.Choice(0), ((ItemAnswer.ToLesson)Session.Work!.Find("sample")!).Steps["copies"]));
    }

    [Fact]
    public async Task The_overview_shows_the_answers_of_another_tab()
    {
        Begin();
        GoTo("/homework/item?id=merge-clocks", ".practice-question");
        await AnswerInAnotherTabAsync("merge-clocks", new ItemAnswer.ToQuestions(["A:1", ""]));

        GoTo("/homework", ".items");

        _page.WaitForAssertion(() => Assert.Equal("1 of 2 answered 1 point", GetStatuses()[0]));
    }

    [Fact]
    public async Task Saved_moves_that_a_challenge_refuses_are_kept_until_the_student_moves()
    {
        Begin(SampleAssignment.Header + "items: [{ id: a, challenge: five-siblings }]");
        var saved = new ItemAnswer.ToChallenge(ChallengeAnswer.Parse("[{ crash: { node: A } }]", out _)!);
        await AnswerInAnotherTabAsync("a", saved);

        GoTo("/homework/item?id=a", "#request-value");
        await _page.InvokeAsync(() => Assert.Equal(saved, Session.Work!.Find("a")));
        Click(RequestText.Get);

        _page.WaitForAssertion(() => Assert.NotEqual(saved, Session.Work!.Find("a")));
    }

    [Slow]
    [Fact]
    public async Task Starting_again_keeps_the_solution_and_the_new_attempt()
    {
        Begin(SampleAssignment.Header + "items: [{ id: a, challenge: five-siblings }]");
        var variant = new AssignmentVariant(Session.Assignment!, Session.Work!.Submission.Student);
        var solution = new ItemAnswer.ToChallenge(variant.ChallengeOf((AssignmentItem.OfChallenge)Session.Assignment!.Items[0]).Solution!);
        await AnswerInAnotherTabAsync("a", solution);
        GoTo("/homework/item?id=a", ".headline.is-good");

        Click(ChallengeText.StartAgain);
        _page.WaitForElement(".kept-answer");
        Click(RequestText.Get);
        _page.WaitForAssertion(() => Assert.Single(((ItemAnswer.ToChallenge)Session.Work.Attempts.Find("a")!).Answer.Moves));

        var reloaded = new StudentWork(new(_browser.Connect()), Session.Assignment.Id, Session.Work.Submission.Student, () => { });
        await Session.Work.Attempts.Saving;
        await reloaded.LoadAsync();
        await reloaded.Attempts.LoadAsync();
        Assert.Equal(solution, reloaded.Find("a"));
        Assert.Equal(Session.Work.Attempts.Find("a"), reloaded.Attempts.Find("a"));
    }

    [Slow]
    [Fact]
    public void An_unfinished_attempt_at_a_lesson_task_is_restored()
    {
        Begin();
        GoTo("/homework/item?id=sample", ".lesson");
        Click(LessonText.Next);
        Choose(0);
        SkipAndContinue();
        var start = _page.Find(".lesson").GetAttribute("data-position");
        Click(RequestText.Get);
        _page.WaitForAssertion(() => Assert.NotEqual(start, _page.Find(".lesson").GetAttribute("data-position")));
        var reached = _page.Find(".lesson").GetAttribute("data-position");

        GoTo("/homework", ".items");
        GoTo("/homework/item?id=sample", "#request-value");

        Assert.Equal(reached, _page.Find(".lesson").GetAttribute("data-position"));
    }

    [Slow]
    [Fact]
    public async Task A_lesson_records_first_answers_and_moves_apart_from_ordinary_progress()
    {
        Begin();
        GoTo("/homework/item?id=sample", ".lesson");
        Click(LessonText.Next);
        Choose(0);
        SkipAndContinue();
        _page.Interact(page => page.Find("#request-value").Input("milk"));
        Click(RequestText.Put);
        _page.WaitForAssertion(
            () => Assert.Equal(2, ((ItemAnswer.ToLesson)Session.Work!.Find("sample")!).Steps.Count));

        // Leaving and returning continues at the question.
        GoTo("/homework", ".items");
        GoTo("/homework/item?id=sample", ".lesson[data-step=where]");
        var options = _page.FindComponent<PredictionForm>().Instance.Prediction.Options;
        Choose(options.IndexOf(options.First(option => !option.IsRight)));
        Choose(options.IndexOf(options.Single(option => option.IsRight)));
        GoTo("/homework", ".items");

        _page.WaitForAssertion(() => Assert.Equal("Partly solved 2 of 3 points", GetStatuses()[1]));
        _page.WaitForRenders();
        Assert.Contains("Step 'Where'", _page.Find(".items").TextContent, StringComparison.Ordinal);
        Assert.DoesNotContain(
            _browser.Entries.Keys, key => key.StartsWith("dynamokv-lesson-", StringComparison.Ordinal));

        // A page closes its run after its last render, so a bUnit wait would not check again.
        await Eventually.AssertAsync(() => Task.FromResult(Harness.Runs.All.Count == 1), "only the main run is open");
    }

    [Fact]
    public void A_lesson_file_plays_without_being_saved()
    {
        _page = Open("/lessons", ".cards");

        _page.FindComponent<InputFile>().UploadFiles(InputFileContent.CreateFromText(SampleLesson.Text, "own.yaml"));
        _page.WaitForElement(".lesson[data-step=begin]");
        Click(LessonText.Next);

        _page.WaitForElement(".lesson[data-step=copies]");
        Assert.EndsWith("/lessons/file/play", Navigation.Uri, StringComparison.Ordinal);
    }

    [Fact]
    public void A_fault_in_a_task_is_displayed_before_time_advances()
    {
        _browser.Entries["dynamokv-played-lesson"] =
            SampleLesson.Text.Replace("allow: [get, put]", "allow: [get, put, partition]", StringComparison.Ordinal);
        _page = Open("/lessons/file/play", ".lesson");
        Click(LessonText.Next);
        Choose(0);
        SkipAndContinue();

        _page.Interact(page => page.Find(".tool-row input[type=checkbox]").Change(true));
        Click(FaultText.PartitionButton);

        _page.WaitForElement(".active-fault");
    }

    [Fact]
    public void The_editor_plays_its_draft()
    {
        _browser.Entries[LessonDraftKeys.Prefix] = SampleLesson.Text;
        _page = Open("/lessons/edit", ".lesson-pane");
        _page.WaitForAssertion(() =>
            Assert.Contains("The cluster is empty.", _page.Find(".lesson-pane").TextContent, StringComparison.Ordinal));

        Click(LessonEditorText.Play);

        _page.WaitForElement(".lesson[data-step=begin] a[href='lessons/edit']");
    }

    private async Task AnswerInAnotherTabAsync(string itemId, ItemAnswer answer)
    {
        await using var connection = _browser.Connect();
        var work = new StudentWork(new HomeworkStorage(connection), Session.Assignment!.Id, "Ann", () => { });
        work.Record(itemId, answer);
        await work.Saving;
    }

    private void Begin(string? assignment = null)
    {
        _page = Open(AssignmentLink.Create("/", assignment ?? Text)!, ".student");
        _page.Interact(page => page.Find(".student input").Input("Ann"));
        _page.Interact(page => page.Find(".student").Submit());
        _page.WaitForElement(".hand-in");
    }

    private void GoTo(string address, string expectedSelector)
    {
        _page.Interact(_ => Navigation.NavigateTo(address));
        _page.WaitForElement(expectedSelector);
    }

    private string[] GetStatuses() =>
    [
        .. _page.FindAll(".item-status")
            .Select(status => string.Join(' ', status.Children.Select(part => part.TextContent))),
    ];

    private void Choose(int option) =>
        _page.Interact(page => page.Find("#" + PredictionForm.GetOptionId(option)).Click());

    private void SkipAndContinue()
    {
        Click(LessonText.Skip);
        Click(LessonText.Next);
    }

    private void Click(string name) =>
        _page.Interact(page => page.FindAll("main button").Single(button => button.TextContent.Trim() == name).Click());
}
