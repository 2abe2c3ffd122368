using System.Text.RegularExpressions;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Engine.Lessons;

/// <summary>Tests a lesson: solutions must pass, and known mistakes must fail with the expected feedback.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class LessonTrial
{
    /// <summary>Describes the first step that fails, or returns an empty array if all steps pass.</summary>
    public static ImmutableArray<string> Problems(Lesson lesson)
    {
        ArgumentNullException.ThrowIfNull(lesson);
        var problems = ImmutableArray.CreateBuilder<string>();
        using var player = new LessonPlayer(lesson);
        for (var index = 0; index < lesson.Steps.Length; index++)
        {
            if ((ValidateStep(lesson, player, index) ?? ValidateFocus(player, lesson.Steps[index])) is { } problem)
            {
                problems.Add($"{lesson.Steps[index].Id}: {problem}");
                break; // Stop here, because later steps depend on the failed step.
            }
        }

        return problems.ToImmutable();
    }

    private static string? ValidateStep(Lesson lesson, LessonPlayer player, int index)
    {
        try
        {
            return lesson.Steps[index] switch
            {
                var step when !step.Needs.Look(player.Look(player.Head)).Holds => $"The 'needs' check fails at the start of the step. Expected: {step.Needs.Words}.",
                LessonStep.Bet prediction => ValidatePrediction(player, prediction),
                LessonStep.Quiz question => ValidateQuestion(player, question),
                LessonStep.Do task => ValidateMistakes(lesson, index, task) ?? ValidateSolution(player, task),
                var other => PlayWithoutValidation(player, other),
            };
        }
        catch (ArgumentException exception)
        {
            return $"An action in this step was rejected. {exception.Message}";
        }
    }

    /// <summary>Verifies that the key and nodes in the step's "shows" field exist and appear in its text.</summary>
    private static string? ValidateFocus(LessonPlayer player, LessonStep step)
    {
        var (key, node, with) = step.Shows;
        var nodes = player.Look(player.Head).Snapshot.Nodes;
        var stepText = $"{step.Text} {(step as LessonStep.Bet)?.Question} {(step as LessonStep.Bet)?.Options.First(option => option.IsRight).Says}";
        return key is { } wanted && !nodes.Values.Any(one => one.Rows.ContainsKey(wanted)) ? $"The 'shows' field refers to the key {key}, but no node holds that key at this step."
            : new[] { node, with }.OfType<NodeId>().FirstOrDefault(one => !nodes.ContainsKey(one)) is { Value: not null } unknownNode
                ? $"The 'shows' field refers to {unknownNode}, which is not a node in the cluster."
            : new[] { node?.Value, with?.Value, key?.Text, step.Shows.Asks?.Text }.OfType<string>().FirstOrDefault(name => !ContainsWord(stepText, name)) is { } unmentioned
                ? $"The 'shows' field refers to {unmentioned}, but the step's text does not mention it."
            : null;
    }

    private static bool ContainsWord(string text, string name) => Regex.IsMatch(text, $@"(?<!\w){Regex.Escape(name)}(?!\w)");

    private static string? PlayWithoutValidation(LessonPlayer player, LessonStep step)
    {
        player.Play(step);
        return null;
    }

    private static string? ValidateQuestion(LessonPlayer player, LessonStep.Quiz question) =>
        question.Ask.Ask(player.Look(player.Head)) is not { } generated ? "The question cannot be generated from the state of the run at this step."
        : generated.Options.Count(option => option.IsRight) != 1
            ? $"The generated question does not have exactly one correct answer: {generated.Text}"
        : null;

    private static string? ValidatePrediction(LessonPlayer player, LessonStep.Bet prediction)
    {
        var since = player.Head;
        if (prediction.Holds.Look(player.Look(since)).Holds)
        {
            return "The 'holds' check already passes before the prediction is made, so students can see the answer.";
        }

        player.Play(prediction);
        return prediction.Holds.Look(player.Look(since)).Holds ? null : $"The 'holds' check fails after the 'reveal' actions. Expected: {prediction.Holds.Words}.";
    }

    private static string? ValidateSolution(LessonPlayer player, LessonStep.Do task)
    {
        var since = player.Head;
        if (task.Check.Look(player.Look(since)).Holds)
        {
            return "The task's 'check' already passes before the student does anything.";
        }

        player.Play(task);
        return task.Check.Look(player.Look(since)).Holds ? null : $"The task's 'check' fails after the 'good' actions. Expected: {task.Check.Words}.";
    }

    private static string? ValidateMistakes(Lesson lesson, int index, LessonStep.Do task) =>
        task.Mistakes.Select(mistake => ValidateMistake(lesson, index, task, mistake)).FirstOrDefault(problem => problem is not null);

    private static string? ValidateMistake(Lesson lesson, int index, LessonStep.Do task, LessonMistake mistake)
    {
        using var player = LessonPlayer.At(lesson, index);
        var since = player.Head;
        player.Play(mistake.Path);
        var moment = player.Look(since);
        var path = string.Join(", ", mistake.Path.Select(action => action.Words));
        return task.Check.Look(moment).Holds ? $"The mistake '{path}' passes the task's 'check', but it should fail."
            : task.Explain(moment) is var feedback && feedback != mistake.Says
                ? $"The mistake '{path}' triggers the wrong feedback: {feedback}"
            : null;
    }
}
