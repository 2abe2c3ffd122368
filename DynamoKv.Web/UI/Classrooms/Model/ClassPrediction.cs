// A prediction question that a class answers before seeing the outcome.
namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>The stage of a class prediction.</summary>
public enum PredictionState
{
    /// <summary>Students can answer and change their answers.</summary>
    Open,

    Closed,

    /// <summary>The answer counts and the correct answer are visible to everyone.</summary>
    Revealed,
}

/// <summary>An immutable prediction question together with the students' answers.</summary>
/// <param name="Number">The 1-based position in the order in which predictions were opened.</param>
/// <param name="Answers">The index of each student's chosen option, by student ID.</param>
public sealed record ClassPrediction(int Number, PredictionDefinition Definition, PredictionState State, ImmutableSortedDictionary<string, int> Answers)
{
    /// <summary>The time of each student's latest choice, by student ID.</summary>
    public ImmutableDictionary<string, DateTimeOffset?> AnswerTimes { get; init; } = [];

    /// <summary>True once the presentation has reached the outcome.</summary>
    public bool IsDemonstrated { get; init; }

    /// <summary>True if the answer is revealed, but the presentation may still contradict it.</summary>
    public bool AwaitsOutcome => State == PredictionState.Revealed && Definition.HasDemonstration && !IsDemonstrated;

    /// <summary>True if the votes count toward the students' totals. A skipped question does not count.</summary>
    public bool IsScored =>
        State == PredictionState.Revealed && Definition.CorrectOption is not null && !Answers.IsEmpty;

    /// <summary>True if students have answered, but the results omit their answers until the reveal.</summary>
    public bool HasHiddenAnswers => State != PredictionState.Revealed && !Answers.IsEmpty;

    public ImmutableArray<int> CountAnswersByOption()
    {
        var counts = new int[Definition.Options.Length];
        foreach (var answer in Answers.Values)
        {
            counts[answer]++;
        }

        return [.. counts];
    }

    /// <summary>Returns the index of a student's chosen option, or null if the student has not answered.</summary>
    public int? GetAnswer(string member) => Answers.TryGetValue(member, out var answer) ? answer : null;
}
