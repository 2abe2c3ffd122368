using DynamoKv.Engine.RunRecords;

namespace DynamoKv.Web.UI.Player.Demos;

/// <summary>A caption of a demo.</summary>
/// <param name="Line">The caption, and the time at which it appears.</param>
/// <param name="ShownAt">The time by which everything in the caption has happened. Selecting it goes there.</param>
internal sealed record DemoStep(StoryLine Line, Instant ShownAt)
{
    public Instant Start => Instant.After(Line.At);
}
