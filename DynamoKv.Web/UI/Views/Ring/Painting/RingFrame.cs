namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>The positions of the ring, its nodes and its insets.</summary>
/// <param name="Size">The size of the picture. It is taller than the available space if nothing else fits.</param>
/// <param name="Radius">The radius of the middle of the band.</param>
public sealed record RingFrame(Extent Size, Point Center, double Radius)
{
    public const double BandWidth = 14;

    /// <summary>The box of each node, in the order of <see cref="RingLayout.Nodes"/>.</summary>
    public ImmutableArray<Bounds> Nodes { get; init; } = [];

    /// <summary>True if the nodes inside the ring are cards, and false if they are discs.</summary>
    public bool HasCards { get; init; }

    /// <summary>True if the picture has room for contexts, each replica's response and other keys.</summary>
    public bool IsDetailed { get; init; }

    internal ImmutableArray<RingInset> Insets { get; init; } = [];

    /// <summary>The areas over which the cards are spread, one per side of a partition. Empty for a ring.</summary>
    internal ImmutableArray<Bounds> Sides { get; init; } = [];

    /// <summary>The route between every two spread cards, in each direction. Empty for a ring.</summary>
    internal ImmutableArray<MessageRoute> Routes { get; init; } = [];

    internal bool IsSpread => !Sides.IsEmpty;

    internal Bounds Area => new(0, 0, Size.Width, Size.Height);

    internal IEnumerable<Bounds> Boxes => Nodes.Concat(Insets.Select(inset => inset.Box));

    public Point At(double turn, double offset = 0) => Center.Orbit(turn, Radius + offset);

    /// <summary>Returns the SVG path of a clockwise arc. The start and span are fractions of the circle.</summary>
    public string Arc(double from, double span, double offset = 0) =>
        RingGeometry.BuildArcPath(Center, from, span, Radius + offset);

    internal Bounds GetSideAround(Bounds box) => Sides.FirstOrDefault(box.Overlaps, Area);
}
