namespace DynamoKv.Engine.Testing;

/// <summary>A line for the story of a run.</summary>
/// <param name="Text">A sentence, or the test's own text.</param>
/// <param name="AttemptsBefore">The number of requests sent earlier, which orders lines with the same time.</param>
internal sealed record WorldNote(TimeSpan At, WorldNoteKind Kind, string Text, int AttemptsBefore)
{
    /// <summary>The read that ended a conditional write, if no attempt records it. It replaces the text.</summary>
    public ClientAttempt? Check { get; init; }
}
