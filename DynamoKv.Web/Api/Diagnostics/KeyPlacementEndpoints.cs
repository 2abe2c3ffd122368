using DynamoKv.Engine.Projections;
using DynamoKv.Web.Api.Cluster;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Api.Diagnostics;

/// <summary>Maps GET /keys/{key}/preference-list and /keys/{key}/replicas.</summary>
internal static class KeyPlacementEndpoints
{
    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapApi("GET", "/keys/{key}/preference-list", GetPreferenceList)
            .Describe<PreferenceListAnswer>(ApiTag.Diagnostics, "getPreferenceList", "Get a key's preference list",
                "Returns the nodes in ring order from the key's position: first the primary replicas, then the fallback nodes.",
                400, 404, 503);
        routes.MapApi("GET", "/keys/{key}/replicas", GetReplicasAsync)
            .Describe<ReplicasAnswer>(ApiTag.Diagnostics, "getReplicas", "Inspect a key's replicas",
                "Returns the versions of the key that each node stores, without performing a quorum read. Expired "
                + "values are shown as deleted.", 400, 404, 503);
    }

    private static JsonBodyResult GetPreferenceList(ApiRequestContext call)
    {
        call.Session.ThrowIfUnjoined();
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
        call.Session.ThrowIfUnjoined();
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
