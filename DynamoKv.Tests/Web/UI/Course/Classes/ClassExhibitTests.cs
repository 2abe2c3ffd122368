// Tests what a class sees when a lesson opens, and when the teacher presents a figure or an experiment.
using Bunit;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Tests.Lessons;
using DynamoKv.Tests.UI.Classrooms.Model;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Classes;
using DynamoKv.Web.UI.Course.Lessons.Figures;
using DynamoKv.Web.UI.Experiments.Page;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Player.Demos;
using DynamoKv.Web.UI.Views;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Classes;

public sealed class ClassExhibitTests : ClassroomPageTestBase
{
    private const string LessonId = "always-writeable";

    private Classroom _classroom = null!;

    public static TheoryData<string> LessonIds => [.. LessonFiles.Names];

    private ClassSubject Subject =>
        BunitContext.Services.GetRequiredService<ClassSubjectCatalog>().Find($"lesson:{LessonId}")!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        BunitContext.Services.AddSingleton(ScenarioLibrary.Create(null));
        (_classroom, _) = StartClassWithTeacherRun();
        SetUpBrowserIdentity(_classroom.TeacherKey, "id-1", _classroom);
    }

    [Slow]
    [Theory]
    [MemberData(nameof(LessonIds))]
    public void A_class_opens_on_the_picture_of_the_lessons_first_step(string id)
    {
        var lesson = LessonFiles.Load(id);
        using var reference = LessonPlayer.At(lesson, 1);

        PresentLesson(id);

        var frame = BunitContext.Services.GetRequiredService<ClassScreenCache>()
            .GetOrCreate(_classroom).GetCurrentFrame(_classroom)!;
        Assert.Equal((reference.Head, false), (frame.State.Cursor, frame.State.IsPlaying));
        Assert.Equal(
            reference.Run.Log.Select(LogLine.Format),
            frame.Session.ReadLog(1, (int)frame.State.Cursor).Select(LogLine.Format));
        Assert.Equal(lesson.FocusAt(0).ShowsTokens ?? true, frame.Stage.ShowsTokens);
        Assert.Equal(reference.ClientNames.Count, frame.Stage.ClientNames.Count);
        Assert.Equal(lesson.FocusAt(0).Key?.Text ?? frame.Cursor.SelectedKey, frame.Cursor.SelectedKey);
    }

    [Slow]
    [Fact]
    public void The_projector_and_the_students_see_the_figure_in_the_teachers_state()
    {
        var lab = PresentLesson(LessonId);
        var (projector, student) = (RenderProjector(), RenderStudent());
        Click(lab, TextTemplate.Format(ClassroomText.ExhibitFigure, Subject.Figures[^1].Title));
        AdvanceUntil(lab, () => lab.FindAll(".lab-stage .figure-result").Count == 1);
        var initial = lab.Find(".figure-result").TextContent;

        lab.Interact(page => page.Find(".idea-figure input[type=range]").Input("2"));

        var expected = IdeaFigure.Of(Subject.Figures[^1].Figure!.Value).Draw(2).Result;
        Assert.NotEqual(initial, expected);
        AdvanceUntil(projector, () => projector.FindAll(".figure-result").Any(it => it.TextContent == expected));
        AdvanceUntil(student, () => student.FindAll(".figure-result").Any(it => it.TextContent == expected));
        Assert.True(student.Find(".idea-figure input[type=range]").HasAttribute("disabled"));

        Click(lab, ClassroomText.ExhibitRun);
        AdvanceUntil(projector, () => projector.FindAll(".follow-views").Count == 1);
    }

    [Slow]
    [Fact]
    public void A_lessons_question_replaces_the_figure()
    {
        var lab = PresentLesson(LessonId);
        _classroom.Apply(now => now.SetExhibit(new ClassExhibit.OfFigure(Subject.Figures[0])));

        Click(lab, ClassroomText.AskNext);

        AdvanceUntil(lab, () => _classroom.State is { Exhibit: null, PredictionRun.PredictionNumber: 1 });
    }

    [Slow]
    [Fact]
    public void The_class_follows_the_teachers_experiment_until_the_teacher_leaves()
    {
        var page = Open("/experiments/new");
        var projector = RenderProjector();

        Click(page, ClassroomText.PresentToClass);
        AdvanceUntil(projector, () => projector.FindAll(".presented-headline").Count == 1);
        var seeds = ((ClassExhibit.OfExperiment)_classroom.State.Exhibit!).File.Repeat;
        page.Interact(it => it.Find(".experiment-setup footer > button").Click());
        AdvanceUntil(page, () => (_classroom.State.Exhibit as ClassExhibit.OfExperiment)?.File.Repeat > seeds);

        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/experiments");
        AdvanceUntil(projector, () => projector.FindAll(".follow-views").Count == 1);
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public void Only_the_teacher_can_present_an_experiment(bool isTeacher, int buttons)
    {
        SetUpBrowserIdentity(isTeacher ? _classroom.TeacherKey : "another key", "id-1", _classroom);
        var experiment = new ClassExhibit.OfExperiment("Title", LessonFiles.Load(LessonId).Scenario, null);

        var button = BunitContext.Render<PresentExperimentButton>(with => with.Add(it => it.Experiment, experiment));

        AdvanceUntil(button, () => BunitContext.Services.GetRequiredService<ClassMemberships>().IsLoaded);
        AdvanceTicks(1);
        AdvanceUntil(button, () => button.FindAll("button").Count == buttons);
    }

    [Theory]
    [InlineData("/experiments")]
    [SlowData("/help")]
    [SlowData("/lab/main")]
    public void Other_pages_link_the_teacher_back_to_the_presented_moment(string address)
    {
        SetUpBrowserIdentity(_classroom.TeacherKey, null, _classroom);
        var (page, cursor) = (Open(address), _classroom.State.Cursor!);

        AdvanceUntil(page, () => page.FindAll(".class-reminder a").Count == 1);

        var link = page.Find(".class-reminder a").GetAttribute("href");
        Assert.Matches($"^lab/{cursor.RunName}.*e={cursor.EventNumber}", link);
    }

    [Slow]
    [Fact]
    public void The_teacher_sees_a_question_with_the_stage_options_of_the_class()
    {
        var (lab, student) = (PresentLesson("n-r-w"), RenderStudent());

        Click(lab, ClassroomText.AskNext);

        AdvanceUntil(lab, () => _classroom.State is { PredictionRun: { PredictionNumber: 1 } run } now
            && now.Cursor!.RunName == run.RunName);
        var shown = lab.FindComponent<ViewPane>().Instance.Context;
        AdvanceUntil(student, () => student.FindComponents<ViewPane>().Any(
            pane => pane.Instance.Context.Session.Name == shown.Session.Name));
        Assert.Equal(student.FindComponent<ViewPane>().Instance.Context.Stage, shown.Stage);
    }

    [Slow]
    [Fact]
    public void The_teacher_has_the_tools_of_the_views_while_the_drawer_is_open()
    {
        var lab = PresentLesson("the-ring");

        lab.Interact(page => page.Find(".drawer-button").Click());
        AdvanceUntil(lab, () => lab.FindAll("#lab-drawer .view-details").Count > 0);
        lab.Interact(page => page.Find(".drawer-button").Click());

        lab.WaitForAssertion(() => Assert.True(lab.FindComponent<ViewPane>().Instance.Context.IsOnStage));
    }

    [Slow]
    [Fact]
    public void The_teacher_can_play_every_demo_for_the_class_and_then_return()
    {
        var lab = PresentLesson(LessonId);
        var lessonRun = _classroom.State.Cursor!.RunName;

        foreach (var (index, demo) in DemoCatalog.All.Index())
        {
            lab.Interact(page => page.Find("[aria-controls=lab-demos]").Click());
            lab.Interact(page => page.FindAll("#lab-demos button")[index].Click());
            AdvanceUntil(lab, () => Harness.Runs.Find(_classroom.State.Cursor!.RunName)?.Title == demo.ScenarioId);
        }

        Assert.StartsWith($"lab/{lessonRun}?", lab.Find(".class-strip > a").GetAttribute("href"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_finished_question_gives_way_to_the_next_figure_or_run(bool isFigure)
    {
        _classroom.Apply(now => now.OpenPrediction(ClassStateHelpers.SamplePrediction));
        _classroom.Apply(now => now.ClosePrediction());
        _classroom.Apply(now => now.RevealPrediction());
        var student = RenderStudent();
        AdvanceUntil(student, () => student.FindAll(".student-bet.is-current").Count == 1);

        _classroom.Apply(now => isFigure
            ? now.SetExhibit(new ClassExhibit.OfFigure(Subject.Figures[0]))
            : now.SetCursor(new TeacherCursor("main", 1)));

        AdvanceUntil(student, () => student.FindAll(".student-bet:not(.is-current)").Count == 1);
        Assert.False(_classroom.State.OpenPrediction(ClassStateHelpers.SamplePrediction).State.HasMovedOn);
    }

    private IRenderedComponent<ProjectorPage> RenderProjector() =>
        BunitContext.Render<ProjectorPage>(with => with.Add(it => it.Code, _classroom.Code.Text));

    private IRenderedComponent<StudentPage> RenderStudent() =>
        BunitContext.Render<StudentPage>(with => with.Add(it => it.Code, _classroom.Code.Text));

    private IRenderedComponent<Routes> PresentLesson(string id)
    {
        var page = Open($"/class?about=lesson:{id}");
        Click(page, ClassroomText.Present);
        AdvanceUntil(page, () => page.FindAll(".class-strip summary span")
            .Any(status => status.TextContent == ClassroomText.Presenting));
        return page;
    }

    private void Click(IRenderedComponent<Routes> page, string text)
    {
        AdvanceUntil(page, () => page.FindAll("button").Any(button => button.TextContent == text));
        page.Interact(it => it.FindAll("button").Single(button => button.TextContent == text).Click());
    }

    private void AdvanceUntil<T>(IRenderedComponent<T> page, Func<bool> condition)
        where T : IComponent
    {
        var deadline = DateTime.UtcNow + BunitContext.DefaultWaitTimeout;
        for (var isMet = false; !isMet;)
        {
            Assert.True(DateTime.UtcNow < deadline, $"The class is still at {_classroom.State.Cursor}.");
            Harness.Time.Advance(TimeSpan.FromMilliseconds(100));
            page.Interact(_ => isMet = condition());
        }
    }
}
