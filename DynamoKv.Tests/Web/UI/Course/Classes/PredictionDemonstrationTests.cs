// Tests that the picture that a class sees agrees with each stage of a lesson's prediction.
using Bunit;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Tests.Storage;
using DynamoKv.Tests.UI.Player.Runs;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Classes;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Views;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Classes;

public sealed class PredictionDemonstrationTests : ClassroomPageTestBase
{
    private const int MaxTicks = 300;

    private readonly TemporaryFolder _folder = new();
    private readonly DeferredNavigationManager _navigation = new("http://localhost/") { IsDeferring = false };
    private Lesson _lesson = null!;
    private Classroom _classroom = null!;

    private ClassSubject Subject =>
        BunitContext.Services.GetRequiredService<ClassSubjectCatalog>().Find(ClassLesson.SubjectId)!;

    private TeacherCursor Cursor => _classroom.State.Cursor!;

    private Selection Selection => SelectionSerializer.Parse(Cursor.Selection, Cursor.SelectedKey);

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        var lessons = LessonLibrary.Create(_folder.Path);
        _lesson = lessons.Save(ClassLesson.Text, null).Lesson!;
        BunitContext.Services.AddSingleton(lessons);
        BunitContext.Services.AddSingleton<NavigationManager>(_navigation);
        (_classroom, _) = StartClassWithTeacherRun();
        _classroom.Apply(now => now.OpenPrediction(Subject.Predictions[0]));
        SetUpBrowserIdentity(_classroom.TeacherKey, null, _classroom);
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public void Only_steps_with_a_task_are_tracked() =>
        Assert.Equal(["class-test/overwrite", "class-test/read"], Subject.Steps.Select(step => step.Id));

    [Slow]
    [Fact]
    public void A_question_waits_at_the_end_of_the_earlier_steps_and_hides_its_answer()
    {
        var page = OpenLab();

        AdvanceUntilPausedAt(page, step: 1);

        Assert.True(Selection is { IsKeyHiddenForPrediction: true, Key.Text: "cart" });
        Assert.Equal("ring", Cursor.Views);
        Assert.DoesNotContain(ClassroomText.Demonstrate, page.Find(".bet-desk").TextContent, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public void A_demonstration_plays_and_then_stays_at_the_lessons_outcome()
    {
        var page = OpenLabWithClosedVoting();

        Click(page, ClassroomText.Demonstrate);

        AdvanceUntil(page, () => Cursor.IsPlaying);
        AdvanceUntilPausedAt(page, step: 2);
        var outcome = Cursor;
        AdvanceTicks(30);
        page.Render();
        Assert.Equal(outcome, Cursor);
        Assert.True(_classroom.State.CurrentPrediction!.IsDemonstrated);
    }

    [Slow]
    [Theory]
    [InlineData(1, false)]
    [InlineData(2, false)]
    [InlineData(0, true)]
    [InlineData(1, true)]
    public void Scenes_that_are_selected_before_a_slow_browser_opens_the_run_end_at_the_outcome(
        int demonstrations, bool reveals)
    {
        var page = OpenLabWithClosedVoting();
        _navigation.IsDeferring = true;
        _classroom.Apply(now => now.OpenPrediction(Subject.Predictions[0]));
        AdvanceUntil(page, () => _navigation.RequestedUrls.Count > 0);

        Click(page, ClassroomText.CloseVoting);
        for (var count = 0; count < demonstrations; count++)
        {
            Click(page, ClassroomText.Demonstrate);
        }

        if (reveals)
        {
            Click(page, ClassroomText.RevealAnswer);
        }

        // Playback advances between the navigations, which can request further ones.
        for (var index = 0; index < _navigation.RequestedUrls.Count; index++)
        {
            AdvanceTicks(3);
            page.Interact(_ => _navigation.CompleteNavigation(_navigation.RequestedUrls[index]));
        }

        AdvanceUntilPausedAt(page, step: 2);
        Assert.Equal("versions", Cursor.Views);
        Assert.True(Selection is { IsKeyHiddenForPrediction: false, Key.Text: "cart" });
        Assert.True(_classroom.State.CurrentPrediction!.IsDemonstrated);
    }

    [Slow]
    [Fact]
    public void A_demonstration_that_starts_before_its_question_was_shown_plays_to_the_outcome()
    {
        var page = OpenLabWithClosedVoting();
        AdvanceUntilOffered(page, ClassroomText.Demonstrate);

        // The page receives no tick between these changes.
        _classroom.Apply(now => now.OpenPrediction(Subject.Predictions[0]));
        _classroom.Apply(now => now.ClosePrediction());
        ClickAtOnce(page, ClassroomText.Demonstrate);

        AdvanceUntilPausedAt(page, step: 2);
        Assert.True(_classroom.State.CurrentPrediction!.IsDemonstrated);
    }

    [Slow]
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Revealing_the_answer_moves_the_picture_to_the_outcome(bool isDemonstrating)
    {
        var page = OpenLabWithClosedVoting();
        if (isDemonstrating)
        {
            Click(page, ClassroomText.Demonstrate);
        }

        Click(page, ClassroomText.RevealAnswer);

        AdvanceUntilPausedAt(page, step: 2);
        Assert.Equal("versions", Cursor.Views);
        Assert.True(Selection is { IsKeyHiddenForPrediction: false, Key.Text: "cart" });
        Assert.Empty(page.FindAll(".desk-problem"));
    }

    [Slow]
    [Fact]
    public void A_revealed_prediction_can_be_demonstrated_again_in_the_same_run()
    {
        var page = OpenLabWithClosedVoting();
        Click(page, ClassroomText.RevealAnswer);
        AdvanceUntilPausedAt(page, step: 2);
        var outcome = Cursor;

        Click(page, ClassroomText.Demonstrate);

        AdvanceUntil(page, () => Cursor.IsPlaying && Cursor.EventNumber < outcome.EventNumber);
        AdvanceUntilPausedAt(page, step: 2);
        Assert.Equal(outcome.RunName, Cursor.RunName);
    }

    [Slow]
    [Fact]
    public void The_projector_hides_the_picture_of_a_revealed_answer_until_it_shows_the_outcome()
    {
        _classroom.Apply(now => now.ClosePrediction());
        _classroom.Apply(now => now.RevealPrediction());
        var projector = BunitContext.Render<ProjectorPage>(with => with.Add(it => it.Code, _classroom.Code.Text));
        Assert.NotEmpty(projector.FindAll(".bet-row"));
        Assert.Empty(projector.FindAll(".follow-views"));

        var page = OpenLab();

        AdvanceUntilPausedAt(page, step: 2);
        AdvanceUntil(page, () => projector.FindAll(".follow-views").Count == 1);
    }

    [Fact]
    public void Followers_see_the_steps_stage_and_the_names_of_its_clients()
    {
        AdvanceUntilPausedAt(OpenLab(), step: 1);
        var frame = BunitContext.Services.GetRequiredService<ClassScreenCache>()
            .GetOrCreate(_classroom).GetCurrentFrame(_classroom);

        var views = BunitContext.Render<FollowerViews>(with => with.Add(it => it.Frame, frame));

        var stage = views.FindComponent<ViewPane>().Instance.Context.Stage!;
        Assert.Equal((false, true), (stage.ShowsTokens, stage.ShowsBackground));
        Assert.Equal(["ann", "bob", "bob"], stage.ClientNames.Values.Order(StringComparer.Ordinal));
    }

    [Slow]
    [Fact]
    public void The_next_question_closes_the_previous_questions_run()
    {
        var page = OpenLabWithClosedVoting();
        var previous = Cursor.RunName;

        _classroom.Apply(now => now.OpenPrediction(Subject.Predictions[0]));

        AdvanceUntil(page, () => Cursor.RunName != previous && Harness.Runs.Find(previous) is null);
    }

    [Slow]
    [Fact]
    public void A_demonstration_does_not_control_the_run_that_replaces_it()
    {
        var page = OpenLabWithClosedVoting();
        var outcomeEvent = _classroom.State.PredictionRun!.OutcomeEvent;
        Click(page, ClassroomText.Demonstrate);

        var next = _classroom.Runs.StartTeacherRun(() => Harness.Runs.Create(null));
        page.Interact(_ => _navigation.NavigateTo($"/lab/{next.Name}?class={_classroom.Code}"));

        AdvanceUntil(page, () => Cursor.RunName == next.Name && Cursor.IsPlaying && Cursor.EventNumber > outcomeEvent);
        Assert.False(_classroom.State.CurrentPrediction!.IsDemonstrated);
    }

    [Slow]
    [Fact]
    public void The_class_page_links_to_the_run_where_a_prediction_is_demonstrated()
    {
        _classroom.Apply(now => now.ClosePrediction());

        var link = Open("/class/teach").WaitForElement(".bet-desk a");

        Assert.Equal(ClassroomText.DemonstrateInLab, link.TextContent);
        Assert.Matches($"^lab/{Cursor.RunName}[?].*class={_classroom.Code.Text}", link.GetAttribute("href"));
    }

    [Slow]
    [Fact]
    public void The_teacher_controls_the_class_even_without_the_class_url_parameter()
    {
        var page = Open($"/lab/{Cursor.RunName}");

        page.WaitForAssertion(() => Assert.Contains(
            _classroom.Code.DisplayText, page.Find(".class-strip summary").TextContent, StringComparison.Ordinal));
    }

    private IRenderedComponent<Routes> OpenLab() => Open($"/lab/{Cursor.RunName}?class={_classroom.Code}");

    private IRenderedComponent<Routes> OpenLabWithClosedVoting()
    {
        var page = OpenLab();
        AdvanceUntilPausedAt(page, step: 1);
        Click(page, ClassroomText.CloseVoting);
        return page;
    }

    /// <summary>Waits until the class is paused at the start of a lesson step, and checks the run's history.</summary>
    private void AdvanceUntilPausedAt(IRenderedComponent<Routes> page, int step)
    {
        using var reference = LessonPlayer.At(_lesson, step);
        AdvanceUntil(page, () => Cursor.RunName == _classroom.State.PredictionRun?.RunName
            && !Cursor.IsPlaying && Cursor.EventNumber == reference.Head);
        Assert.Equal(
            reference.Run.Log.Select(LogLine.Format),
            Harness.Runs.Find(Cursor.RunName)!.ReadLog(1, (int)Cursor.EventNumber).Select(LogLine.Format));
    }

    private void AdvanceUntil(IRenderedComponent<Routes> page, Func<bool> condition)
    {
        var deadline = DateTime.UtcNow + BunitContext.DefaultWaitTimeout;
        var isMet = false;
        for (var tick = 0; !isMet; tick++)
        {
            // Playback needs ticks, however slow the machine is, and opening a run needs wall-clock time.
            Assert.True(tick < MaxTicks || DateTime.UtcNow < deadline, $"The class is still at {Cursor}.");
            Harness.Time.Advance(TimeSpan.FromMilliseconds(100));
            page.Interact(_ => isMet = condition());
        }
    }

    private void Click(IRenderedComponent<Routes> page, string text)
    {
        AdvanceUntilOffered(page, text);
        ClickAtOnce(page, text);
    }

    private void AdvanceUntilOffered(IRenderedComponent<Routes> page, string text) =>
        AdvanceUntil(page, () => page.FindAll(".bet-desk button").Any(button => button.TextContent == text));

    private static void ClickAtOnce(IRenderedComponent<Routes> page, string text) =>
        page.Interact(it => it.FindAll(".bet-desk button").Single(button => button.TextContent == text).Click());
}
