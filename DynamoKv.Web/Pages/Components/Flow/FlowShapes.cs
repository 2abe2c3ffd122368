// The shapes of the space-time diagram, each with what it stands for.
namespace DynamoKv.Web.Components.Flow;

/// <summary>A lane: of a node, or of clients.</summary>
/// <param name="Name">What is written before it.</param>
/// <param name="Node">The node; null: it is of clients.</param>
/// <param name="Y">Its line; of clients the first row.</param>
public sealed record FlowLane(string Name, NodeId? Node, double Y);

/// <summary>A message as a line from its sender's lane.</summary>
public sealed record FlowLine(FlowMessage Message, double X1, double Y1, double X2, double Y2);

/// <summary>Something that happened, as a dot on its lane.</summary>
public sealed record FlowDot(FlowMark Mark, double X, double Y);

/// <summary>A while on a lane.</summary>
public sealed record FlowStretch(FlowSpan Span, double X1, double X2, double Y)
{
    /// <summary>From which magnification on, in pixels a unit, there is room for its word.</summary>
    public double Fits { get; init; }
}

/// <summary>A fault behind everything.</summary>
/// <param name="Row">In which row its name is written, from 0.</param>
public sealed record FlowBackdrop(FlowBand Band, double X1, double X2, int Row)
{
    private const int MaxName = 60;

    /// <summary>The line on which its name stands.</summary>
    public double Baseline => 12 + (16 * Row);

    /// <summary>Where its ground begins, and how high it is.</summary>
    /// <param name="height">Of the picture.</param>
    public (double Y, double Height) Ground(double height) => Band.IsSlight ? (Baseline - 12, 16) : (0, height);

    /// <summary>Its name.</summary>
    public string Name => NameOf(Band);

    /// <summary>What a fault is called in the picture: its numbers are told to whoever points at it.</summary>
    public static string NameOf(FlowBand band)
    {
        ArgumentNullException.ThrowIfNull(band);
        return FlowLabelPlaces.Short(band.Description.Split([":", " ("], StringSplitOptions.None)[0], MaxName);
    }

    /// <summary>From which magnification on, in pixels a unit, there is room for its name.</summary>
    public double Fits { get; init; }
}

/// <summary>An operation as a bar on the lane of its client.</summary>
/// <param name="EntryY">The line of the node where it enters.</param>
public sealed record FlowCall(FlowBar Bar, double X1, double X2, double Y, double EntryY)
{
    /// <summary>Where lines lead from it to its node: when it entered there, and when it was over.</summary>
    public IEnumerable<double> Ends => [.. Bar.FromEvent > 0 ? [X1] : Array.Empty<double>(), .. Bar.To is not null ? [X2] : Array.Empty<double>()];

    /// <summary>From which magnification on, in pixels a unit, there is room for its words.</summary>
    public double Fits { get; init; }

    /// <summary>Whether its words, which stand above it, begin where it begins or end where it ends.</summary>
    public FlowAnchor Anchor { get; init; }

    /// <summary>Where its words are fastened.</summary>
    public double WordX => Anchor == FlowAnchor.Start ? X1 : X2;

    /// <summary>The line on which its words stand.</summary>
    public double WordY => Y - 10;
}

/// <summary>A time below the picture.</summary>
/// <param name="Fits">From which magnification on, in pixels a unit, there is room for it.</param>
public sealed record FlowTick(double X, string Name, double Fits);

/// <summary>A step of the path that shows why an assertion failed.</summary>
/// <param name="Number">Counts from 1.</param>
/// <param name="Event">The entry.</param>
public sealed record FlowStep(int Number, long Event, double X, double Y);

/// <summary>How much of each message is drawn.</summary>
public enum FlowDetail
{
    /// <summary>Lines, each with its word where there is room.</summary>
    Lines,

    /// <summary>Lines that are drawn together: one can't be pointed at.</summary>
    Strands,
}
