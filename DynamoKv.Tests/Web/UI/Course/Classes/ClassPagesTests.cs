// Tests the classroom pages without a browser.
using Bunit;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Lab;
using DynamoKv.Web.UI.Shared.Caching;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Classes;

public sealed class ClassPagesTests : ClassroomPageTestBase
{
    [Fact]
    public void Starting_a_class_displays_its_code()
    {
        SetUpBrowserIdentity(null, null);
        var page = Open("/class/teach");
        page.WaitForElement(".doors");
        page.Interact(it => it.FindAll("button").First(button => button.TextContent.Contains(ClassroomText.Start, StringComparison.Ordinal)).Click());
        var code = page.WaitForElement(".room-code").TextContent;
        Assert.Equal(1, Classrooms.Count);
        Assert.NotNull(Classrooms.Find(ClassroomCode.Parse(code)!.Value));
    }

    [Slow]
    [Fact]
    public void The_teachers_browser_reopens_its_class()
    {
        var classroom = Classrooms.Start()!;
        SetUpBrowserIdentity(classroom.TeacherKey, null, classroom);
        var page = Open("/class/teach");
        Assert.Equal(classroom.Code.DisplayText, page.WaitForElement(".room-code").TextContent);
    }

    [Fact]
    public async Task A_slow_storage_read_does_not_overwrite_a_newly_started_class()
    {
        var module = BunitContext.JSInterop.SetupModule("./js/class.js");
        module.Mode = JSRuntimeMode.Loose;
        var pendingRead = module.Setup<string?>("read", "dynamokv-teaches");
        module.Setup<string?>("read", "dynamokv-takes-part").SetResult(null);
        var memberships = BunitContext.Services.GetRequiredService<ClassMemberships>();
        var classroom = Classrooms.Start()!;

        var reading = memberships.LoadAsync();
        await memberships.SaveTeacherAsync(classroom);
        pendingRead.SetResult(null);
        await reading;

        Assert.True(memberships.IsTeacherOf(classroom));
        await memberships.LoadAsync(); // Nothing changed during this read, so the browser's stored value wins.
        Assert.False(memberships.IsTeacherOf(classroom));
    }

    [Slow]
    [Fact]
    public void A_browser_with_the_wrong_teacher_key_does_not_reopen_the_class()
    {
        var classroom = Classrooms.Start()!;
        SetUpBrowserIdentity("0123456789abcdef", null, classroom);
        var page = Open("/class/teach");
        page.WaitForElement(".doors");
        Assert.Empty(page.FindAll(".room-code"));
    }

    [Fact]
    public void A_returning_member_keeps_the_same_nickname_and_answer()
    {
        var classroom = StartClassWithPrediction();
        classroom.Apply(now => now.RecordAnswer(MemberId, 2));
        SetUpBrowserIdentity(null, "id-1", classroom);
        var page = Open($"/class/{classroom.Code}");
        page.WaitForAssertion(() => Assert.Contains(TextTemplate.Format(ClassroomText.JoinedAs, StudentName), page.Markup, StringComparison.Ordinal));
        Assert.Contains(TextTemplate.Format(ClassroomText.Answered, "(c)"), page.Find(".bet-state").TextContent, StringComparison.Ordinal);
        Assert.Equal("true", page.FindAll(".bet-choice")[2].GetAttribute("aria-pressed"));
    }

    [Fact]
    public void An_answer_is_recorded_for_the_member_who_gave_it()
    {
        var classroom = StartClassWithPrediction();
        SetUpBrowserIdentity(null, "id-1", classroom);
        var page = Open($"/class/{classroom.Code}");
        page.WaitForElements(".bet-choice");
        page.Interact(it => it.FindAll(".bet-choice")[1].Click());
        Assert.Equal(1, classroom.State.CurrentPrediction!.GetAnswer(MemberId));
        Assert.Single(classroom.State.CurrentPrediction.Answers);
    }

    [Fact]
    public void A_lesson_prediction_shows_its_introduction_and_renders_inline_code()
    {
        var predictions = BunitContext.Services.GetRequiredService<ClassSubjectCatalog>().Find("lesson:last-write-wins")!.Predictions;
        Assert.NotEmpty(predictions[0].Introduction);
        var prediction = new PredictionDefinition("What is stored?", ["Nothing", "Only `tea, beer`"], 1)
        {
            Introduction = "Ann reads `cart:party`.",
            StepId = predictions[0].StepId,
        };
        var classroom = StartClassWithPrediction();
        classroom.Apply(now => now.ClosePrediction());
        classroom.Apply(now => now.OpenPrediction(prediction));
        SetUpBrowserIdentity(null, "id-1", classroom);
        var page = Open($"/class/{classroom.Code}");
        page.WaitForAssertion(() => Assert.Equal("Ann reads cart:party.", page.Find(".bet-story").TextContent.Trim()));
        Assert.Equal("tea, beer", page.FindAll(".bet-choice")[1].QuerySelector("code")?.TextContent);
    }

    [Fact]
    public void A_student_who_follows_the_teacher_sees_the_same_event()
    {
        var classroom = StartClassWithPrediction();
        SetUpBrowserIdentity(null, "id-1", classroom);
        var page = Open($"/class/{classroom.Code}");
        page.WaitForElement(".student-place");
        classroom.UpdateCursor(this, classroom.State.Cursor! with { EventNumber = 17, Views = "ring,log" });
        Harness.Time.Advance(TimeSpan.FromMilliseconds(200));
        page.WaitForAssertion(() => Assert.Contains("event 17 of", page.Find(".student-place").TextContent, StringComparison.Ordinal));
        Assert.Equal(2, page.FindAll(".pane").Count);
    }

    [Fact]
    public void Followers_share_one_computed_view_state()
    {
        var classroom = StartClassWithPrediction();
        var screen = BunitContext.Services.GetRequiredService<ClassScreenCache>().GetOrCreate(classroom);
        var cache = BunitContext.Services.GetRequiredService<ResultCache>();
        FollowerRunWindow CreateWindow() => new(classroom, screen, cache, isStudent: false);
        FollowerRunWindow one = CreateWindow(), two = CreateWindow();
        Assert.Equal(FollowerChange.TeacherMoved, one.Advance(skipsPlayback: false));
        Assert.Equal(FollowerChange.TeacherMoved, two.Advance(skipsPlayback: false));
        Assert.Same(one.Frame, two.Frame);
        Assert.Equal(FollowerChange.None, one.Advance(skipsPlayback: false));

        classroom.UpdateCursor(this, classroom.State.Cursor! with { EventNumber = 31, IsPlaying = true });
        one.Advance(skipsPlayback: false);
        classroom.UpdateCursor(this, classroom.State.Cursor! with { EventNumber = 40 });
        one.Advance(skipsPlayback: false);
        two.Advance(skipsPlayback: false);
        Assert.Same(one.Frame, two.Frame);
        Assert.Equal(Enumerable.Range(32, 9).Select(number => (long)number), one.PassedEvents.Select(entry => entry.Number));
        Assert.Empty(two.PassedEvents); // The second follower skipped an update, so its cursor jumped.
        Assert.Equal(Harness.Main.SnapshotAt(40).EventNumber, one.State.Cursor);
    }

    [Fact]
    public void The_projector_view_never_shows_member_names_or_ids()
    {
        var classroom = StartClassWithPrediction();
        var page = Open($"/class/{classroom.Code}/projector");
        page.WaitForElement(".wall-bet");
        Assert.Empty(page.FindAll(".bet-chart"));
        classroom.Apply(now => now.RecordAnswer(MemberId, 1));
        classroom.Apply(now => now.ClosePrediction());
        classroom.Apply(now => now.RevealPrediction());
        Harness.Time.Advance(TimeSpan.FromMilliseconds(200));
        page.WaitForAssertion(() => Assert.Equal(3, page.FindAll(".bet-row").Count));
        Assert.Equal("1 of 1", page.FindAll(".bet-count")[1].TextContent);
        Assert.DoesNotContain(StudentName, page.Markup, StringComparison.Ordinal);
        Assert.DoesNotContain(MemberId, page.Markup, StringComparison.Ordinal);
        Assert.Empty(page.FindAll(".wall > * button, .wall a"));
    }

    [Fact]
    public void Members_see_a_notice_when_the_class_ends()
    {
        var classroom = StartClassWithPrediction();
        SetUpBrowserIdentity(null, "id-1", classroom);
        var page = Open($"/class/{classroom.Code}");
        page.WaitForElement(".student");
        Classrooms.End(classroom);
        Harness.Time.Advance(TimeSpan.FromMilliseconds(200));
        Assert.Contains(ClassroomText.EndedTitle, page.WaitForElement(".notice h1").TextContent, StringComparison.Ordinal);
        Assert.NotNull(page.Find(".notice form"));
    }

    [Theory]
    [InlineData("BBBBBB")]
    [InlineData("hello")]
    public void An_invalid_class_code_shows_an_error_and_a_form_to_try_again(string code)
    {
        var page = Open($"/class/{code}");
        Assert.Contains(ClassroomText.NotFoundTitle, page.WaitForElement(".notice h1").TextContent, StringComparison.Ordinal);
        Assert.NotNull(page.Find(".notice form"));
    }

    [Slow]
    [Fact]
    public async Task A_members_lesson_progress_appears_in_the_class_grid()
    {
        var classroom = StartClassWithPrediction();
        SetUpBrowserIdentity(null, "id-1", classroom);
        var subject = BunitContext.Services.GetRequiredService<ClassSubjectCatalog>().GetAll().First(each => each.LessonId is not null);
        var lesson = LessonLibrary.BuiltInOnly.Find(subject.LessonId!)!.Lesson!;
        classroom.Apply(now => now.StartSubject(subject.Id, subject.Title, subject.Steps));
        var prediction = lesson.Steps.First(step => step is LessonStep.Prediction);
        var marks = LessonProgress.Begin.Marks.SetItem(prediction.Id, new StepMark(Tries: 2, IsPassed: true));

        await BunitContext.Services.GetRequiredService<ClassProgressReporter>().ReportAsync(lesson, LessonProgress.Begin with { Marks = marks });

        var cell = ProgressGrid.FromState(classroom.State).Rows[0].Cells[0];
        Assert.Equal((ProgressCellState.Right, 3, null), (cell.State, cell.Attempts, cell.Details.FirstAt));
    }

    [Fact]
    public async Task Students_cannot_use_the_tools_in_the_teachers_run()
    {
        var (classroom, run) = StartClassWithTeacherRun();
        SetUpBrowserIdentity("0123456789abcdef", "id-1", classroom);
        var page = Open($"/lab/{run.Name}?class={classroom.Code}");
        page.WaitForElement(".lab");
        var fork = page.OpenMenu("lab-more").Single(button => button.TextContent == "Fork here (F)");
        var reason = fork.GetAttribute("title");
        Assert.True(fork.HasAttribute("disabled"));
        Assert.Matches("Only the teacher.*fork the run once", reason);
        Assert.Contains(page.FindAll("button[disabled]"), button => button.TextContent.Trim() == "Put" && button.GetAttribute("title") == reason);

        var before = run.LastEvent;
        var lab = page.FindComponent<LabPage>();
        await page.InvokeAsync(() => lab.Instance.Workspace.Faults.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory)));
        await page.InvokeAsync(() => lab.Instance.Workspace.Keyboard.OnKeyAsync("f"));
        await Assert.ThrowsAsync<RunReservedException>(() => page.InvokeAsync(() => lab.Instance.Workspace.Requests.SubmitAsync(null, SessionTestHarness.CreateGet("tea"))));
        Assert.Equal((before, 2), (run.LastEvent, Harness.Runs.All.Count));

        classroom.Apply(now => now.SetExplorationAllowed(true));
        page.Render();
        await page.InteractAsync(it => it.FindAll("button").Single(button => button.TextContent == "Fork here (F)").Click());
        Assert.Equal(3, Harness.Runs.All.Count);
    }

    [Fact]
    public async Task A_student_run_shows_its_owner_and_class()
    {
        var (classroom, _) = StartClassWithTeacherRun();
        classroom.Apply(now => now.SetExplorationAllowed(true));
        var (run, _) = await classroom.Runs.ForkForStudentAsync(classroom.State, MemberId);
        SetUpBrowserIdentity(null, "id-1", classroom);
        var page = Open($"/lab/{run!.Name}?class={classroom.Code}");
        page.WaitForAssertion(() => Assert.StartsWith(
            TextTemplate.Format(ClassroomText.ExploresHere, classroom.Code.DisplayText, StudentName, run.Name), page.Find(".explorer p").TextContent, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_teachers_browser_can_control_the_teachers_run()
    {
        var (classroom, run) = StartClassWithTeacherRun();
        SetUpBrowserIdentity(classroom.TeacherKey, null, classroom);
        var page = Open($"/lab/{run.Name}?class={classroom.Code}");
        page.WaitForElement(".lab");
        var before = run.LastEvent;
        await page.InvokeAsync(() => page.FindComponent<LabPage>().Instance.Workspace.Faults.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory)));
        Harness.Time.Advance(TimeSpan.FromMilliseconds(200));
        Assert.True(run.LastEvent > before);
        Assert.False(
            page.OpenMenu("lab-more").Single(button => button.TextContent == "Fork here (F)").HasAttribute("disabled"));
    }
}
