namespace DynamoKv.Web.UI.Views.Flow.Geometry;

/// <summary>Lays out the diagram vertically: fault names at the top, then client lanes, then node lanes.</summary>
internal sealed class FlowLaneLayout
{
    /// <summary>The maximum number of clients with their own lane. The remaining clients share one lane.</summary>
    public const int MaxClients = 6;

    /// <summary>The diagram height to assume until the browser reports the available height.</summary>
    public const double DefaultAvailableHeight = 500;

    private const int MaxRows = 4;
    private const int MinSharedLaneRows = 2; // Keeps the lanes below from shifting as operations come and go.
    private const double RowHeight = 30; // Fits a bar and its label.
    private const double FirstRowOffset = 22;
    private const double FaultNameHeight = 16;
    private const double MaxNodeGap = 110;
    private const double MinNodeGap = 22;
    private const double LabeledNodeGap = 36; // Leaves space for a message label between two lanes.
    private const double BottomMargin = 26;
    private const double BarGap = 12;
    private const double MinScale = 0.26; // Pixels per unit in a narrow pane.

    private readonly Dictionary<NodeId, double> _laneYByNode = [];

    /// <summary>All lanes, from top to bottom.</summary>
    public ImmutableArray<FlowLane> Lanes { get; private set; } = [];

    public ImmutableArray<FlowFaultShape> FaultBands { get; private set; } = [];

    public ImmutableArray<FlowOperationShape> Operations { get; private set; } = [];

    public double Height { get; private set; }

    /// <summary>Lays out the lanes. Node lanes move closer together when little height is available.</summary>
    /// <param name="viewport">The initial viewport, in which operation labels must fit.</param>
    public static FlowLaneLayout Create(FlowDiagramData data, FlowScale scale, FlowViewport viewport, double availableHeight)
    {
        var lanes = new FlowLaneLayout { FaultBands = LayOutFaultBands(data, scale) };
        var top = 6 + (FaultNameHeight * lanes.FaultBands.Select(band => band.Row + 1).DefaultIfEmpty(0).Max());
        var rows = (int)((availableHeight - top - BottomMargin - (LabeledNodeGap * data.Nodes.Length)) / RowHeight);
        var dedicatedClients = GetClientsWithOwnLane(data, rows);
        var bars =
            data.OperationBars.Select(
                bar =>
                    (Bar: bar, Lane: dedicatedClients.Contains(bar.Client) ? bar.Client! : FlowText.Clients,
                        X1: scale.GetX(bar.FromEvent, bar.From), X2: scale.GetEndX(bar.ToEvent, bar.To)))
            .GroupBy(call => call.Lane, StringComparer.Ordinal).OrderBy(group => group.Key == FlowText.Clients ? 1 : 0).ThenBy(group => group.Key, StringComparer.Ordinal).ToArray();
        var (all, calls) = (new List<FlowLane>(), new List<FlowOperationShape>());
        rows -= bars.Sum(GetMinRows);
        foreach (var group in bars)
        {
            var (first, minRows) = (top + FirstRowOffset, GetMinRows(group));
            var packed = PackIntoRows(group.Select(call => (call.Bar, call.X1, call.X2)), first, viewport, Math.Clamp(minRows + rows, minRows, MaxRows));
            var taken = Math.Max(packed.Max(call => call.Bar.Row) + 1, minRows);
            all.Add(new FlowLane(ClientDisplayName.Format(group.Key), null, first));
            calls.AddRange(packed);
            top += RowHeight * taken;
            rows -= taken - minRows;
        }

        lanes.AddNodeLanes(data.Nodes, top, availableHeight - top - BottomMargin, all);
        lanes.Operations = [.. calls.Select(call => call with { EntryY = lanes.GetLaneY(call.Bar.Operation.Entry) })];
        lanes.Lanes = [.. all];
        return lanes;
    }

    private static int GetMinRows<T>(IGrouping<string, T> lane) => lane.Key == FlowText.Clients ? MinSharedLaneRows : 1;

    private static HashSet<string?> GetClientsWithOwnLane(FlowDiagramData data, int rows)
    {
        var clients = data.OperationBars.Select(bar => bar.Client).OfType<string>().Distinct().Order(StringComparer.Ordinal).ToArray();
        return [.. clients.Take(Math.Min(MaxClients, clients.Length <= rows ? rows : Math.Max(0, rows - MinSharedLaneRows)))];
    }

    /// <summary>Returns the y coordinate of a node's lane, or the bottom of the diagram for an unknown node.</summary>
    public double GetLaneY(NodeId node) => _laneYByNode.GetValueOrDefault(node, Height - BottomMargin);

    private void AddNodeLanes(ImmutableArray<NodeId> nodes, double top, double availableHeight, List<FlowLane> all)
    {
        var gap = Math.Clamp(availableHeight / Math.Max(1, nodes.Length), MinNodeGap, MaxNodeGap);
        for (var index = 0; index < nodes.Length; index++)
        {
            var y = top + (gap * 0.5) + (gap * index);
            _laneYByNode[nodes[index]] = y;
            all.Add(new FlowLane(nodes[index].Value, nodes[index], y));
        }

        Height = top + (gap * Math.Max(1, nodes.Length)) + BottomMargin;
    }

    /// <summary>Puts overlapping bars in separate rows. If all rows are taken, uses the earliest free row.</summary>
    private static List<FlowOperationShape> PackIntoRows(
        IEnumerable<(FlowOperationBar Bar, double X1, double X2)> bars, double first, FlowViewport viewport, int rows)
    {
        var ends = new double[rows];
        var packed = new List<FlowOperationShape>();
        foreach (var (bar, x1, x2) in bars.OrderBy(bar => bar.X1))
        {
            var anchor = viewport.GetLabelAnchor(x1, x2);
            var labelWidth = EstimateLabelWidth(bar) / viewport.Zoom;
            var (left, right) = anchor == FlowAnchor.Start
                ? (x1, Math.Max(x2, x1 + labelWidth))
                : (Math.Min(x1, x2 - labelWidth), x2);
            var row = Array.FindIndex(ends, end => end <= left);
            row = row >= 0 ? row : Array.IndexOf(ends, ends.Min());
            ends[row] = Math.Max(ends[row], right + (BarGap / viewport.Zoom));
            packed.Add(new FlowOperationShape(bar with { Row = row }, x1, x2, first + (row * RowHeight), 0) { Anchor = anchor });
        }

        return packed;
    }

    /// <summary>Estimates the width of a bar's label in a narrow pane without zoom.</summary>
    private static double EstimateLabelWidth(FlowOperationBar bar) => FlowLabel.EstimateWidth(FlowFormatter.FormatLabel(bar)) / MinScale;

    private static ImmutableArray<FlowFaultShape> LayOutFaultBands(FlowDiagramData data, FlowScale scale)
    {
        var ends = new List<double>();
        var placed = new List<FlowFaultShape>();
        foreach (var band in data.FaultBands)
        {
            var (x1, x2) = (scale.GetX(band.FromEvent, band.From), scale.GetEndX(band.ToEvent, band.To));
            var labelWidth = FlowFaultShape.GetShortName(band).Length * 10;
            // Near the right edge, shift the fault's name to the left of its band.
            var row = ends.FindIndex(end => end <= Math.Min(x1, FlowScale.Width - labelWidth));
            if (row < 0)
            {
                row = ends.Count;
                ends.Add(0);
            }

            ends[row] = Math.Max(x2, x1 + labelWidth);
            placed.Add(new FlowFaultShape(band, x1, x2, Math.Min(row, 3)));
        }

        return [.. placed];
    }
}
