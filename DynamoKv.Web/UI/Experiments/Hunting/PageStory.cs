using DynamoKv.Engine.RunRecords;

namespace DynamoKv.Web.UI.Experiments.Hunting;

/// <summary>The story of a failure. The wrapper exists because component parameters must be public.</summary>
public sealed class PageStory
{
    internal PageStory(ImmutableArray<StoryLine> lines) => Lines = lines;

    internal ImmutableArray<StoryLine> Lines { get; }
}
