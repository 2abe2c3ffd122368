using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>Lets lessons and lectures show a generated question as they show a written one.</summary>
internal static class AskedQuestionExtensions
{
    /// <param name="step">The step that generated the question.</param>
    public static LessonStep.Prediction ToPrediction(this AskedQuestion question, LessonStep step) =>
        new() { Id = step.Id, Text = step.Text, Question = question.Text, Options = question.Options };
}
