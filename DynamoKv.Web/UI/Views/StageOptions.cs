namespace DynamoKv.Web.UI.Views;

/// <summary>
/// Presents a view to a student or an audience. On a stage, a view draws only its picture and fills its container
/// without scrolling.
/// </summary>
public sealed record StageOptions
{
    public static StageOptions Default { get; } = new();

    /// <summary>The name of the client that sent each scripted request.</summary>
    public ImmutableDictionary<OperationId, string> ClientNames { get; init; } = [];

    /// <summary>True if every request without a named client comes from the viewer, as in a private lesson.</summary>
    public bool HasSingleUser { get; init; }

    /// <summary>False to draw the nodes without the ring and its tokens, before a lesson introduces them.</summary>
    public bool ShowsTokens { get; init; } = true;

    /// <summary>True to draw gossip and other background traffic.</summary>
    public bool ShowsBackground { get; init; }

    /// <summary>The ring omits a request that arrived at or before this event. 0 omits none.</summary>
    internal long RequestsHiddenThrough { get; init; }

    /// <summary>The event after which requests share one timeline, or null to draw one request at a time.</summary>
    internal long? TimelineStart { get; init; }

    /// <summary>True on a slide that was written for a lecture, whose picture has fewer details.</summary>
    internal bool IsSlide { get; init; }

    /// <summary>False to name no replicas and no quorum, before a lesson introduces them.</summary>
    internal bool ShowsReplicas { get; init; } = true;

    /// <summary>What the current lesson step names, or null outside a lesson.</summary>
    internal StageSubject? Subject { get; init; }
}
