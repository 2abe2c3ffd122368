using System.Text.Json;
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
                + "The request is rejected if the member is still responding, or if a real replacement is not.",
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
        var command = new NodeCommand.ForgetMember(default, lost, ParseReplacementNode(call, planner, lost, body));
        if (RemovalGuard.FindProblem(call.Session, planner, command) is { } problem)
        {
            throw new ApiException(StatusCodes.Status409Conflict, problem);
        }

        var before = call.Session.GetNodeStatus(planner);
        var response = await AdminCommandSender.SendAsync(call, planner, command);
        var message = MembershipEndpoints.JoinLines(
            AdminCommandSender.FormatMessage(response), DescribeEffects(call.Session, before, command));
        return JsonBodyResult.Create(MembershipEndpoints.BuildResponse(call, planner, message));
    }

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
            var hasTokens = body.TryGetProperty("tokens", out var tokens) && tokens.ValueKind != JsonValueKind.Null;
            return (body.GetOptionalString("address") ?? body.GetOptionalString("rack")) is null && !hasTokens ? null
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

        if (by != lost && members?.Find(member => member.Id == by) is { Phase: not MemberPhase.Removed } existing)
        {
            JoinNodeRequest.RequireSameLayout(existing, join.HasDefaultTokens ? null : join.Tokens, rack);
        }

        return join;
    }

    private static NodeId ParseNodeId(string name) => NodeId.TryParse(name, out var node)
        ? node
        : throw ApiException.BadRequest(
            $"Invalid node name '{InputExcerpt.Truncate(name)}'. Use 1 to 63 letters, digits, periods, hyphens or underscores.");
}
