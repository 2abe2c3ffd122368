using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Assignments;

/// <summary>Writes a submission as YAML that <see cref="SubmissionReader"/> reads back.</summary>
internal static class SubmissionWriter
{
    public static string Write(Submission submission)
    {
        string[] lines =
        [
            $"{SubmissionReader.VersionField}: {Submission.Format}",
            .. WriteOptional(SubmissionReader.ProgramVersionField, submission.Origin.Version),
            $"assignment: {Quote(submission.AssignmentId)}",
            .. WriteOptional(SubmissionReader.AssignmentHashField, submission.Origin.AssignmentHash),
            $"student: {Quote(submission.Student)}",
            .. Nest("items", submission.Answers.SelectMany(item => Nest(item.Key, Write(item.Value)))),
        ];
        return string.Concat(lines.Select(line => line + "\n"));
    }

    private static string[] Write(ItemAnswer answer) => answer switch
    {
        ItemAnswer.ToChallenge challenge => ChallengeAnswer.Codec.FormatLines(challenge.Answer) is { } moves
            ? Nest("solution", moves)
            : [$"solution: {challenge.Answer.ToText()}"],
        ItemAnswer.ToQuestions questions => Nest("answers", questions.Typed.Select(typed => $"- {Quote(typed)}")),
        ItemAnswer.ToLesson lesson => Nest("steps", lesson.Steps.SelectMany(step => Nest(step.Key, Write(step.Value)))),
        _ => [],
    };

    private static string[] Write(LessonStepAnswer answer) => answer switch
    {
        LessonStepAnswer.Choice choice => [$"choice: {choice.Option}"],
        LessonStepAnswer.Moves moves =>
        [
            .. Nest("moves", moves.Actions.Select(action => $"- {action.ToScenarioLine()}")),
            $"until: {ScenarioValueFormatter.FormatDuration(moves.Until.SinceStart)}",
            $"event: {moves.Event}",
        ],
        _ => [],
    };

    private static string[] WriteOptional(string name, string? value) =>
        value is null ? [] : [$"{name}: {Quote(value)}"];

    /// <summary>Indents lines below a field name. A field without lines is omitted.</summary>
    private static string[] Nest(string name, IEnumerable<string> lines) =>
        lines.Select(line => $"  {line}").ToArray() is { Length: > 0 } nested ? [$"{Quote(name)}:", .. nested] : [];

    // The round trip replaces half of a surrogate pair, which a text field can produce and YAML cannot hold.
    private static string Quote(string text) =>
        ScenarioValueFormatter.FormatString(Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text)));
}
