// The positioned shapes of the space-time diagram.
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow.Geometry;

/// <summary>A horizontal lane for a node or for clients.</summary>
/// <param name="Node">The node, or null for a client lane.</param>
/// <param name="Y">The y coordinate of the lane, or of the first row of a client lane.</param>
public sealed record FlowLane(string Name, NodeId? Node, double Y);

/// <summary>A message, drawn as a line that starts on its sender's lane.</summary>
public sealed record FlowMessageLine(FlowMessage Message, double X1, double Y1, double X2, double Y2);

/// <summary>An event, drawn as a dot on its node's lane.</summary>
public sealed record FlowEventDot(FlowEventMark Mark, double X, double Y);

/// <summary>The layout of a node state interval, such as downtime, on the node's lane.</summary>
public sealed record FlowSpanShape(FlowSpan Span, double X1, double X2, double Y)
{
    /// <summary>The minimum zoom, in pixels per unit, at which the span's label fits.</summary>
    public double MinLabelZoom { get; init; }
}

/// <summary>A fault, drawn as a band in the background.</summary>
/// <param name="Row">The zero-based row that contains the fault's name.</param>
public sealed record FlowFaultShape(FlowFaultBand Band, double X1, double X2, int Row)
{
    private const int MaxNameLength = 60;

    public double Baseline => 12 + (16 * Row);

    public (double Y, double Height) GetShadedArea(double height) => Band.IsLinkFault ? (Baseline - 12, 16) : (0, height);

    public string Name => GetShortName(Band);

    /// <summary>Returns a fault's name without its parameters, which appear in the tooltip.</summary>
    public static string GetShortName(FlowFaultBand band) =>
        FlowSceneLabelLayout.Truncate(band.Description.Split([":", " ("], StringSplitOptions.None)[0], MaxNameLength);

    /// <summary>The minimum zoom, in pixels per unit, at which the fault's name fits.</summary>
    public double MinLabelZoom { get; init; }
}

/// <summary>An operation, drawn as a bar on its client's lane.</summary>
/// <param name="EntryY">The y coordinate of the node that received the request.</param>
public sealed record FlowOperationShape(FlowOperationBar Bar, double X1, double X2, double Y, double EntryY)
{
    /// <summary>The x coordinates of the request and response lines between the bar and its entry node.</summary>
    public IEnumerable<double> ConnectorXs => [.. Bar.FromEvent > 0 ? [X1] : Array.Empty<double>(), .. Bar.To is not null ? [X2] : Array.Empty<double>()];

    /// <summary>The minimum zoom, in pixels per unit, at which the operation's label fits.</summary>
    public double MinLabelZoom { get; init; }

    public FlowAnchor Anchor { get; init; }

    public double LabelX => Anchor == FlowAnchor.Start ? X1 : X2;

    public double LabelY => Y - 10;
}

/// <summary>A tick on the time axis.</summary>
/// <param name="MinLabelZoom">The minimum zoom, in pixels per unit, at which the label fits.</param>
public sealed record FlowTick(double X, string Name, double MinLabelZoom);

/// <summary>A step of the counterexample for a failed assertion. Steps are numbered from 1.</summary>
public sealed record FlowCounterexampleStep(int Number, long Event, double X, double Y);

/// <summary>The level of detail at which messages are drawn.</summary>
public enum FlowDetail
{
    /// <summary>Each message is a separate line, with a label if space allows.</summary>
    SeparateLines,

    /// <summary>Messages are merged into a few paths and cannot be hovered individually.</summary>
    MergedPaths,
}
