namespace DynamoKv.Web.UI.Course.Links;

/// <summary>
/// A lecture that is included with the course. Its length allows five minutes to begin and end, two minutes per
/// question, and one minute for every other step.
/// </summary>
internal sealed record BundledLecture(int Minutes, params ImmutableArray<string> Items)
{
    public static ImmutableArray<BundledLecture> All { get; } =
    [
        new(
            50, "two-calls:problem..replicate", "the-ring:watch..homes", "the-ring:figure", "even-load:watch",
            "even-load:successor..virtual-nodes", "versions-that-disagree:first..at-b", "versions-that-disagree:cem",
            "n-r-w:watch..figure", "always-writeable:watch..comes-back", "always-writeable:figure",
            "merkle-trees:full-copy..tree", "gossip:watch..round", "siblings-and-a-final:techniques"),
        new(
            90, "two-calls:problem..survives", "two-calls:race..both", "the-ring:watch..zero-hop",
            "the-ring:figure..paper", "even-load:watch..figure", "versions-that-disagree:watch..paper",
            "n-r-w:watch..figure", "n-r-w:partition..stale", "always-writeable:watch..handoff-done",
            "merkle-trees:watch..descent", "gossip:watch..figure", "siblings-and-a-final:figure",
            "siblings-and-a-final:techniques"),
    ];

    public string Outline => string.Join(',', Items);

    public string Url => new LectureUrl(Outline).Format();
}
