using DynamoKv.Web.UI.Views.Labels;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow.Request;

/// <summary>The last two requests of a slide or lesson on one time axis, with the values that the nodes held.</summary>
/// <param name="End">The end of the slide's run, so that the axis keeps its scale during playback.</param>
internal sealed record SlideTimeline(
    ImmutableArray<RequestFlow> Requests, ImmutableArray<SlideTimeline.HeldValue> Values, Instant End)
{
    private const int MaxRequests = 2;

    private static readonly SlideTimeline Empty = new([], [], default);

    /// <summary>True to omit the reads for which the client did not wait, as a slide does.</summary>
    public bool IsBrief { get; private init; }

    public string Summary => string.Join(' ', Requests.Select(request => request.Summary));

    /// <summary>The nodes that received a request or a message.</summary>
    public IEnumerable<RequestFlow.Participant> Lanes => Requests
        .SelectMany(flow => flow.Lanes.Where(lane =>
            lane.Node == flow.Request.Operation.Entry || flow.Arrows.Any(arrow => arrow.Receiver == lane.Node)))
        .DistinctBy(lane => lane.Node).OrderBy(lane => lane.Node.Value, StringComparer.Ordinal);

    public IEnumerable<FlowMessage> Messages => Requests.SelectMany(
        flow => flow.Arrows.Where(arrow => arrow.Sender != arrow.Receiver && Matters(flow, arrow)));

    /// <summary>Returns no requests if the stage has no timeline, or if a hint needs the detailed picture.</summary>
    /// <param name="tracker">A tracker that no other view uses, because it caches only one request.</param>
    public static SlideTimeline Create(ViewContext context, KeyRequestTracker tracker)
    {
        if (context is not { Stage.TimelineStart: { } start, Key: { } key })
        {
            return Empty;
        }

        var traced = tracker.Read(context.Session, context.Cursor, key)
            .Where(request => request.Entries[0].Number > start).TakeLast(MaxRequests).ToArray();
        ImmutableArray<RequestFlow> flows =
        [
            .. traced.Select(one =>
                tracker.GetAt(context.Session, context.Cursor, key, context.ClientNames, one.Request.Operation).Flow!),
        ];
        return flows.IsEmpty || flows.Any(flow => !flow.Handoffs.IsEmpty)
            ? Empty
            : new SlideTimeline(flows, [.. ListValues(context, key, traced)], context.Session.Now)
            {
                IsBrief = context.Stage.IsSlide,
            };
    }

    /// <summary>True for a message that delivers a value, and for a round trip for which a client waited.</summary>
    private bool Matters(RequestFlow flow, FlowMessage message)
    {
        bool IsAwaited(FlowMessage one) => flow.RespondedAt is not { } time || flow.GetEnd(one) <= time;
        return message.Style switch
        {
            MessageStyle.ReplicaRead or MessageStyle.Response or MessageStyle.ReadRepair when !IsBrief => true,
            MessageStyle.Acknowledgement or MessageStyle.Response => IsAwaited(message),
            MessageStyle.ReplicaRead => flow.Client.IsWaiting || flow.Client.HasFailed
                || flow.Arrows.Any(reply => reply.Sender == message.Receiver && IsAwaited(reply)),
            _ => flow.Request is not ClientRequest.Get || IsAwaited(message)
                || flow.Repairs.Any(repair => repair.Node == message.Receiver),
        };
    }

    private static IEnumerable<HeldValue> ListValues(ViewContext context, Key key, TracedRequest[] requests)
    {
        var current = StoredValueLabels.Collect(context.Snapshot, key, context.Options.VersionMode).Values
            .SelectMany(labels => labels).Where(label => !label.IsOutdated).Select(label => label.Dot).ToHashSet();
        HeldValue Describe(NodeId node, Instant? storedAt, SiblingSet versions) => new(
            node, storedAt, ClientMarkBuilder.FormatValues(versions, requests[0], context.Now),
            IsStale: !versions.Siblings.Any(version => current.Contains(version.Dot)));

        var initial = from node in requests[0].InitialSnapshot!.Nodes.Values
                      where node.Rows.ContainsKey(key)
                      select Describe(node.Id, null, node.Rows[key]);
        return initial.Concat(
            from entry in requests.SelectMany(request => request.Entries)
            let stored = entry.What as TraceEvent.VersionsStored
            where stored is not null
            select Describe(entry.Node!.Value, entry.HappenedAt, stored.Versions));
    }

    /// <summary>What a node held from some moment onward.</summary>
    /// <param name="StoredAt">Null if the node held the values before the first request.</param>
    internal sealed record HeldValue(NodeId Node, Instant? StoredAt, ImmutableArray<RequestValue> Values, bool IsStale);
}
