using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons.Grammar;
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Assignments;

/// <summary>
/// Parses submission files, which are untrusted. It reads only the fields that hold a student's moves and answers and
/// their origin, and ignores all others.
/// </summary>
internal static class SubmissionReader
{
    public const string VersionField = "dynamokv_submission";

    public const string ProgramVersionField = "dynamokv_version";

    public const string AssignmentHashField = "assignment_hash";

    public const int MaxBytes = 256 << 10;

    public const int MaxLessonSteps = 200;

    /// <summary>Returns true if the file declares itself a submission, even if it has errors.</summary>
    public static bool IsSubmission(ReadOnlySpan<byte> bytes) => HomeworkText.Declares(bytes, VersionField);

    public static SubmissionReading Read(string text) => Read(Encoding.UTF8.GetBytes(text));

    public static SubmissionReading Read(ReadOnlySpan<byte> bytes)
    {
        var scope = new ScenarioParseContext();
        var root = HomeworkText.Parse(bytes, MaxBytes, "a submission", VersionField, scope);
        var submission = root is null ? null : ReadSubmission(root, scope);
        return new SubmissionReading(scope.ErrorCount == 0 ? submission : null, scope.Problems);
    }

    private static Submission ReadSubmission(TextNode.Mapping root, ScenarioParseContext scope)
    {
        ReadField(root, VersionField, ScalarCodecs.Integer(Submission.Format, Submission.Format), scope);
        var student = new ConvertingCodec<string, string>(
            ScalarCodecs.Text, id => new ConversionResult<string>(id.Trim(), StudentIds.FindProblem(id)), id => id);
        var submission = new Submission(
            ReadField(root, "assignment", SharedLessonCodecs.Name, scope), ReadField(root, "student", student, scope))
        {
            Origin = SubmissionOrigin.FromFields(
                (root.Find(ProgramVersionField) as TextNode.Scalar)?.Value,
                (root.Find(AssignmentHashField) as TextNode.Scalar)?.Value),
        };
        foreach (var (name, node) in ReadEntries(root, "items", Assignment.MaxItems, scope))
        {
            var answer = submission.Answers.ContainsKey(name.Value)
                ? new ItemAnswer.Unreadable($"{name.At}: The item appears more than once.")
                : ReadAnswer(node);
            submission = answer is null ? submission : submission.With(name.Value, answer);
        }

        return submission;
    }

    // Each answer has its own scope, so that its errors do not affect the other items.
    private static ItemAnswer? ReadAnswer(TextNode node)
    {
        var scope = new ScenarioParseContext();
        ItemAnswer? answer = AsMapping(node, scope) switch
        {
            var item when item.Find("solution") is not null =>
                new ItemAnswer.ToChallenge(ReadField(item, "solution", ChallengeAnswer.Codec, scope)),
            var item when item.Find("answers") is not null => new ItemAnswer.ToQuestions(
                ReadList(item, "answers", ScalarCodecs.Text, AssignmentItem.OfQuestions.MaxCount, scope)),
            var item when item.Find("steps") is not null => ReadLesson(item, scope),
            _ => null,
        };
        return scope.Problems is [var first, ..] ? new ItemAnswer.Unreadable(first.ToString()) : answer;
    }

    private static ItemAnswer.ToLesson ReadLesson(TextNode.Mapping item, ScenarioParseContext scope)
    {
        var lesson = ItemAnswer.ToLesson.Empty;
        foreach (var (name, node) in ReadEntries(item, "steps", MaxLessonSteps, scope))
        {
            if (lesson.Steps.ContainsKey(name.Value))
            {
                scope.ReportError(name, "The step appears more than once.");
            }

            lesson = ReadStep(AsMapping(node, scope), scope) is { } step ? lesson.With(name.Value, step) : lesson;
        }

        return lesson;
    }

    private static LessonStepAnswer? ReadStep(TextNode.Mapping step, ScenarioParseContext scope) =>
        step.Find("choice") is not null
            ? new LessonStepAnswer.Choice(ReadField(step, "choice", ScalarCodecs.Integer(0), scope))
        : (step.Find("moves") ?? step.Find("until")) is not null
            ? new LessonStepAnswer.Moves(
                ReadList(step, "moves", ManualActionGrammar.Action, LessonStepAnswer.Moves.MaxActions, scope),
                Instant.After(ReadField(step, "until", ScalarCodecs.Duration, scope)),
                ReadField(step, "event", ScalarCodecs.LongInteger(0, long.MaxValue), scope))
        : null;

    private static T ReadField<T>(
        TextNode.Mapping owner, string name, ScenarioValueCodec<T> codec, ScenarioParseContext scope)
    {
        if (FindOnce(owner, name, scope) is { } node)
        {
            return scope.WithPathSegment(name, () => codec.Parse(node, scope));
        }

        scope.ReportError(owner, $"The required field '{name}' is missing.");
        return default!;
    }

    private static ImmutableArray<T> ReadList<T>(
        TextNode.Mapping owner, string name, ScenarioValueCodec<T> codec, int max, ScenarioParseContext scope) =>
        owner.Find(name) is { } node && IsWithin(max, (node as TextNode.Sequence)?.Items.Length, name, node, scope)
            ? ReadField(owner, name, new ListCodec<T>(codec), scope)
            : [];

    private static ImmutableArray<TextEntry> ReadEntries(
        TextNode.Mapping owner, string name, int max, ScenarioParseContext scope) =>
        FindOnce(owner, name, scope) is { } node && AsMapping(node, scope).Entries is var entries
            && IsWithin(max, entries.Length, name, node, scope) ? entries : [];

    private static TextNode? FindOnce(TextNode.Mapping owner, string name, ScenarioParseContext scope)
    {
        if (owner.Entries.Where(entry => entry.IsCalled(name)).ElementAtOrDefault(1) is { } second)
        {
            scope.ReportError(second.Name, $"The field '{name}' appears more than once.");
        }

        return owner.Find(name);
    }

    private static bool IsWithin(int max, int? count, string name, TextNode node, ScenarioParseContext scope)
    {
        if (count > max)
        {
            scope.ReportError(node, $"The field '{name}' has {count} entries, which exceeds the limit of {max}.");
        }

        return !(count > max);
    }

    private static TextNode.Mapping AsMapping(TextNode node, ScenarioParseContext scope)
    {
        if (node is not (TextNode.Mapping or TextNode.Scalar { Value: "" }))
        {
            scope.ReportError(node, $"Expected a mapping, but found {node.Kind}.");
        }

        return node as TextNode.Mapping ?? new TextNode.Mapping(node.At, []);
    }
}
