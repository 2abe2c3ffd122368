// The lesson state that is saved in browser storage.
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Engine.Lessons;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>The state of a lesson, saved in the browser so that the user can resume it.</summary>
/// <param name="Run">The run that was displayed, which may no longer exist.</param>
/// <param name="Since">The last event before the current step started.</param>
public sealed record SavedLessonState(LessonProgress Progress, string? Run, long Since)
{
    private const int CurrentFormat = 2;

    public static SavedLessonState None { get; } = new(LessonProgress.Begin, null, 0);

    /// <summary>The version of the saved text. Version 0 predates step IDs and the rewritten lessons.</summary>
    public int Format { get; init; }

    /// <summary>The step IDs to which the progress refers, or null for the lesson's current steps.</summary>
    public IReadOnlyList<string>? StepIds { get; init; }

    /// <summary>The seed that varies this student's questions, or 0 to ask them as the lesson declares them.</summary>
    public int Seed { get; init; }

    /// <summary>The student's own moves in the lesson's tasks, if any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Moves { get; init; }

    public static string GetStorageKey(string lesson) => "dynamokv-lesson-" + lesson;

    /// <summary>Parses saved state. Returns <see cref="None"/> if the text is missing or invalid.</summary>
    public static SavedLessonState Parse(string? text)
    {
        try
        {
            var read = text is null ? null : JsonSerializer.Deserialize(text, SavedLessonJsonContext.Default.SavedLessonState);
            return read is { Progress: { Marks: not null, Step: >= 0 } progress } saved && progress.Reached >= progress.Step
                && progress.Marks.Values.All(mark => mark is not null)
                ? saved with { Progress = progress with { Marks = progress.Marks.ToImmutableSortedDictionary(StringComparer.Ordinal) } }
                : None;
        }
        catch (JsonException)
        {
            return None; // The text was written by another application or version.
        }
    }

    /// <summary>
    /// Parses saved state and adapts it to the lesson's current steps. If the steps have changed, the saved run is
    /// dropped, because it played the earlier steps.
    /// </summary>
    public static SavedLessonState Parse(string? text, Lesson lesson)
    {
        var saved = Parse(text);
        if (ReferenceEquals(saved, None))
        {
            return saved with { Seed = CreateSeed() };
        }

        if (saved.Format == 0 && LessonProgressMigration.FindOriginalStepIds(lesson.Id) is { } originalIds)
        {
            var results = LessonProgressMigration.ForgetAnswers(lesson, saved.Progress);
            return new(LessonProgressMigration.MoveTo(lesson, results, originalIds), null, 0) { Seed = CreateSeed() };
        }

        if (saved.StepIds is { } ids && !ids.SequenceEqual(lesson.Steps.Select(step => step.Id)))
        {
            return new(LessonProgressMigration.MoveTo(lesson, saved.Progress, ids), null, 0) { Seed = saved.Seed };
        }

        return saved;
    }

    public string Serialize() =>
        JsonSerializer.Serialize(this with { Format = CurrentFormat }, SavedLessonJsonContext.Default.SavedLessonState);

    /// <summary>Serializes the state with the step IDs and question seed of the lesson that the student sees.</summary>
    public string Serialize(Lesson lesson) =>
        (this with { StepIds = [.. lesson.Steps.Select(step => step.Id)], Seed = lesson.QuestionSeed }).Serialize();

    /// <summary>Serializes graded progress with this state's moves, at the task that the student was attempting.</summary>
    internal string WithGraded(LessonProgress graded, Lesson lesson)
    {
        var isAttempting = TaskAttempts.Parse(Moves).Find(Progress.StepOf(lesson), isSolved: false) is not null;
        var step = isAttempting ? Math.Min(Progress.Step, lesson.Steps.Length - 1) : graded.Step;
        var progress = graded with { Step = step, Reached = Math.Max(step, graded.Reached) };
        return new SavedLessonState(progress, null, 0) { Moves = Moves }.Serialize(lesson);
    }

    private static int CreateSeed() => RandomNumberGenerator.GetInt32(1, int.MaxValue);
}

/// <summary>Source-generated, because trimming breaks reflection in the WebAssembly build.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(SavedLessonState))]
internal sealed partial class SavedLessonJsonContext : JsonSerializerContext;
