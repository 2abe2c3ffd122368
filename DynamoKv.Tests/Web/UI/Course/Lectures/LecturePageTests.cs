using Bunit;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Lessons;
using DynamoKv.Tests.UI.Course.Classes;
using DynamoKv.Tests.UI.Views.Ring;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Classes;
using DynamoKv.Web.UI.Course.Lectures;
using DynamoKv.Web.UI.Course.Links;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Ring;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.JSInterop;

namespace DynamoKv.Tests.UI.Course.Lectures;

/// <summary>Tests a lecture's page, its run and its votes.</summary>
public sealed class LecturePageTests : ClassroomPageTestBase
{
    private const string TwoQuestions = "n-r-w:still-misses,two-calls:copies";

    [Fact]
    public void An_invalid_address_is_explained_as_text()
    {
        var page = Open(new LectureUrl("<b>gossip</b>").Format());

        Assert.Contains("“<b>gossip</b>”", page.WaitForElement("[role=alert]").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void A_question_hides_its_answer_until_the_last_press()
    {
        var page = Present("n-r-w:still-misses");
        Assert.Empty(page.FindAll(".slide-question"));

        Press(page, "nn");
        Assert.Equal((2, 0), (page.FindAll(".slide-question li").Count, page.FindAll(".slide-question .is-right").Count));

        Press(page, "n");
        Assert.Contains("she can still get", page.Find(".slide-question .is-right").TextContent, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "N = 1")]
    [InlineData("n", "N = 3")]
    [InlineData("nb", "N = 1")]
    [InlineData("nnb", "N = 3")]
    public void Next_and_Back_move_the_slider_of_a_figure(string keys, string expected)
    {
        var page = Present($"{BundledLecture.Id}:replicas..placement");

        Press(page, keys);

        Assert.Contains(expected, page.Find(".figure-control").TextContent, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("dynamo-lecture", null, "title")]
    [InlineData("dynamo-lecture", "1", "problem")]
    [InlineData("dynamo-lecture", "37a", "counters")]
    [InlineData("dynamo-lecture", "38", "clocks")]
    [InlineData("dynamo-lecture", "58", "recap")]
    [InlineData("dynamo-lecture", "999", "recap")]
    [InlineData("dynamo-lecture:short", "45", "recap")]
    [InlineData("dynamo-lecture:38..40", "x", "clocks")]
    public void An_inserted_slide_changes_no_address(string outline, string? number, string id)
    {
        var lecture = LectureReaderTests.Read(outline);

        Assert.Equal(id, lecture.Steps[lecture.Numbers.FindStart(number)].Step.Id);
    }

    [Fact]
    public void The_position_counts_every_slide_from_one()
    {
        var page = Present(BundledLecture.Id);

        Assert.Contains("1 of 60", page.Find("[aria-controls=lecture-steps]").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void A_revealed_vote_keeps_its_premise_and_does_not_repeat_its_title()
    {
        var page = Present($"{BundledLecture.Id}:tune");

        Press(page, "nnn");

        Assert.Single(page.FindAll(".is-right"));
        Assert.StartsWith("Suppose that writes", page.Find(".slide-pages").TextContent.Trim(), StringComparison.Ordinal);
        Assert.DoesNotContain("Which R", page.Find(".slide-pages").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void During_a_partition_a_slide_keeps_each_client_on_its_side_and_has_no_button()
    {
        var page = Present($"{BundledLecture.Id}:refuse");

        var frame = page.FindComponent<RingDiagram>().Instance.Frame;

        Assert.Equal(["Ann", "Bob"], page.FindAll(".client-name").Select(name => name.TextContent).Order());
        Assert.All(frame.Insets, client => Assert.Equal(client.IsLeft, client.Box.Right < frame.Sides[1].X));
        Assert.Empty(page.FindAll(".ring-heal"));
    }

    [Theory]
    [InlineData("counters", "nnn", "(A,2) (C,1)")]
    [SlowData("clocks", "", "(A,9) (C,1)")]
    [SlowData("compare", "nn", "(C,1) (A,3)")]
    public void Each_slide_about_clocks_fills_the_entries_that_are_ahead(string id, string keys, string ahead)
    {
        var page = Present($"{BundledLecture.Id}:{id}");

        Press(page, keys);

        Assert.Equal(ahead.Split(' '), page.FindAll(".clock-entry.is-ahead").Select(entry => entry.TextContent));
    }

    [Fact]
    public void A_slide_does_not_number_concurrent_versions() => Assert.DoesNotContain(
        Present($"{BundledLecture.Id}:clocks").FindAll(".version text"), text => text.TextContent is ['v', ..]);

    [Slow]
    [Fact]
    public async Task Each_picture_of_the_bundled_lecture_is_legible_and_shows_what_its_slide_declares()
    {
        var (page, problems) = (Present(BundledLecture.Id), new List<string>());
        foreach (var slide in BundledLectureTests.ReadSlides(90).Where(slide => !slide.ShowsList))
        {
            var step = slide.Step;
            GoTo(page, slide.Index);
            Press(page, new string('n', Math.Max(0, slide.GetFigurePositions(SlidePhase.Introduced).Length - 1)));
            await CheckAsync(step.Id, step.Picture);
            Press(page, new string('n', slide.GetPhases(hasClass: false).Length - 1));
            await CheckAsync(step.Id, step.PictureThen);
            Assert.False(step.Picture.IsEmpty || (step.HasTask && step.PictureThen.IsEmpty));
        }

        ProblemAssert.None(problems.Distinct());

        Task CheckAsync(string id, ExpectedPicture expected) => page.InvokeAsync(() => problems.AddRange(
            Lessons.PictureText.FindMismatches(
                expected, string.Join(' ', Lessons.PictureText.ReadLines(page.FindAll(".pane"))))
                .Concat(SpreadGeometry.FindProblems(page)).Select(problem => $"{id}: {problem}")));
    }

    [Slow]
    [Fact]
    public void A_task_plays_its_solution()
    {
        var lesson = LessonFiles.Load("n-r-w");
        using var solved = LessonPlayer.At(lesson, lesson.Steps.Select(step => step.Id).ToList().IndexOf("stale") + 1);
        var page = Present("n-r-w:stale");

        Press(page, "n");

        Assert.True(GetContext(page).State.IsPlaying);
        Assert.Equal(solved.Head, GetContext(page).State.Head);
        Assert.NotEmpty(page.FindAll(".slide-pages .way li"));
    }

    [Fact]
    public async Task The_lecturer_can_act_in_a_scripted_step_and_the_next_step_is_unaffected()
    {
        var (page, node) = (Present("n-r-w:watch..miss"), new NodeId("B"));

        await page.InvokeAsync(() => GetContext(page).Host.ApplyFaultActionAsync(new CrashAction(node, CrashLoss.Memory)));
        Assert.Null(GetContext(page).Session.GetNodeStatus(node));

        Press(page, "n");
        Assert.NotNull(GetContext(page).Session.GetNodeStatus(node));
    }

    [Fact]
    public async Task Escape_keeps_the_key_that_the_step_describes()
    {
        var page = Present("n-r-w:miss");
        var keyboard = BunitContext.JSInterop.Invocations.SelectMany(call => call.Arguments)
            .OfType<DotNetObjectReference<KeyboardShortcuts>>().Single().Value;

        await page.InvokeAsync(() => keyboard.OnKeyAsync("Escape"));

        Assert.Equal("price:milk", GetContext(page).Selection.Key?.Text);
    }

    [Slow]
    [Fact]
    public void A_lecture_holds_one_run_and_saves_no_progress()
    {
        var before = Harness.Runs.All.Count;
        var page = Present(TwoQuestions);

        Press(page, "nnnnnbbbbb");

        Assert.Equal(before + 1, Harness.Runs.All.Count);
        Assert.DoesNotContain(BunitContext.JSInterop.Invocations, call =>
            call.Arguments.OfType<string>().Any(text => text.StartsWith("dynamokv-lesson-", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_link_restores_the_step_and_its_phase()
    {
        var page = Present(TwoQuestions);
        Press(page, "nnnnn");

        Assert.EndsWith(
            new LectureUrl(TwoQuestions, "2", SlidePhase.Asked).Format(),
            BunitContext.Services.GetRequiredService<NavigationManager>().Uri, StringComparison.Ordinal);
        Assert.Equal("Asked", BunitContext.Render<LecturePage>().WaitForElement(".lecture[data-step='2']").GetAttribute("data-phase"));
    }

    [Theory]
    [InlineData("nb")] // The lecturer closes the vote by mistake.
    [SlowData("bn")]
    [SlowData("nbbnbn")]
    public void Going_back_continues_the_same_vote(string keys)
    {
        var (page, classroom) = PresentToClass(TwoQuestions);
        Press(page, "n");
        classroom.Apply(state => state.RecordAnswer(MemberId, 1));

        Press(page, keys);

        var vote = Assert.Single(classroom.State.Predictions);
        Assert.Equal((PredictionState.Open, 1), (vote.State, vote.GetAnswer(MemberId)));
    }

    [Fact]
    public void A_vote_does_not_reopen_after_the_class_has_seen_the_outcome()
    {
        var (page, classroom) = PresentToClass(TwoQuestions);

        Press(page, "nnnbb");

        Assert.Equal(ClassroomError.NoOpenPrediction, classroom.Apply(state => state.RecordAnswer(MemberId, 1)));
    }

    [Slow]
    [Fact]
    public void Returning_to_an_earlier_lesson_keeps_the_votes_on_both_questions()
    {
        var (page, classroom) = PresentToClass(TwoQuestions);
        Press(page, "n");
        classroom.Apply(state => state.RecordAnswer(MemberId, 1));
        Press(page, "nnnnn");
        classroom.Apply(state => state.RecordAnswer(MemberId, 0));

        Press(page, "bb");
        Assert.Equal("1 of 1", page.Find(".is-right .slide-count").TextContent);
        Press(page, "bbbbnnnnnn");

        Assert.Equal(
            [(PredictionState.Revealed, 1), (PredictionState.Open, 0)],
            classroom.State.Predictions.Select(vote => (vote.State, vote.GetAnswer(MemberId)!.Value)));
        Assert.Equal(2, classroom.State.CurrentPrediction!.Number);
    }

    [Fact]
    public void A_continued_vote_on_an_earlier_question_survives_a_restart()
    {
        var (page, classroom) = PresentToClass(TwoQuestions);
        Press(page, "n");
        GoTo(page, 1);
        Press(page, "n");
        GoTo(page, 0);
        Press(page, "n");

        var empty = new ClassState(classroom.Code, classroom.State.Limits);
        var records = ClassRecords.GetChanges(empty, classroom.State).ToDictionary(pair => pair.Key, pair => pair.Value!);

        var current = ClassRecords.Read(empty, records).CurrentPrediction!;
        Assert.Equal((1, PredictionState.Open), (current.Number, current.State));
    }

    [Fact]
    public void The_projector_shows_the_slide_without_the_answer_to_a_generated_question()
    {
        var (page, classroom) = PresentToClass("versions-that-disagree:which-stays");
        Press(page, "n");

        var projector = BunitContext.Render<ProjectorPage>(with => with.Add(it => it.Code, classroom.Code.Text));

        Assert.Equal(page.Find(".slide-text").TextContent, projector.Find(".slide-text").TextContent);
        Assert.True(projector.FindComponent<ViewPane>().Instance.Context.IsHiddenUntilAnswered);
    }

    [Fact]
    public void Another_page_of_the_teacher_takes_the_slide_away_until_the_next_press()
    {
        var (page, classroom) = PresentToClass("n-r-w:watch..miss");

        classroom.TakeControl(this);
        Assert.Null(classroom.State.Slide);

        Press(page, "n");
        Assert.Equal("miss", classroom.State.Slide?.Step.Id);
    }

    [Fact]
    public void A_student_cannot_open_a_lecture_during_a_class()
    {
        SetUpBrowserIdentity(null, "id-1", StartClassWithPrediction());

        var page = Open(new LectureUrl("n-r-w").Format());

        Assert.Equal(ClassAccessText.ClassIsOpen, page.WaitForElement("[role=alert]").TextContent);
    }

    private IRenderedComponent<Routes> Present(string outline)
    {
        var page = Open(new LectureUrl(outline).Format());
        page.WaitForElement(".lecture");
        return page;
    }

    private (IRenderedComponent<Routes> Page, Classroom Classroom) PresentToClass(string outline)
    {
        var classroom = Classrooms.Start()!;
        classroom.Apply(state => state.Join(MemberId, StudentName));
        SetUpBrowserIdentity(classroom.TeacherKey, null, classroom);
        return (Present(outline), classroom);
    }

    /// <summary>Presses Next for each "n", and Back for each "b".</summary>
    private static void Press(IRenderedComponent<Routes> page, string keys)
    {
        foreach (var hint in keys.Select(key => key == 'n' ? LectureText.NextHint : LectureText.BackHint))
        {
            page.Interact(rendered => rendered.Find($"button[title='{hint}']").Click());
        }
    }

    private static void GoTo(IRenderedComponent<Routes> page, int step)
    {
        page.Interact(rendered => rendered.Find("[aria-controls=lecture-steps]").Click());
        page.Interact(rendered => rendered.FindAll("#lecture-steps button")[step].Click());
    }

    private static ViewContext GetContext(IRenderedComponent<Routes> page) => page.FindComponent<ViewPane>().Instance.Context;
}
