using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Web.UI.Course.Lessons.Editing;

/// <summary>A problem or a piece of advice in the editor's list.</summary>
/// <param name="Text">What happened, the syntax error, or the advice.</param>
public sealed record LessonFinding(Place At, string Text)
{
    /// <summary>The index of the step, if the finding belongs to one.</summary>
    public int? Step { get; init; }

    /// <summary>The path of the field that has a syntax error, or an empty string.</summary>
    public string Path { get; init; } = string.Empty;

    /// <summary>What the test expected, or null if the text explains the whole finding.</summary>
    public string? Expected { get; init; }

    /// <summary>True if the picture shows the problem only after the step's answer, or null if either fits.</summary>
    public bool? IsAfterAnswer { get; init; }
}
