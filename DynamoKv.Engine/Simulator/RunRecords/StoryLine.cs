namespace DynamoKv.Engine.RunRecords;

/// <summary>One line in the story of a failure.</summary>
/// <param name="At">The simulated time since the start of the run.</param>
internal sealed record StoryLine(TimeSpan At, string Text)
{
    /// <summary>The number of the event that the line describes, or null if only its time is known.</summary>
    public long? Event { get; init; }

    public bool IsFault { get; init; }

    /// <summary>The complete values of a line that shortens or omits one of them.</summary>
    public IEnumerable<string> FullValues { get; init; } = [];
}
