using System.Text.RegularExpressions;
using DynamoKv.Engine.Lessons.Steps;
using static System.FormattableString;

namespace DynamoKv.Engine.Lessons.Authoring;

/// <summary>The rules of style that the built-in lessons follow. For other lessons, they are advice.</summary>
internal static class LessonStyle
{
    public static ImmutableArray<LessonAdvice> Review(Lesson lesson) =>
    [
        .. lesson.Steps.SelectMany((step, index) =>
            ReviewStep(step, lesson.IsLecture).Select(advice => new LessonAdvice(new(index, advice.Field), advice.Text))),
        .. (lesson.IsLecture ? [] : ReviewOutline(lesson.Steps)).Select(text => new LessonAdvice(new(null, "steps"), text)),
    ];

    private static IEnumerable<string> ReviewOutline(ImmutableArray<LessonStep> steps)
    {
        (bool IsMet, string Advice)[] rules =
        [
            (steps is [LessonStep.Demonstration, ..], "Start with a 'hook' step, so that students see the problem first."),
            (steps.Any(step => step is LessonStep.Prediction), "Add a 'bet' step, in which students predict an outcome."),
            (steps.Any(step => step is LessonStep.Do), "Add a 'do' step, in which students act on the cluster."),
            (steps.Any(step => step is LessonStep.Point), "Add a 'point' step that explains an idea from the Dynamo paper."),
            (steps is [.., LessonStep.Sandbox] or [.., LessonStep.Sandbox, LessonStep.Recap],
                "End with a 'sandbox' step, in which students can experiment."),
            (!steps.SkipLast(1).Any(step => step is LessonStep.Recap), "Make the 'recap' step the last one."),
        ];
        return rules.Where(rule => !rule.IsMet).Select(rule => rule.Advice);
    }

    private static IEnumerable<(string Field, string Text)> ReviewStep(LessonStep step, bool isSlide)
    {
        var (prediction, task, focus) = (step as LessonStep.Prediction, step as LessonStep.Do, step.Shows);
        var text = $"{step.Text} {prediction?.Question} {prediction?.Options[prediction.Right].Says}";
        var unmentioned = new[] { focus.Node?.Value, focus.With?.Value, focus.Key?.Text, focus.Asks?.Text }.OfType<string>()
            .FirstOrDefault(name => !Regex.IsMatch(text, $@"(?<!\w){Regex.Escape(name)}(?!\w)"));
        (bool Applies, string Field, string Advice)[] rules =
        [
            (step.WordCount > LessonStep.MaxWords, "text",
                Invariant($"The step has {step.WordCount} words. At most {LessonStep.MaxWords} fit beside the picture.")),
            (unmentioned is not null, "shows", $"The step shows {unmentioned}, but its text does not mention it."),
            (prediction?.Options.Any(option => string.IsNullOrWhiteSpace(option.Says)) == true, "options", "Explain each option in 'says'."),
            (task is { Otherwise.Length: 0 }, "", "Give students a hint in 'otherwise'."),
            (task is { Mistakes.IsEmpty: true }, "", "List a common mistake in 'mistakes', so that it gets its own feedback."),
            (!isSlide && step is LessonStep.Point { Paper.IsEmpty: true }, "", "Name a section of the Dynamo paper in 'paper'."),
        ];
        return rules.Where(rule => rule.Applies).Select(rule => (rule.Field, rule.Advice));
    }
}
