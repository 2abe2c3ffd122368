// Tests the text and controls that the lesson pane shows for a step.
using AngleSharp.Dom;
using Bunit;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.UI.Course.Lessons;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Course.Lessons;

public sealed class LessonPaneTests : ComponentTestBase
{
    [Fact]
    public void Showing_the_solution_lists_its_actions_and_hides_the_earlier_error()
    {
        var lesson = LessonFiles.Load("gossip");
        var task = lesson.Steps.OfType<LessonStep.Do>().Last();

        var pane = RenderPane(lesson, task, new StepMark(Tries: 3, IsShown: true, Told: "That was wrong."));

        Assert.DoesNotContain("That was wrong.", pane.Markup, StringComparison.Ordinal);
        Assert.Equal(MoveDescriber.Describe(task.Good), pane.FindAll(".way li").Select(action => action.TextContent));
    }

    [Fact]
    public void A_completed_task_shows_its_explanation()
    {
        var lesson = LessonFiles.Load("n-r-w");
        var task = lesson.Steps.OfType<LessonStep.Do>().First() with { Says = "The read was stale." };
        lesson = lesson with { Steps = [task] };

        var feedback = RenderPane(lesson, task, new StepMark(IsPassed: true)).Find(".told").TextContent;

        Assert.Contains(LessonText.Done, feedback, StringComparison.Ordinal);
        Assert.Contains("The read was stale.", feedback, StringComparison.Ordinal);
    }

    [Fact]
    public void After_a_wrong_prediction_the_next_button_asks_for_the_correct_answer()
    {
        var lesson = LessonFiles.Load("n-r-w");
        var prediction = lesson.Steps.OfType<LessonStep.Prediction>().First();

        Assert.Equal(LessonText.AnswerFirst, FindNextButton(new StepMark()).GetAttribute("title"));
        Assert.Equal(LessonText.CorrectAnswerFirst, FindNextButton(new StepMark(Tries: 1, Choice: 0)).GetAttribute("title"));

        IElement FindNextButton(StepMark mark) => RenderPane(lesson, prediction, mark).FindAll("button").Single(button => button.TextContent == "Next");
    }

    [Fact]
    public void Actions_by_other_clients_include_the_client_name()
    {
        var prediction = (LessonStep.Prediction)LessonFiles.Load("versions-that-disagree").Steps.First(step => step.Id == "cem");

        Assert.Equal("put(cart:alice, context, milk, bread, ham) at C as cem", prediction.Reveal[0].Words);
    }

    [Fact]
    public void Action_descriptions_include_the_quorum_used()
    {
        var key = Key.Of("cart:you");
        var put = new LessonAct.Ask(LessonAct.Student, OperationKind.Put, key) { Value = "bread", Options = new RequestOptions(Read: null, Write: 3) };
        var get = new LessonAct.Ask(LessonAct.Student, OperationKind.Get, key) { Options = new RequestOptions(Read: 1, Write: null) };

        Assert.Equal("put(cart:you, context, bread) with W = 3", put.Words);
        Assert.Equal("get(cart:you) with R = 1", get.Words);
    }

    [Fact]
    public void A_value_in_an_answer_is_rendered_as_code_without_backticks()
    {
        var lesson = LessonFiles.Load("siblings-and-a-final");
        var prediction = lesson.Steps.OfType<LessonStep.Prediction>().First();

        var pane = RenderPane(lesson, prediction, new StepMark());

        Assert.Equal("eggs, ham, milk", pane.Find($"#bet-option-{prediction.Right} code").TextContent);
        Assert.DoesNotContain("`", pane.Find(".bet").TextContent, StringComparison.Ordinal);
    }

    private IRenderedComponent<LessonPane> RenderPane(Lesson lesson, LessonStep step, StepMark mark)
    {
        var at = lesson.Steps.IndexOf(step);
        return BunitContext.Render<LessonPane>(with => with
            .Add(it => it.Lesson, lesson)
            .Add(it => it.Progress, LessonProgress.Begin with { Step = at, Reached = at, Marks = LessonProgress.Begin.Marks.SetItem(step.Id, mark) }));
    }
}
