using System.Text.Json;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.Http.OpenApi;

namespace DynamoKv.Web.Api.Cluster;

/// <summary>Maps GET and POST /cluster/quorum.</summary>
internal static class QuorumEndpoints
{
    private static readonly string[] AllowedFields = ["n", "r", "w", "pr", "pw"];

    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapApi("GET", "/cluster/quorum", call => JsonBodyResult.Create(GetQuorum(call)), ApiQueryParameters.QueriedNode)
            .Describe<QuorumAnswer>(ApiTag.Membership, "getQuorum", "Get N, R and W",
                "Returns the replication factor and quorums, which are cluster-wide settings. The values in a "
                + "node's own configuration are used only when that node creates a new cluster.", 400, 404, 503);
        routes.MapApi("POST", "/cluster/quorum", StageChangeAsync, ApiQueryParameters.PlannerNode)
            .Describe<MembershipAnswer>(ApiTag.Membership, "planQuorumChange", "Plan a change to N, R and W",
                "Send any of the fields \"n\", \"r\", \"w\", \"pr\" and \"pw\". Omitted fields keep their current "
                + "values. If the change adds replicas, data is transferred to them in the same way as when a member "
                + "joins. The change takes effect only after POST cluster/commit.",
                400, 404, 409, 415, 503, 504)
            .WithMetadata(RequestBodyMetadata.Required([.. AllowedFields.Select(name => (name, ApiValueKind.Number))]));
    }

    private static QuorumAnswer GetQuorum(ApiRequestContext call)
    {
        var snapshot = call.Session.GetNodeStatus(call.GetReportingNode());
        if (snapshot is null && call.Session.Mode == SessionMode.Live)
        {
            throw ApiException.NoResponse(call.GetReportingNode());
        }

        var (quorum, members) = (call.Session.Options.Quorum, Math.Max(1, call.Session.Ring.Members.Length));
        return new QuorumAnswer(
            ToDto(quorum), snapshot?.Membership.Numbers?.Next is { } next ? ToDto(next) : null, quorum.LimitTo(members).N, members,
            quorum.GetShortageWarning(members) ?? $"Each key has {quorum.N} {(quorum.N == 1 ? "replica" : "replicas")}.");
    }

    public static QuorumShape ToDto(Quorum quorum) => new(quorum.N, quorum.R, quorum.W, quorum.PrimariesRead, quorum.PrimariesWrite);

    private static async Task<IResult> StageChangeAsync(ApiRequestContext call)
    {
        var body = await AdminRequestBody.ReadAsync(call, AllowedFields);
        var current = call.Session.Options.Quorum;
        var quorum = new Quorum(
            ReadOptionalInteger(body, "n") ?? current.N, ReadOptionalInteger(body, "r") ?? current.R,
            ReadOptionalInteger(body, "w") ?? current.W, ReadOptionalInteger(body, "pr") ?? current.PrimariesRead,
            ReadOptionalInteger(body, "pw") ?? current.PrimariesWrite);
        if (quorum.Validate() is { } problem)
        {
            throw ApiException.BadRequest(problem);
        }

        var planner = MembershipEndpoints.SelectPlanner(call);
        var response = await AdminCommandSender.SendAsync(call, planner, new NodeCommand.StageQuorum(default, quorum));
        return JsonBodyResult.Create(MembershipEndpoints.BuildResponse(call, planner, AdminCommandSender.FormatMessage(response)));
    }

    private static int? ReadOptionalInteger(JsonElement body, string name)
    {
        if (!body.TryGetProperty(name, out var property) || property.ValueKind == JsonValueKind.Null)
        {
            return null;
        }

        return property.ValueKind == JsonValueKind.Number && property.TryGetInt32(out var count)
            ? count
            : throw ApiException.BadRequest($"The field '{name}' must be an integer.");
    }
}
