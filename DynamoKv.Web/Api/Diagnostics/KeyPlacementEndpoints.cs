using DynamoKv.Engine.Projections;
using DynamoKv.Web.Api.Cluster;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Api.Diagnostics;

/// <summary>Maps GET /keys, /keys/{key}/preference-list and /keys/{key}/replicas.</summary>
internal static class KeyPlacementEndpoints
{
    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapApi(
                "GET", "/keys", ListKeysAsync, ApiQueryParameters.Prefix, ApiQueryParameters.Limit,
                ApiQueryParameters.Cursor, ChangePeriodParameters.From, ChangePeriodParameters.Until,
                ApiQueryParameters.AllowPartial)
            .Describe<KeysAnswer>(ApiTag.Data, "listKeys", "List keys",
                "Returns one page of live keys, sorted by their UTF-8 bytes. On the last page, next_cursor is null. "
                + "If keys may be missing, returns 503 with the coverage, unless partial is true.",
                400, 404, 503)
            .WithMetadata(ShortPagesHeader.Instance);
        routes.MapApi("GET", "/keys/{key}/preference-list", GetPreferenceList)
            .Describe<PreferenceListAnswer>(ApiTag.Diagnostics, "getPreferenceList", "Get a key's preference list",
                "Returns the nodes in ring order from the key's position: first the primary replicas, then the fallback nodes.",
                400, 404);
        routes.MapApi("GET", "/keys/{key}/replicas", GetReplicasAsync)
            .Describe<ReplicasAnswer>(ApiTag.Diagnostics, "getReplicas", "Inspect a key's replicas",
                "Returns the versions of the key that each node stores, without performing a quorum read. Expired "
                + "values are shown as deleted.", 400, 404);
    }

    private static async Task<IResult> ListKeysAsync(ApiRequestContext call)
    {
        var cursor = PageCursor.Parse(call.Query);
        var prefix = call.Query.GetText(ApiQueryParameters.Prefix.Name) ?? cursor?.Filter ?? "";
        var limit = call.Query.GetInteger(ApiQueryParameters.Limit.Name, 1, ApiQueryParameters.MaxPageSize) ?? ApiQueryParameters.DefaultPageSize;
        limit = LargePagesHeader.ParseLimit(call.Http.Request) ?? limit;
        var budget = ShortPagesHeader.ParseBudget(call.Http.Request);
        var period = ChangePeriodParameters.Parse(call.Query, cursor);
        var allowsPartial = call.Query.GetFlag(ApiQueryParameters.AllowPartial.Name);
        var page = await KeyListing.ListAsync(
            call.Session, call.LatestSnapshot, prefix, period, ParseLastKey(cursor), limit, budget,
            call.CancellationToken);
        var periodText = period is null ? null : ChangePeriodParameters.FormatForCursor(period);
        var next = page.NextAfter is { } after
            ? new PageCursor(after.Text, prefix) { Period = periodText }.Encode()
            : null;
        var coverage = new CoverageInfo(
            page.RespondingNodeCount, page.IsComplete ? page.RespondingNodeCount : page.TotalNodeCount,
            [.. page.UnresponsiveNodes.Select(node => node.Value)]);
        if (!page.IsComplete && !allowsPartial)
        {
            return RefuseIncompletePage(coverage, call.Time);
        }

        var response = new KeysAnswer([.. page.Rows.Select(row => row.Key.Text)], next, coverage);
        var now = call.Session.Now;
        return JsonBodyResult.Create(period is null ? response : response with
        {
            Changes = [.. page.Rows.Select(row => KeyChange.Create(row.Key, period.FindLatest(row.Versions), now))],
            ReapedUntil = ApiDtoMapper.ToSecondsOrNull(UndoHorizon.Read(call.Session).ReapedUntil),
            ExpiredReapedUntil = now.SinceStart - call.Session.Options.Reaping?.Grace is { Ticks: > 0 } due
                ? due.TotalSeconds
                : null,
        });
    }

    // There is no Retry-After, because clients would avoid this node, which is not at fault.
    private static JsonBodyResult RefuseIncompletePage(CoverageInfo coverage, TimeProvider time)
    {
        var error = "The list would be incomplete, because these members did not supply their keys: "
            + $"{string.Join(", ", coverage.Missing)}. Run 'admin status', and try again when they are up. An HTTP "
            + "request can accept missing keys with partial=true.";
        var problem = ProblemResults.CreateDetails(StatusCodes.Status503ServiceUnavailable, error, time);
        return ProblemResults.Create(problem with { Coverage = coverage });
    }

    private static Key? ParseLastKey(PageCursor? cursor) => cursor is null ? null
        : Key.TryCreate(cursor.Position, out var key, out var error) ? key : throw ApiException.BadRequest(error);

    private static JsonBodyResult GetPreferenceList(ApiRequestContext call)
    {
        var position = RingPosition.OfKey(call.Key);
        var ring = call.Session.Ring;
        var partition = ring.PartitionOf(position);
        var nodes = ring.PreferenceList(position, ring.Members.Length).Select((node, index) => new PreferredNode(
            node.Value, index + 1, index < call.Session.Options.Quorum.N ? "primary" : "fallback",
            ClusterDtoMapper.FormatStatus(call.LatestSnapshot.Nodes.GetValueOrDefault(node)?.Condition ?? NodeCondition.Unknown)));
        return JsonBodyResult.Create(new PreferenceListAnswer(
            call.Key.Text, position.Value, new PartitionInfo(partition.Start.Value, partition.End.Value), [.. nodes]));
    }

    private static async Task<IResult> GetReplicasAsync(ApiRequestContext call)
    {
        var head = call.LatestSnapshot;
        var primaries = call.Session.Ring.PreferenceListOf(call.Key, call.Session.Options.Quorum.N);
        var (rows, now) = (call.Session.Rows, call.Session.Now);
        var held = await Task.WhenAll(primaries.Concat(head.Nodes.Keys.Except(primaries)).Select(async node =>
            (Node: head.Nodes.GetValueOrDefault(node) ?? NodeView.Unheard(node), Holding: await rows.GetKeyStateAsync(node, call.Key, call.CancellationToken))));
        var replicas = held.Where(one => primaries.Contains(one.Node.Id) || one.Holding is { Versions.IsEmpty: false })
            .Select(one => ToReplicaInfo(one.Node, one.Holding?.Versions.AsOf(now) ?? SiblingSet.Empty));
        var hints = held.OrderBy(one => one.Node.Id).SelectMany(one => (one.Holding?.Hints ?? [])
            .Select(hint => ToReplicaInfo(one.Node, hint.Versions.AsOf(now)) with { HintFor = hint.Target.Value }));
        var unresponsive = held.Where(one => one.Holding is null).Select(one => one.Node.Id.Value).ToList();
        return JsonBodyResult.Create(new ReplicasAnswer(call.Key.Text, [.. replicas, .. hints])
        {
            Unresponsive = unresponsive.Count > 0 ? unresponsive : null,
        });
    }

    private static ReplicaInfo ToReplicaInfo(NodeView node, SiblingSet versions) =>
        new(node.Id.Value, ClusterDtoMapper.FormatStatus(node.Condition), ApiDtoMapper.ToSiblingInfos(versions), ApiDtoMapper.ToCounterMap(versions.Context));
}
