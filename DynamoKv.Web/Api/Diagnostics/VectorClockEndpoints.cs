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
            "Compares the source node with the target node. The source is the node specified by 'via', or by "
            + "default the first node that is up. Returns 503 if the two nodes cannot reach each other.", 400, 404, 503);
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
        var (left, right) = (await ReadRowsAsync(call, source), await ReadRowsAsync(call, target));
        var (leftClock, rightClock) = (MergeClocks(left), MergeClocks(right));
        var conflicts = FindDifferences(call, source, left, target, right).Where(difference => difference is { NeedsPull: true, NeedsPush: true })
            .Take(MaxConflicts).Select(difference => new ConflictInfo(difference.Key.Text, ApiDtoMapper.ToSiblingInfos(difference.Merged)));
        return JsonBodyResult.Create(new ClockComparisonAnswer(
            source.Value, target.Value, ApiDtoMapper.ToCounterMap(leftClock), ApiDtoMapper.ToCounterMap(rightClock),
            FormatRelation(leftClock.CompareTo(rightClock)), [.. conflicts], call.UnixTimeNow));
    }

    public static async Task<IEnumerable<ReplicaKeyDifference>> GetDifferencesAsync(ApiRequestContext call, NodeId source, NodeId target) =>
        FindDifferences(call, source, await ReadRowsAsync(call, source), target, await ReadRowsAsync(call, target));

    /// <summary>Reads a node's rows, up to <see cref="MaxRows"/> on a real node.</summary>
    public static Task<IReadOnlyList<NodeRow>> ReadRowsAsync(ApiRequestContext call, NodeId node) =>
        RowScanner.ReadFirstRowsAsync(call.Session.Rows, node, call.Session.Mode == SessionMode.Live ? MaxRows : int.MaxValue, call.CancellationToken);

    private static IEnumerable<ReplicaKeyDifference> FindDifferences(
        ApiRequestContext call, NodeId source, IReadOnlyList<NodeRow> left, NodeId target, IReadOnlyList<NodeRow> right) => ReplicaComparer.FindDifferences(
        (source, left.ToDictionary(row => row.Key, row => row.Versions)), (target, right.ToDictionary(row => row.Key, row => row.Versions)),
        call.Session.Ring, call.Session.Options.Quorum.N, VersionRules.For(call.Session.Options.VersionMode));

    public static VectorClock MergeClocks(IReadOnlyList<NodeRow> rows) =>
        rows.Aggregate(VectorClock.Empty, (clock, row) => clock.Merge(row.Versions.Context));

    private static string FormatRelation(ClockRelation relation) => relation.ToString().ToLowerInvariant();
}
