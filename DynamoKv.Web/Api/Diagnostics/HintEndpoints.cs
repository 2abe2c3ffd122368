using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Engine.Projections;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Api.Diagnostics;

/// <summary>Maps GET /hints and POST /hints/deliver.</summary>
internal static class HintEndpoints
{
    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapApi("GET", "/hints", ListHintsAsync, ApiQueryParameters.HintHolder)
            .Describe<HintsAnswer>(ApiTag.Repair, "listHints", "List hints",
                "Returns hints, grouped by the node that stores them and by the node that they are intended for. "
                + "Includes all nodes unless you specify 'via'. Hinted handoff is described in the Dynamo paper "
                + "(section 4.6).", 400, 404, 503);
        routes.MapApi("POST", "/hints/deliver", DeliverAsync).Describe<DeliverAnswer>(
            ApiTag.Repair, "deliverHints", "Deliver hints now",
            "Starts hint delivery. The optional field \"node_id\" selects the node that stores the hints, and "
            + "\"target_node_id\" selects their target. By default, every running node delivers all its hints. A hint "
            + "is deleted only after its target acknowledges it.",
            400, 404, 409, 415, 503, 504).WithMetadata(RequestBodyMetadata.Optional(("node_id", ApiValueKind.Text), ("target_node_id", ApiValueKind.Text)));
    }

    private static async Task<IResult> ListHintsAsync(ApiRequestContext call)
    {
        var nodeFilter = call.GetViaNode();
        if (nodeFilter is null)
        {
            call.Session.ThrowIfUnjoined();
        }

        var tick = call.Session.Current;
        var rows = call.Session.Rows;
        var groups = new List<KeptHints>();
        var unresponsive = new List<string>();
        long overflowed = 0, expired = 0;
        foreach (var node in tick.Head.Nodes.Values.Where(node => nodeFilter is null || node.Id == nodeFilter))
        {
            var handoff = call.Session.GetNodeStatus(node.Id)?.Handoff;
            overflowed += handoff?.Overflowed ?? 0;
            expired += handoff?.Expired ?? 0;
            if (await rows.GetHintsAsync(node.Id, call.CancellationToken) is not { } all)
            {
                unresponsive.Add(nodeFilter is null ? node.Id.Value : throw ApiException.NoResponse(node.Id));
                continue;
            }

            groups.AddRange(all.Select(hints => ToDto(node.Id, hints, tick.Playback.Now, FindTarget(handoff, hints.Target))));
        }

        var total = groups.Sum(hints => hints.Count);
        return JsonBodyResult.Create(new HintsAnswer(groups, total, overflowed, expired, call.UnixTimeNow)
        {
            Unresponsive = unresponsive.Count > 0 ? unresponsive : null,
        });
    }

    private static HintTargetView? FindTarget(HandoffSnapshot? handoff, NodeId target) =>
        handoff?.Targets.FirstOrDefault(hints => hints.Target == target);

    private static KeptHints ToDto(NodeId holder, TargetHintSummary hints, Instant now, HintTargetView? handoff) => new(
        holder.Value, hints.Target.Value, hints.Count, [.. hints.Keys.Select(key => key.Text)], hints.Count > hints.Keys.Length,
        ApiDtoMapper.ToSeconds(hints.Oldest), (now - hints.Oldest).TotalSeconds, handoff?.Bytes,
        handoff?.IsReachable, handoff?.UnderWay, handoff?.Overdue);

    private static async Task<IResult> DeliverAsync(ApiRequestContext call)
    {
        var body = await AdminRequestBody.ReadAsync(call, "node_id", "target_node_id");
        var target = body.GetNode(call, "target_node_id");
        NodeId[] holders = body.GetNode(call, "node_id") is { } one ? [one] : [.. GetNodesWithHints(call)];
        var replies = await AdminCommandSender.SendAsync(call, holders, new NodeCommand.DeliverHints(default, target));
        return JsonBodyResult.Create(new DeliverAnswer(
            replies.Count == 0 ? "No running node has any hints to deliver." : "Hint delivery was requested.",
            replies, call.UnixTimeNow));
    }

    // A silent node may only be busy, and its number of hints is unknown.
    private static IEnumerable<NodeId> GetNodesWithHints(ApiRequestContext call) => call.LatestSnapshot.Nodes.Values
        .Where(node => node is { Condition: NodeCondition.Up, HintCount: > 0 } or { Condition: NodeCondition.Silent })
        .Select(node => node.Id);
}
