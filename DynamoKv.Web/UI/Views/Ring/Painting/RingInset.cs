namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>A box beside the ring, such as a client's card or the quorum.</summary>
/// <param name="Corner">The preferred corner of the picture, from (0, 0) at the top left to (1, 1).</param>
internal sealed record RingInset(Extent Size, Point Corner, Action<Drawing, Bounds> Paint)
{
    /// <summary>The node that an arrow from this box points at, if any.</summary>
    public NodeId? PointsAt { get; init; }

    /// <summary>The node that the box stays close to when the cards are spread.</summary>
    public NodeId? Near { get; init; }

    /// <summary>The node that the box describes. During a partition, the box stays on that node's side.</summary>
    public NodeId? Owner { get; init; }

    /// <summary>Whether the box belongs in the left half of spread cards, or null if either half will do.</summary>
    public bool? IsLeft { get; init; }

    public bool IsMagnifier { get; init; }

    public bool IsLegend { get; init; }

    /// <summary>True if the box labels the links between sides. It moves to the wall if it fits there.</summary>
    public bool HasSideLinks { get; init; }

    /// <summary>True to keep the box out of the corners around the ring, so that a list stays in order.</summary>
    public bool IsListed { get; init; }

    public Bounds Box { get; init; }
}
