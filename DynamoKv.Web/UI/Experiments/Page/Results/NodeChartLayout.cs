using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Experiments.Timelines.ByNode;
using DynamoKv.Web.UI.Shared.Charts;

namespace DynamoKv.Web.UI.Experiments.Page.Results;

/// <summary>The lanes, positions and labels of one metric by node in one run, for the page and the report.</summary>
internal sealed class NodeChartLayout
{
    private const int MaxTickSteps = 5;

    /// <summary>The palest shade of a value above zero, which keeps a rare failure visible.</summary>
    private const double MinShade = 0.08;

    private readonly NodeTimeline _run;
    private readonly MetricDefinition _metric;
    private readonly double _axisLength; // In microseconds.
    private readonly double _scale;

    /// <param name="minSeconds">The length of the time axis of the other charts.</param>
    public NodeChartLayout(NodeTimeline run, MetricDefinition metric, double minSeconds = 0)
    {
        (_run, _metric, _axisLength) = (run, metric, Math.Max(run.Length, minSeconds * 1e6));
        Lanes = NodeLane.List(run, metric);
        _scale = metric.Unit == MetricUnit.Share ? 1 : Math.Max(1, Lanes.Max(lane => lane.Intervals.Max()) ?? 0);
    }

    public List<NodeLane> Lanes { get; }

    public IEnumerable<RunPeriod> Periods => _run.Periods.Select(period => period.Period);

    public bool ShowsFailures => NodeMetricCatalog.CountsFailures(_metric);

    /// <summary>The values at the two ends of the color scale.</summary>
    public (string Low, string High) Scale =>
        (ImpactNumbers.Format(_metric.Unit, 0), ImpactNumbers.Format(_metric.Unit, _scale));

    /// <summary>Sets the width of an interval.</summary>
    public string TrackStyle => TextTemplate.Format("--cell:{0:0.####}%", 100 * _run.Width / _axisLength);

    public static string GetName(NodeLane lane) =>
        lane.Node ?? TextTemplate.Format(NodeChartText.Others, lane.NodeCount);

    public static string GetName(NodeSpanKind kind) => kind switch
    {
        NodeSpanKind.Down => NodeChartText.Down,
        NodeSpanKind.Absent => NodeChartText.Absent,
        _ => NodeChartText.Fault,
    };

    public static string FormatTime(double seconds) => ChartNumbers.FormatTick(seconds, "s");

    /// <summary>Returns an interval's bounds in seconds.</summary>
    public (double From, double Until) GetTime(int interval) =>
        (interval * _run.Width / 1e6, _run.GetGrid().GetEnd(interval) / 1e6);

    public IEnumerable<(string Style, string Text)> ListTicks()
    {
        var seconds = _axisLength / 1e6;
        var step = ValueAxis.ListSteps(seconds / MaxTickSteps, [1, 2, 5]).First();
        return Enumerable.Range(0, (int)((seconds / step) + 1e-6) + 1).Select(index =>
            (TextTemplate.Format("left:{0:0.##}%", 100 * index * step / seconds), FormatTime(index * step)));
    }

    /// <summary>Returns a cell's shade. A cell without a value has no color, not even that of zero.</summary>
    public string GetCellStyle(double? value) => value is { } known
        ? TextTemplate.Format("--shade:{0:0}%", known > 0 ? 100 * Math.Clamp(known / _scale, MinShade, 1) : 0)
        : "background:none";

    public string GetSpanStyle(NodeSpan span) => TextTemplate.Format(
        "left:{0:0.##}%;width:{1:0.##}%", 100 * span.From / _axisLength, 100 * (span.Until - span.From) / _axisLength);

    /// <summary>Lists a lane's faults and outages with their times. Empty if it has none.</summary>
    public static string DescribeSpans(NodeLane lane) =>
        string.Join("; ", lane.Spans.Select(span => TextTemplate.Format(
            NodeChartText.Span, GetName(span.Kind), FormatTime(span.From / 1e6), FormatTime(span.Until / 1e6))));

    public string FormatInterval(NodeLane lane, int interval) =>
        Format(lane, lane.Intervals[interval], interval * _run.Width, _run.GetGrid().GetEnd(interval));

    public string DescribeInterval(NodeLane lane, int interval) => TextTemplate.Format(
        NodeChartText.Cell, GetName(lane), FormatTime(GetTime(interval).From), FormatInterval(lane, interval));

    public string FormatPeriod(NodeLane lane, int period) =>
        Format(lane, lane.Periods[period], _run.Periods[period].From, _run.Periods[period].Until);

    /// <summary>Returns true for the value that exceeds all others of the period that compares nodes.</summary>
    public bool IsHighest(NodeLane lane, int period) => period == _run.GetComparedPeriod() && lane.Periods[period] > 0
        && Lanes.Count(other => other.Periods[period] >= lane.Periods[period]) == 1;

    /// <summary>Returns the lane with the highest value in any period, and the middle of its highest cells.</summary>
    public (int Lane, int Interval) FindPeak()
    {
        var (index, lane) = Lanes.Index().MaxBy(one => one.Item.Periods.Max() ?? -1);
        var highest = lane.Intervals.Max();
        var peaks = lane.Intervals.Index().Where(cell => Nullable.Equals(cell.Item, highest)).ToList();
        return (index, peaks[peaks.Count / 2].Index);
    }

    private string Format(NodeLane lane, double? value, long from, long until)
    {
        if (value is { } known)
        {
            var text = ImpactNumbers.Format(_metric.Unit, known);
            return lane.Node is null && known > 0 ? TextTemplate.Format(NodeChartText.AtMost, text) : text;
        }

        var outage = lane.Spans.FirstOrDefault(
            span => span.Kind != NodeSpanKind.Fault && span.From < until && span.Until > from);
        return outage is null ? "–" : GetName(outage.Kind);
    }
}
