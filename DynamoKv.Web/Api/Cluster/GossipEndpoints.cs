using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Web.Api.Http.OpenApi;

namespace DynamoKv.Web.Api.Cluster;

/// <summary>Maps the /gossip routes: members, status, rumors, join and leave.</summary>
internal static class GossipEndpoints
{
    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapApi("GET", "/gossip/members", GetMembers, ApiQueryParameters.QueriedNode)
            .Describe<GossipMembersAnswer>(ApiTag.Gossip, "listGossipMembers", "Get a node's view of the membership",
                "Returns the state of each member as seen by the queried node. Each node runs its own failure "
                + "detector, so two nodes may report different states for the same member.",
                400, 404, 503);
        routes.MapApi("GET", "/gossip/status", GetStatus, ApiQueryParameters.QueriedNode)
            .Describe<GossipStatusAnswer>(ApiTag.Gossip, "getGossipStatus", "Get a node's gossip status",
                "Returns the gossip settings and the number of members that the node considers alive, suspected or dead.",
                400, 404, 503);
        routes.MapApi("GET", "/gossip/rumors", call => JsonBodyResult.Create(GossipRumorFinder.FindRumors(call)))
            .Describe<RumorsAnswer>(
                ApiTag.Gossip, "listGossipRumors", "List membership changes that are still propagating",
                "Returns the membership changes that have not yet reached every running node.", 400, 404);
        routes.MapApi("POST", "/gossip/join", JoinAsync, ApiQueryParameters.PlannerNode)
            .Describe<MembershipAnswer>(ApiTag.Gossip, "addNode", "Add a node immediately",
                "Adds a node to the cluster in one step. This is equivalent to POST cluster/join followed by POST "
                + "cluster/commit. Gossip propagates the change.",
                400, 404, 409, 415, 503, 504)
            .WithMetadata(RequestBodyMetadata.Required(
                ("node_id", ApiValueKind.Text), ("address", ApiValueKind.Text), ("tokens", ApiValueKind.Number),
                ("rack", ApiValueKind.Text))
                .WithRequiredFields("node_id", "address"));
        routes.MapApi("POST", "/gossip/leave", LeaveAsync, ApiQueryParameters.PlannerNode, MembershipEndpoints.GiveUp)
            .Describe<MembershipAnswer>(ApiTag.Gossip, "decommissionNode", "Decommission a node immediately",
                "Decommissions a node in one step. This is equivalent to POST cluster/leave followed by POST "
                + "cluster/commit. Gossip propagates the change.",
                400, 404, 409, 415, 503, 504)
            .WithMetadata(RequestBodyMetadata.Required(("node_id", ApiValueKind.Text))
                .WithRequiredFields("node_id"));
    }

    private static NodeSnapshot GetNodeSnapshot(ApiRequestContext call)
    {
        var viewer = call.GetReportingNode();
        return call.Session.GetNodeStatus(viewer)
            ?? throw call.CreateNodeDownError(viewer);
    }

    private static JsonBodyResult GetMembers(ApiRequestContext call)
    {
        var snapshot = GetNodeSnapshot(call);
        var members = snapshot.Membership.Members.Where(member => member.Record.Phase != MemberPhase.Removed).ToList();
        return JsonBodyResult.Create(new GossipMembersAnswer(
            new SortedDictionary<string, PeerInfo>(members.ToDictionary(member => member.Record.Id.Value, member => MembershipDtoMapper.BuildPeerInfo(call.Session, member)), StringComparer.Ordinal),
            members.Count, members.Count(member => member.Status == PeerStatus.Up), snapshot.Self.Value, call.UnixTimeNow));
    }

    private static JsonBodyResult GetStatus(ApiRequestContext call)
    {
        var snapshot = GetNodeSnapshot(call);
        var members = snapshot.Membership.Members.Where(member => member.Record.Phase != MemberPhase.Removed).ToList();
        var counts = new GossipCounts(
            snapshot.Self.Value, members.Count, CountWithStatus(members, PeerStatus.Up), CountWithStatus(members, PeerStatus.Suspect), CountWithStatus(members, PeerStatus.Down),
            GossipRumorFinder.FindRumors(call).TotalRumors);
        var options = call.Session.Options;
        return JsonBodyResult.Create(new GossipStatusAnswer(
            counts,
            new GossipConfig(
                options.Gossip?.Every.TotalSeconds, options.SuspicionPeriod.TotalSeconds, options.Gossip?.DownAfter?.TotalSeconds,
                options.Gossip is { DownAfter: null } gossip ? gossip.PhiThreshold : null),
            call.UnixTimeNow));
    }

    private static int CountWithStatus(List<MemberView> members, PeerStatus status) =>
        members.Count(member => member.Status == status);

    private static Task<IResult> JoinAsync(ApiRequestContext call) =>
        StageAndCommitAsync(call, MembershipEndpoints.StageJoinAsync);

    private static Task<IResult> LeaveAsync(ApiRequestContext call) =>
        StageAndCommitAsync(call, MembershipEndpoints.StageLeaveAsync);

    private static async Task<IResult> StageAndCommitAsync(
        ApiRequestContext call, Func<ApiRequestContext, Task<(NodeId At, string Message)>> stage)
    {
        var commit = MembershipEndpoints.CreateCommit(call); // A malformed parameter must not leave a plan behind.
        var (planner, message) = await stage(call);
        return call.Session.GetNodeStatus(planner)?.Membership.Plan is null
            ? JsonBodyResult.Create(MembershipEndpoints.BuildResponse(call, planner, message))
            : await MembershipEndpoints.SendCommitAsync(call, planner, commit);
    }
}
