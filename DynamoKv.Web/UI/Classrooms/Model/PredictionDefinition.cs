using System.Text.Json.Serialization;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>The question and answer options of a prediction.</summary>
/// <param name="CorrectOption">The index of the correct option, or null if no correct option is defined.</param>
public sealed record PredictionDefinition(string Question, ImmutableArray<string> Options, int? CorrectOption)
{
    /// <summary>An explanation of why each option is right or wrong. Empty if there are no explanations.</summary>
    public ImmutableArray<string> Explanations { get; init; } = [];

    /// <summary>The text shown before the question, or empty if the teacher introduces it in person.</summary>
    public string Introduction { get; init; } = "";

    /// <summary>The ID of the question's <see cref="ClassStep"/>, or empty if it has none.</summary>
    public string StepId { get; init; } = "";

    /// <summary>True if a lesson scripts the outcome. The teacher demonstrates other questions manually.</summary>
    public bool HasDemonstration => StepId.Length > 0;

    /// <summary>True if the teacher has changed the text of a lesson's question.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsReworded { get; init; }

    /// <summary>True if the question and its options have a lesson's markup. What a teacher types is plain text.</summary>
    public bool HasMarkup => HasDemonstration && !IsReworded;

    public ClassroomError ValidationError =>
        string.IsNullOrWhiteSpace(Question) || Question.Length > ClassLimits.MaxQuestionLength ? ClassroomError.InvalidQuestion
        : Options.Length is < 2 or > ClassLimits.MaxOptions || Options.Any(IsInvalidOption) || Options.Distinct(StringComparer.Ordinal).Count() < Options.Length
            ? ClassroomError.InvalidOptions
        : CorrectOption is { } correct && (correct < 0 || correct >= Options.Length) ? ClassroomError.NoSuchOption
        : ClassroomError.None;

    private static bool IsInvalidOption(string option) => string.IsNullOrWhiteSpace(option) || option.Length > ClassLimits.MaxOptionLength;
}
