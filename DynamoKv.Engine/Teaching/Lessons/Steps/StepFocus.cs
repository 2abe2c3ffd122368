namespace DynamoKv.Engine.Lessons.Steps;

/// <summary>The key, nodes and plot to select during a lesson step, so that the views match the step text.</summary>
/// <param name="Key">The key to select, or null to follow the key that requests use.</param>
/// <param name="Node">The node to select, or null to keep the current selection.</param>
/// <param name="With">The node to compare with, or null for any node.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record StepFocus(Key? Key, NodeId? Node, NodeId? With)
{
    public static StepFocus None { get; } = new(null, null, null);

    /// <summary>
    /// The key that a prediction asks about, if any. The ring marks the key's position but hides its replicas until the
    /// answer is revealed.
    /// </summary>
    public Key? Asks { get; init; }

    /// <summary>True to show each range's owner on the ring, useful when there are too many tokens to draw.</summary>
    public bool HasOwners { get => ShowsOwners == true; init => ShowsOwners = value ? true : null; }

    /// <summary>Whether each node's share of the ring is listed, or null to keep the previous step's choice.</summary>
    internal bool? ShowsOwners { get; init; }

    /// <summary>False to leave requests that arrived before this step off the ring. Later steps ignore it.</summary>
    internal bool? ShowsEarlierRequest { get; init; }

    /// <summary>The plot to show first, or null for the default order.</summary>
    public PlotKind? Plot { get; init; }

    /// <summary>Whether the ring and its tokens are drawn, or null to keep the previous step's choice.</summary>
    internal bool? ShowsTokens { get; init; }

    /// <summary>Whether background traffic is drawn, or null to keep the previous step's choice.</summary>
    internal bool? ShowsBackground { get; init; }

    /// <summary>False to leave replicas and quorums out of this step's picture. Later steps ignore it.</summary>
    internal bool? ShowsReplicas { get; init; }

    /// <summary>True to start a timeline in the flow view, false to end it, or null to continue it.</summary>
    internal bool? StartsTimeline { get; init; }
}
