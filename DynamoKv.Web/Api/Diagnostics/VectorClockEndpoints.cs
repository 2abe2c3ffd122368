using DynamoKv.Engine.Listings;
using DynamoKv.Web.Api.Events;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Api.Runs;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Api.Diagnostics;

/// <summary>Maps GET /vector-clock and GET /vector-clock/compare/{target_node}.</summary>
internal static class VectorClockEndpoints
{
    private const int MaxConflicts = 100;
    private const int MaxEvents = 100;

    private const int MaxScannedEntries = 5_000;

    private const int MaxRows = NodeStorageInfo.MaxRowsForMergedClock;

    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapApi("GET", "/vector-clock", GetClockAsync, ApiQueryParameters.QueriedNode)
            .Describe<ClockAnswer>(ApiTag.Diagnostics, "getVectorClock", "Get a node's vector clock",
                "Returns a vector clock that merges the clocks of all keys on the node, the node's most recent "
                + "events, and the keys that have siblings. On a real node, only the first 10,000 keys are examined.", 400, 404);
        routes.MapApi("GET", "/vector-clock/compare/{target_node}", CompareAsync, ApiQueryParameters.QueriedNode).Describe<ClockComparisonAnswer>(
            ApiTag.Diagnostics, "compareVectorClocks", "Compare the vector clocks of two nodes",
            "Reads every key on the source node and the target node, and compares them. "
            + "The source is the node specified by 'via', or by "
            + "default the first node that is up. Returns 503 if the two nodes cannot reach each other.",
            400, 404, 503, 504);
    }

    private static async Task<IResult> GetClockAsync(ApiRequestContext call)
    {
        var (tick, viewer) = (call.Session.Current, call.GetReportingNode());
        var rows = await ReadRowsAsync(call, viewer);
        var clock = ApiDtoMapper.ToCounterMap(MergeClocks(rows));
        var conflicts = rows.Where(row => row.Versions.Siblings.Length > 1).Take(MaxConflicts)
            .Select(row => new ConflictInfo(row.Key.Text, ApiDtoMapper.ToSiblingInfos(row.Versions))).ToList();
        return JsonBodyResult.Create(new ClockAnswer(
            viewer.Value, clock, new NodeEvents(GetRecentNodeEvents(call, viewer), viewer.Value, clock, ApiDtoMapper.ToNodeNames(tick.Head.Nodes.Keys)), conflicts, call.UnixTimeNow,
            rows.Count < MaxRows
                ? $"Node {viewer} stores {rows.Count} {(rows.Count == 1 ? "key" : "keys")}, including "
                    + $"{conflicts.Count} with siblings."
                : $"Examined the first {MaxRows:N0} keys on node {viewer} and found {conflicts.Count} with siblings."));
    }

    private static List<EventInfo> GetRecentNodeEvents(ApiRequestContext call, NodeId node)
    {
        var last = call.Session.Current.Playback.LastEvent;
        var first = Math.Max(1, last - MaxScannedEntries + 1);
        return [.. call.Session.ReadLog(first, (int)(last - first + 1))
            .Where(entry => entry.Node == node && entry.What is not WorldEvent).TakeLast(MaxEvents).Select(entry => EventDtoMapper.ToEventInfo(entry))];
    }

    private static async Task<IResult> CompareAsync(ApiRequestContext call)
    {
        var source = call.GetReportingNode();
        var target = call.ResolveTargetNode(source, (string)call.Http.Request.RouteValues["target_node"]!);
        var (sourceClock, targetClock) = (VectorClock.Empty, VectorClock.Empty);
        var (isSourceAhead, isTargetAhead) = (false, false);
        var conflicts = new List<ConflictInfo>();
        await foreach (var row in ReplicaComparer.CompareAsync(call.Session, source, target, call.CancellationToken))
        {
            // Merged clocks cannot decide the relationship, because a later write to any key hides a missed one.
            isSourceAhead |= row.NeedsPush;
            isTargetAhead |= row.NeedsPull;
            (sourceClock, targetClock) = (sourceClock.Merge(row.Source.Context), targetClock.Merge(row.Target.Context));
            if (row is { NeedsPull: true, NeedsPush: true } && conflicts.Count < MaxConflicts)
            {
                conflicts.Add(new ConflictInfo(row.Key.Text, ApiDtoMapper.ToSiblingInfos(row.Merged)));
            }
        }

        var relationship = (isSourceAhead, isTargetAhead) switch
        {
            (true, true) => "concurrent",
            (true, false) => "after",
            (false, true) => "before",
            _ => "equal",
        };
        return JsonBodyResult.Create(new ClockComparisonAnswer(
            source.Value, target.Value, ApiDtoMapper.ToCounterMap(sourceClock), ApiDtoMapper.ToCounterMap(targetClock),
            relationship, conflicts, call.UnixTimeNow));
    }

    /// <summary>Returns the direction of each key that differs among the rows within the limit.</summary>
    public static ValueTask<Dictionary<Key, string>> GetDirectionsAsync(
        ApiRequestContext call, NodeId source, NodeId target) =>
        ReplicaComparer.CompareAsync(call.Session, source, target, call.CancellationToken)
            .Take(GetRowLimit(call)).Where(row => row.Direction is not null)
            .ToDictionaryAsync(row => row.Key, row => row.Direction!, cancellationToken: call.CancellationToken);

    /// <summary>Reads a node's rows, up to <see cref="MaxRows"/> on a real node.</summary>
    public static Task<IReadOnlyList<NodeRow>> ReadRowsAsync(ApiRequestContext call, NodeId node) =>
        RowScanner.ReadFirstRowsAsync(call.Session.Rows, node, GetRowLimit(call), call.CancellationToken);

    public static VectorClock MergeClocks(IReadOnlyList<NodeRow> rows) =>
        rows.Aggregate(VectorClock.Empty, (clock, row) => clock.Merge(row.Versions.Context));

    private static int GetRowLimit(ApiRequestContext call) =>
        call.Session.Mode == SessionMode.Live ? MaxRows : int.MaxValue;
}
