namespace DynamoKv.Engine.Lessons.Steps;

/// <summary>
/// Declares what a step's picture must show, as fragments of its visible text and accessible labels. A check of the
/// rendered picture keeps the step's text and the picture from drifting apart.
/// </summary>
/// <param name="Shows">The fragments that must be present.</param>
/// <param name="Hides">The fragments that must be absent.</param>
internal sealed record ExpectedPicture(ImmutableArray<string> Shows, ImmutableArray<string> Hides)
{
    public static ExpectedPicture None { get; } = new([], []);

    public bool IsEmpty => Shows.IsEmpty && Hides.IsEmpty;
}
