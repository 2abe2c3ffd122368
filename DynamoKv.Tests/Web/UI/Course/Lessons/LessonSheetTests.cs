// Tests a lesson's printable handout and answer sheet.
using System.Text.RegularExpressions;
using Bunit;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Lessons;

namespace DynamoKv.Tests.UI.Course.Lessons;

public sealed class LessonSheetTests : LessonPageTestBase
{
    private static readonly Lesson Lesson = LessonFiles.Load("two-calls");
    private static readonly LessonStep.Prediction Prediction = Lesson.Steps.OfType<LessonStep.Prediction>().First();

    [Fact]
    public void The_handout_contains_the_questions_but_not_the_answers()
    {
        var handout = Open("/lessons/two-calls/handout", ".sheet").Find(".sheet").TextContent;

        Assert.Contains(RemoveMarkup(Prediction.Question), handout, StringComparison.Ordinal);
        Assert.All(Prediction.Options, option => Assert.DoesNotContain(RemoveMarkup(option.Says), handout, StringComparison.Ordinal));
        var questions = Regex.Count(handout, $"{Regex.Escape(LessonText.SheetReasoning)}|{Regex.Escape(LessonText.SheetQuestion)}");
        Assert.NotEqual(0, questions);
        // Each question ends with a spoiler warning, because the following text reveals the answer.
        Assert.Equal(questions, Regex.Count(handout, Regex.Escape(LessonText.SheetAnswerFirst)));
    }

    [Fact]
    public void The_handout_has_three_blank_lines_for_each_question()
    {
        var answerAreas = Open("/lessons/two-calls/handout", ".sheet").FindAll(".write");

        Assert.NotEmpty(answerAreas);
        Assert.All(answerAreas, place => Assert.Equal(3, place.QuerySelectorAll(".write-line").Length));
    }

    [Fact]
    public void The_answer_sheet_contains_answers_solutions_and_common_mistakes()
    {
        var answers = Open("/lessons/two-calls/answers", ".sheet").Find(".sheet").TextContent;

        var task = Lesson.Steps.OfType<LessonStep.Do>().First();
        Assert.Contains(RemoveMarkup(Prediction.Options[Prediction.Right].Says), answers, StringComparison.Ordinal);
        Assert.Contains(task.Good[0].Words, answers, StringComparison.Ordinal);
        Assert.Contains(RemoveMarkup(task.Mistakes[0].Says), answers, StringComparison.Ordinal);
    }

    private static string RemoveMarkup(string text) => string.Concat(text.Split('`', '*'));
}
