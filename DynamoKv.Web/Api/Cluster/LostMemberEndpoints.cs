using System.Text.Json;
using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Engine.Node.MembershipChanges;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Api.Cluster;

/// <summary>Maps POST /cluster/forget, which removes or replaces a permanently lost member.</summary>
internal static class LostMemberEndpoints
{
    private static readonly string[] AllowedFields = ["node_id", "confirm", "by", "address", "tokens", "rack"];

    public static void Map(IEndpointRouteBuilder routes) =>
        routes.MapApi("POST", "/cluster/forget", ForgetAsync, ApiQueryParameters.PlannerNode)
            .Describe<MembershipAnswer>(ApiTag.Membership, "forgetMember", "Remove or replace a lost member",
                "Set both \"node_id\" and \"confirm\" to the name of the lost member. To replace the member, also "
                + "set \"by\" and \"address\" to the name and address of the new node, and optionally set \"tokens\" "
                + "and \"rack\". The removal or replacement is committed immediately, even if another membership "
                + "change is in progress. A replacement then requires that the change is waiting for a lost member. "
                + "The request is rejected if the member is still responding.",
                400, 404, 409, 415, 503, 504)
            .WithMetadata(RequestBodyMetadata.Required(
                ("node_id", ApiValueKind.Text), ("confirm", ApiValueKind.Text), ("by", ApiValueKind.Text),
                ("address", ApiValueKind.Text), ("tokens", ApiValueKind.Number), ("rack", ApiValueKind.Text))
                .WithRequiredFields("node_id", "confirm"));

    private static async Task<IResult> ForgetAsync(ApiRequestContext call)
    {
        var body = await AdminRequestBody.ReadAsync(call, AllowedFields);
        var lost = ParseNodeId(body.GetRequiredString("node_id"));
        if (body.GetRequiredString("confirm") != lost.Value)
        {
            throw ApiException.BadRequest(
                $"Any data stored only on {lost} will be lost. To confirm, set the field 'confirm' to the node's name.");
        }

        var planner = MembershipEndpoints.SelectPlanner(call, excluded: lost);
        var snapshots = MembershipDtoMapper.GetNodeSnapshots(call.Session);
        var known = snapshots.Find(snapshot => snapshot.Self == planner)?.Membership.Members.FirstOrDefault(member => member.Record.Id == lost);
        if (snapshots.Find(snapshot => snapshot.Self != lost && HasNewerHeartbeat(snapshot, lost, known)) is { } observer)
        {
            throw new ApiException(StatusCodes.Status409Conflict,
                $"Node {observer.Self} is still receiving heartbeats from {lost}. Stop {lost} first, or decommission it "
                + "with a planned leave.");
        }

        var before = call.Session.GetNodeStatus(planner);
        var command = new NodeCommand.ForgetMember(default, lost, ParseReplacementNode(call, planner, lost, body));
        var response = await AdminCommandSender.SendAsync(call, planner, command);
        var message = MembershipEndpoints.JoinLines(
            AdminCommandSender.FormatMessage(response), DescribeEffects(call.Session, before, command));
        return JsonBodyResult.Create(MembershipEndpoints.BuildResponse(call, planner, message));
    }

    // Only a newer heartbeat proves that the member is alive, because a node that joined later may mistake an old
    // heartbeat for a recent one.
    private static bool HasNewerHeartbeat(NodeSnapshot snapshot, NodeId lost, MemberView? known) => snapshot.Membership.Members.Any(
        member => member.Record.Id == lost && member.Status == PeerStatus.Up && (member.Life, member.Heartbeat).CompareTo((known?.Life ?? 0, known?.Heartbeat ?? 0)) > 0);

    private static string DescribeEffects(
        IReadOnlyCluster session, NodeSnapshot? planner, NodeCommand.ForgetMember command)
    {
        if (planner?.Placement is not { } placement || !placement.HasMember(command.Node))
        {
            return "";
        }

        var down = ChangeWarnings.FindDownMembers(session, planner).Add(command.Node);
        var forecast = ChangeWarnings.Describe(
            session, planner, ChangeForecast.PlanRemoval(planner.Membership, command), down);
        var copies = placement.Quorum.LimitTo(placement.Current.Members.Length).R;
        var keys = (long)Math.Round(FewCopies.Share(placement, down) * session.KeyCount);
        return keys == 0 ? forecast : string.Create(
            CultureInfo.InvariantCulture,
            $"About {keys:N0} keys now have fewer than {CountedNoun.Format(copies, "replica")}.\n{forecast}");
    }

    private static NodeCommand.StageJoin? ParseReplacementNode(ApiRequestContext call, NodeId planner, NodeId lost, JsonElement body)
    {
        if (body.GetOptionalString("by") is not { } name)
        {
            return (body.GetOptionalString("address") ?? body.GetOptionalString("rack")) is null ? null
                : throw ApiException.BadRequest("To replace the member, set the field 'by' to the new node's name.");
        }

        var (by, rack) = (ParseNodeId(name), JoinNodeRequest.ReadRack(body));
        var members = call.Session.GetNodeStatus(planner)?.Membership.Members.Select(member => member.Record).ToList();
        var known = members?.Find(member => member.Id == lost);
        var join = new NodeCommand.StageJoin(
            0, by, JoinNodeRequest.NormalizeAddress(body.GetRequiredString("address")),
            JoinNodeRequest.ReadTokenCount(body, known?.Tokens ?? RingMember.DefaultTokens), rack ?? known?.Rack)
        {
            HasDefaultTokens = !body.TryGetProperty("tokens", out _),
            HasInheritedRack = rack is null,
        };

        // An existing member is not added again. That is correct only if it is joining, or if the request is a retry.
        if (by != lost && members?.Find(member => member.Id == by) is { Phase: not MemberPhase.Removed } existing)
        {
            if (existing.Phase == MemberPhase.Leaving
                || (existing.Phase == MemberPhase.Joined && known is { IsInNextRing: true }))
            {
                throw new ApiException(StatusCodes.Status409Conflict,
                    $"Node {by} is already a member, so it cannot replace {lost}. Specify a new node, or use "
                    + $"'admin forget' to remove {lost} without a replacement.");
            }

            JoinNodeRequest.RequireSameLayout(existing, join.HasDefaultTokens ? null : join.Tokens, rack);
        }

        return join;
    }

    private static NodeId ParseNodeId(string name) => NodeId.TryParse(name, out var node)
        ? node
        : throw ApiException.BadRequest(
            $"Invalid node name '{InputExcerpt.Truncate(name)}'. Use 1 to 63 letters, digits, periods, hyphens or underscores.");
}
