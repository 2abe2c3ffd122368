// The grid that shows each student's progress on lesson steps and predictions.
namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>A student's status for a lesson step or prediction.</summary>
public enum ProgressCellState
{
    NotYet,

    /// <summary>The student did not answer before the prediction closed.</summary>
    Missed,

    /// <summary>The answer is not graded, because the prediction is unrevealed or has no correct option.</summary>
    Answered,

    Right,

    Wrong,
}

/// <summary>A student's result for one lesson step or prediction.</summary>
/// <param name="Attempts">The number of attempts. An answered prediction always counts as one.</param>
/// <param name="Answer">The latest chosen option, or null for a task, no answer or an unrevealed vote.</param>
public readonly record struct ProgressCell(ProgressCellState State, int Attempts, string? Answer)
{
    /// <summary>The first answer, the hints and the times. A prediction counts only the student's final vote.</summary>
    public StepResult Details { get; init; }

    public bool IsRightFirstTry => State == ProgressCellState.Right && Attempts == 1;
}

/// <summary>A column of the progress grid: a step that students take on their own, or a class prediction.</summary>
public sealed record ProgressColumn(string Title, int? LessonNumber, bool IsPrediction, bool HasMarkup = true)
{
    /// <summary>False for a prediction that is not revealed yet, has no correct option, or has no answers.</summary>
    public bool IsScored { get; init; } = true;
}

/// <summary>One student's row in the progress grid.</summary>
public sealed record ProgressRow(ClassMember Member, ImmutableArray<ProgressCell> Cells)
{
    public int RightCount => Cells.Count(cell => cell.State == ProgressCellState.Right);

    public int FirstTryCount => Cells.Count(cell => cell.IsRightFirstTry);

    /// <summary>Compares the cells by value, so that a page can skip the rows that have not changed.</summary>
    public bool Equals(ProgressRow? other) =>
        other is not null && Member == other.Member && Cells.AsSpan().SequenceEqual(other.Cells.AsSpan());

    /// <inheritdoc/>
    public override int GetHashCode() => Member.GetHashCode();
}

/// <summary>A table of student progress, with a row per student and a column per step or prediction.</summary>
public sealed record ProgressGrid(
    ImmutableArray<ProgressColumn> Columns, ImmutableArray<ProgressRow> Rows, int OmittedStepCount = 0)
{
    /// <summary>The number of correct answers that a student can have.</summary>
    public int ScoredCount => Columns.Count(column => column.IsScored);

    public static ProgressGrid FromState(ClassState state)
    {
        ClassStep[] steps = [.. state.Steps.Where(step => WasAttempted(state, step))];
        return new ProgressGrid(
            [
                .. steps.Select(step => new ProgressColumn(step.Title, step.LessonNumber, IsPrediction: false)),
                .. state.Predictions.Select(prediction => CreateColumn(state, prediction)),
            ],
            [.. state.Members.Select(member => new ProgressRow(
                member, [.. steps.Select(step => CreateCell(member, step)), .. state.Predictions.Select(prediction => CreateCell(prediction, member))]))],
            state.OmittedStepCount);
    }

    /// <summary>A step counts as asked once any student has worked on it outside of a vote.</summary>
    private static bool WasAttempted(ClassState state, ClassStep step) =>
        state.Members.Exists(member => member.StepResults.ContainsKey(step.Id));

    private static ProgressColumn CreateColumn(ClassState state, ClassPrediction prediction)
    {
        var definition = prediction.Definition;
        var lesson = state.Steps.Find(step => step.Id == definition.StepId)?.LessonNumber;
        return new ProgressColumn(definition.Question, lesson, IsPrediction: true, definition.HasMarkup)
        {
            IsScored = prediction.IsScored,
        };
    }

    private static ProgressCell CreateCell(ClassMember member, ClassStep step)
    {
        var result = member.StepResults.GetValueOrDefault(step.Id);
        var state = result.Attempts == 0 ? ProgressCellState.NotYet
            : result.IsCorrect ? ProgressCellState.Right
            : ProgressCellState.Wrong;
        return new ProgressCell(state, result.Attempts, result.LastAnswer) { Details = result };
    }

    private static ProgressCell CreateCell(ClassPrediction prediction, ClassMember member)
    {
        if (prediction.GetAnswer(member.Id) is not { } answer)
        {
            return new ProgressCell(prediction.State == PredictionState.Open ? ProgressCellState.NotYet : ProgressCellState.Missed, 0, null);
        }

        var definition = prediction.Definition;
        var cellState = !prediction.IsScored ? ProgressCellState.Answered
            : answer == definition.CorrectOption ? ProgressCellState.Right
            : ProgressCellState.Wrong;
        var text = prediction.State == PredictionState.Revealed ? definition.Options[answer] : null;
        var time = prediction.AnswerTimes.GetValueOrDefault(member.Id);
        return new ProgressCell(cellState, 1, text)
        {
            Details = new() { Question = definition.Question, FirstAnswer = text, FirstAt = time, LastAt = time },
        };
    }
}
