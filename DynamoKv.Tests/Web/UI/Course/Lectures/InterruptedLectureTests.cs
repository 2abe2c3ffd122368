using Bunit;
using DynamoKv.Tests.UI.Course.Classes;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Classes;
using DynamoKv.Web.UI.Course.Links;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Player.Captions;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Lectures;

/// <summary>Tests what a class sees after its teacher has left the lecture's page.</summary>
public sealed class InterruptedLectureTests : ClassroomPageTestBase
{
    private const string Vote = "n-r-w:still-misses";
    private const string Figure = $"{BundledLecture.Id}:replicas";

    private Classroom _classroom = null!;

    [Theory]
    [InlineData("class/teach")]
    [SlowData("help")]
    [SlowData(null)] // The teacher closes the tab.
    public async Task The_class_keeps_the_slide_and_sees_no_log(string? destination)
    {
        var page = Present(Vote);
        var text = page.Find(".slide-text").TextContent;

        if (destination is not null)
        {
            page.Interact(_ => BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(destination));
        }

        await BunitContext.DisposeComponentsAsync();

        var projector = RenderProjector();
        Assert.Equal(text, projector.Find(".slide-text").TextContent);
        Assert.NotEmpty(projector.FindAll(".slide-picture svg"));
        SetUpBrowserIdentity(null, "id-1", _classroom);
        var phone = Open($"/class/{_classroom.Code}");
        phone.WaitForElement(".bet-choice");
        Assert.False(phone.HasComponent<CaptionList>());
    }

    [Slow]
    [Fact]
    public async Task Only_a_page_that_the_teacher_selects_replaces_the_slide()
    {
        await PresentAndLeaveAsync(Vote);

        Assert.False(_classroom.TryTakeControl(this));
        Assert.NotNull(_classroom.State.Slide);

        _classroom.TakeControl(this);
        Assert.Empty(RenderProjector().FindAll(".slide"));
    }

    [Fact]
    public async Task A_figure_returns_after_an_experiment()
    {
        await PresentAndLeaveAsync(Figure);
        var figure = Assert.IsType<ClassExhibit.OfFigure>(_classroom.State.Exhibit);
        var experiment = new ClassExhibit.OfExperiment("Latency", _classroom.State.Slide!.Source.Lesson.Scenario, null);

        var state = _classroom.State.SetExhibit(experiment).State.SetExhibit(null).State;

        Assert.Equal(figure, state.Exhibit);
    }

    [Slow]
    [Fact]
    public async Task The_slide_follows_a_vote_that_is_closed_and_revealed_on_Teach()
    {
        await PresentAndLeaveAsync(Vote);
        var teach = Open("/class/teach");
        teach.WaitForElement(".desk-acts button");

        teach.Interact(it => it.Find(".desk-acts button").Click());
        Harness.Time.Advance(TimeSpan.FromMilliseconds(100));
        teach.WaitForElement(".now-showing a[href$='&phase=closed']");
        Assert.Empty(RenderProjector().FindAll(".is-right"));

        teach.Interact(it => it.Find(".desk-acts button").Click());
        var projector = RenderProjector();
        Assert.Single(projector.FindAll(".slide-question .is-right"));
        Assert.Equal(ClassroomText.AwaitingOutcome, projector.Find(".slide-picture").TextContent.Trim());
    }

    [Slow]
    [Fact]
    public async Task The_projector_shows_a_question_that_is_not_on_the_slide_without_a_log()
    {
        await PresentAndLeaveAsync("n-r-w:miss");
        var teach = Open("/class/teach");
        teach.WaitForElement(".desk-acts button");

        teach.Interact(it => it.Find(".desk-acts button").Click());

        var projector = RenderProjector();
        Assert.Single(projector.FindAll("#wall-question"));
        Assert.Empty(projector.FindAll(".wall-caption"));
    }

    [Theory]
    [InlineData(Vote)]
    [SlowData(Figure)]
    [SlowData($"{BundledLecture.Id}:refuse")]
    [SlowData("versions-that-disagree:which-stays")]
    public async Task A_stored_class_has_the_same_slide(string outline)
    {
        await PresentAndLeaveAsync(outline);
        var before = _classroom.State;

        var after = Restore(BunitContext.Services.GetRequiredService<LessonLibrary>());

        Assert.Equal(before.Exhibit, after.Exhibit);
        Assert.Equal(before.Slide!.FindVote(before)?.Number, after.Slide!.FindVote(after)?.Number);
        Assert.Equal(before.Slide.GeneratedQuestion?.ToldBy.ToArray(), after.Slide.GeneratedQuestion?.ToldBy.ToArray());
        Assert.Equal(ClassRecords.Serialize(before.Slide.Stage), ClassRecords.Serialize(after.Slide.Stage));
        var shown = RenderProjector().Find(".slide-text").TextContent;
        _classroom.Apply(_ => new(after, ClassroomError.None));
        Assert.Equal(shown, RenderProjector().Find(".slide-text").TextContent);
    }

    [Fact]
    public async Task A_stored_class_whose_lesson_is_gone_does_not_fall_back_to_the_log()
    {
        await PresentAndLeaveAsync(Vote);

        var restored = Restore(library: null);

        Assert.Null(restored.Cursor);
        Assert.Equal(PredictionState.Open, restored.CurrentPrediction?.State);
    }

    private ClassState Restore(LessonLibrary? library)
    {
        var empty = new ClassState(_classroom.Code, _classroom.State.Limits);
        var records = ClassRecords.GetChanges(empty, _classroom.State).ToDictionary(one => one.Key, one => one.Value!);
        return ClassRecords.Read(empty, records, id => library?.Presentable.First(lesson => lesson.Id == id));
    }

    /// <summary>Presents one slide to a new class, and opens the slide's vote if it has one.</summary>
    private IRenderedComponent<Routes> Present(string outline)
    {
        _classroom = Classrooms.Start()!;
        _classroom.Apply(state => state.Join(MemberId, StudentName));
        SetUpBrowserIdentity(_classroom.TeacherKey, null, _classroom);
        var page = Open(new LectureUrl(outline, Phase: SlidePhase.Asked).Format());
        page.WaitForElement(".lecture");
        return page;
    }

    private async Task PresentAndLeaveAsync(string outline)
    {
        Present(outline);
        await BunitContext.DisposeComponentsAsync();
    }

    private IRenderedComponent<ProjectorPage> RenderProjector() =>
        BunitContext.Render<ProjectorPage>(with => with.Add(it => it.Code, _classroom.Code.Text));
}
