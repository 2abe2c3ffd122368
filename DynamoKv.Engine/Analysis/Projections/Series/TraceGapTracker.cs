// Intervals in which no events were received from a member of a live cluster.

namespace DynamoKv.Engine.Projections.Series;

/// <summary>An interval in which no events were received from a member of a live cluster.</summary>
/// <param name="Until">The end time, or null if the gap is still open.</param>
internal sealed record TraceGap(NodeId Node, Instant From, Instant? Until)
{
    /// <summary>Returns true if the gap contains the entire interval.</summary>
    public bool Covers(Instant from, Instant until) => From <= from && (Until is not { } end || end >= until);
}

/// <summary>
/// Tracks gaps in each live node's events. A gap starts when the node is discovered or its event stream is lost, and
/// ends when the node sends its rows.
/// </summary>
internal sealed class TraceGapTracker
{
    /// <summary>The number of recent gaps that live plots show.</summary>
    private const int MaxGaps = 300;
    private readonly List<TraceGap> _gaps = [];

    public IReadOnlyList<TraceGap> Gaps => _gaps;

    public void Add(WorldEvent.OfLive liveEvent, Instant at)
    {
        switch (liveEvent)
        {
            case WorldEvent.MemberFound or WorldEvent.TraceMissing { Events: null } when FindOpenGapIndex(liveEvent.Node) < 0:
                Open(liveEvent.Node, at);
                break;
            case WorldEvent.RowsShown or WorldEvent.MemberGone when FindOpenGapIndex(liveEvent.Node) is >= 0 and var open:
                _gaps[open] = _gaps[open] with { Until = at };
                break;
            default:
                break;
        }
    }

    public void Open(NodeId node, Instant at)
    {
        _gaps.RemoveRange(0, _gaps.Count == MaxGaps ? 1 : 0);
        _gaps.Add(new TraceGap(node, at, null));
    }

    private int FindOpenGapIndex(NodeId node) => _gaps.FindLastIndex(gap => gap.Node == node && gap.Until is null);
}
