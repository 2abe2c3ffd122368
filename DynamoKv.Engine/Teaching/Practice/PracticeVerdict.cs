namespace DynamoKv.Engine.Practice;

/// <summary>A checked answer.</summary>
/// <param name="Outcome">Whether the answer is right, wrong or unreadable.</param>
/// <param name="Feedback">
/// Plain text that never quotes the typed answer. For a wrong answer, it points to the mistake. For an unreadable
/// answer, it describes only the expected format, so it is safe to show during graded work.
/// </param>
internal sealed record PracticeVerdict(PracticeOutcome Outcome, string Feedback)
{
    public bool IsRight => Outcome == PracticeOutcome.Right;
}
