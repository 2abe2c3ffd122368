using Bunit;
using DynamoKv.Tests.UI.Classrooms.Model;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Classes;
using DynamoKv.Web.UI.Views;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Course.Classes;

/// <summary>Tests that slides and votes come before playback, and that a slow browser delays only itself.</summary>
public sealed class FollowerPriorityTests : ClassroomPageTestBase
{
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    private readonly List<IRenderedComponent<StudentPage>> _pages = [];
    private Classroom _classroom = null!;
    private long _position = 10;

    private ClassScreen Screen => BunitContext.Services.GetRequiredService<ClassScreenCache>().GetOrCreate(_classroom);

    public override async ValueTask InitializeAsync()
    {
        BunitContext.Services.AddSingleton(new ClassLimits { MaxMembers = 300 });
        await base.InitializeAsync();
        (_classroom, _) = StartClassWithTeacherRun();
        SetUpBrowserIdentity(null, "id-1", _classroom);
        Play();
    }

    [Fact]
    public void A_phone_that_has_not_received_an_animation_skips_playback_and_delays_no_other_phone()
    {
        var (slow, fast) = (OpenSlowPhone(), OpenPhone());
        var stalledAt = GetPosition(slow);

        for (var frame = 0; frame < 5; frame++)
        {
            Play();
            Tick();
            Assert.Equal((stalledAt, _position), (GetPosition(slow), GetPosition(fast)));
        }
    }

    [Fact]
    public void A_slide_and_a_vote_do_not_wait_for_an_animation()
    {
        var slow = OpenSlowPhone();

        var slide = ShowSlide(1);
        Tick();
        Assert.Equal(slide.Step.Title, slow.Find("#slide-title").TextContent);

        _classroom.Apply(state => state.OpenPrediction(ClassStateHelpers.SamplePrediction));
        Tick();
        slow.Interact(page => page.FindAll(".bet-choice")[1].Click());
        Assert.Equal(1, _classroom.State.CurrentPrediction!.GetAnswer(MemberId));
    }

    [Fact]
    public void A_large_class_shares_fewer_frames_while_the_projector_gets_all()
    {
        FillClass();
        var (student, projector) = (new List<long>(), new List<long>());

        for (var poll = 0; poll < 20; poll++)
        {
            Play();
            Harness.Time.Advance(Poll);
            student.Add(Screen.GetPresentation(_classroom, isForStudents: true).Frame!.State.Cursor);
            projector.Add(Screen.GetPresentation(_classroom, isForStudents: false).Frame!.State.Cursor);
        }

        Assert.Equal((4, 20), (student.Distinct().Count(), projector.Distinct().Count()));
    }

    [Fact]
    public void A_slide_and_a_pause_do_not_wait_for_the_next_frame_of_a_large_class()
    {
        FillClass();
        var phone = OpenPhone();
        Play();
        Tick();
        Assert.NotEqual(_position, GetPosition(phone));

        var slide = ShowSlide(1);
        Tick();
        Assert.Equal((slide.Step.Title, _position), (phone.Find("#slide-title").TextContent, GetPosition(phone)));

        Play();
        _classroom.UpdateCursor(this, _classroom.State.Cursor! with { IsPlaying = false });
        Tick();
        Assert.Equal(_position, GetPosition(phone));
    }

    [Fact]
    public void Only_a_students_own_vote_renders_the_students_page()
    {
        _classroom.Apply(state => state.OpenPrediction(ClassStateHelpers.SamplePrediction));
        var phone = OpenPhone();
        var renders = phone.RenderCount;

        _classroom.Apply(state => state.Join("other", "Other"));
        _classroom.Apply(state => state.RecordAnswer("other", 0));
        Tick();
        Assert.Equal(renders, phone.RenderCount);

        _classroom.Apply(state => state.RecordAnswer(MemberId, 2)); // For example, in another tab.
        Tick();
        Assert.Equal("true", phone.FindAll(".bet-choice")[2].GetAttribute("aria-pressed"));
    }

    private static long GetPosition(IRenderedComponent<StudentPage> page) =>
        page.FindComponent<ViewPane>().Instance.Context.Cursor;

    private void FillClass()
    {
        for (var number = _classroom.State.Members.Count; number < _classroom.State.Limits.MaxMembers; number++)
        {
            _classroom.Apply(state => state.Join($"id{number}", $"Student {number}"));
        }
    }

    private void Play() =>
        _classroom.UpdateCursor(this, _classroom.State.Cursor! with { EventNumber = ++_position, IsPlaying = true });

    private Slide ShowSlide(int step)
    {
        var lesson = BunitContext.Services.GetRequiredService<LessonLibrary>().Find("n-r-w")!.Lesson!;
        var stage = StageOptions.Default.ToSlideStage();
        var slide = new Slide(new LectureStep(lesson, step), SlidePhase.Introduced, 0, stage);
        _classroom.ShowSlide(this, slide, _classroom.State.Cursor!);
        return slide;
    }

    /// <summary>Opens a page whose browser never confirms an animation frame.</summary>
    private IRenderedComponent<StudentPage> OpenSlowPhone()
    {
        var animation = BunitContext.JSInterop.SetupModule("./js/motion.js").SetupModule("start", _ => true);
        animation.Mode = JSRuntimeMode.Loose;
        var frames = animation.SetupVoid("frame", _ => true);
        var page = OpenPhone();
        Assert.Single(frames.Invocations);
        BunitContext.JSInterop.SetupModule("./js/motion.js").Mode = JSRuntimeMode.Loose; // For later pages.
        return page;
    }

    private IRenderedComponent<StudentPage> OpenPhone()
    {
        var page = BunitContext.Render<StudentPage>(with => with.Add(it => it.Code, _classroom.Code.Text));
        page.WaitForElement("svg.ring");
        _pages.Add(page);
        Tick();
        return page;
    }

    /// <summary>Lets every page poll once. The interaction is queued behind the poll, so it waits for it.</summary>
    private void Tick()
    {
        Harness.Time.Advance(Poll);
        _pages.ForEach(page => page.Interact(_ => { }));
    }
}
