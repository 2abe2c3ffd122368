using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.RunRecords;

namespace DynamoKv.Web.UI.Experiments.Hunting;

/// <summary>The result of a hunt that a page started.</summary>
public sealed class PageHuntResult
{
    internal PageHuntResult(HuntResult hunt, ImmutableArray<StoryLine> story, bool reachedTimeLimit) =>
        (Hunt, Story, ReachedTimeLimit) = (hunt, story, reachedTimeLimit);

    internal HuntResult Hunt { get; }

    /// <summary>The story of the smallest failure. Empty if the hunt found none.</summary>
    internal ImmutableArray<StoryLine> Story { get; }

    /// <summary>True if the time limit, rather than the user, stopped the hunt early.</summary>
    internal bool ReachedTimeLimit { get; }
}
