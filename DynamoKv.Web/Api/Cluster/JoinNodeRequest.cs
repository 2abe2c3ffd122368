using System.Text.Json;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Api.Http.Bodies;

namespace DynamoKv.Web.Api.Cluster;

/// <summary>A validated request to add a node to the cluster.</summary>
internal sealed record JoinNodeRequest(NodeId Node, string Address, int Tokens, string? Rack)
{
    /// <summary>The maximum number of nodes that a simulated cluster can reach through joins.</summary>
    public const int MaxNodes = 100;

    private const int MaxAddressLength = 255;

    /// <summary>True if the request does not specify a token count.</summary>
    public bool HasDefaultTokens { get; init; }

    public static async Task<JoinNodeRequest> ReadAsync(ApiRequestContext call)
    {
        var body = await AdminRequestBody.ReadAsync(call, "node_id", "address", "tokens", "rack");
        var name = body.GetRequiredString("node_id");
        if (!NodeId.TryParse(name, out var node))
        {
            throw ApiException.BadRequest(
                $"Invalid node name '{InputExcerpt.Truncate(name)}'. Use 1 to 63 letters, digits, periods, hyphens or underscores.");
        }

        var address = body.GetRequiredString("address");
        if (address.Length > MaxAddressLength)
        {
            throw ApiException.BadRequest($"The address is {address.Length} characters long. The limit is {MaxAddressLength}.");
        }

        if (call.Session.Mode == SessionMode.Live)
        {
            _ = NormalizeAddress(address);
        }

        if (call.Session.Mode == SessionMode.Simulation && !call.LatestSnapshot.Nodes.ContainsKey(node) && call.LatestSnapshot.Nodes.Count >= MaxNodes)
        {
            throw new ApiException(StatusCodes.Status409Conflict,
                $"Cannot add a node, because this run already has the maximum of {MaxNodes} nodes.");
        }

        return new JoinNodeRequest(node, address, ReadTokenCount(body, RingMember.EvenTokens(call.Session.Ring.Members.Select(member => member.Tokens))), ReadRack(body))
        {
            HasDefaultTokens = !body.TryGetProperty("tokens", out _),
        };
    }

    public bool MatchesAddress(IClusterMembers session, string recordedAddress) =>
        Address == (recordedAddress.Length > 0 ? recordedAddress : session.GetAddress(Node));

    /// <summary>Returns another current or planned member with the requested address, or null if it is free.</summary>
    public NodeId? FindAddressOwner(IClusterMembers session, IEnumerable<MemberRecord> staged) => session.Ring.Members
        .Select(member => member.Id).Where(member => session.GetAddress(member) == Address)
        .Concat(staged.Where(record => record.Address == Address).Select(record => record.Id))
        .Where(member => member != Node).Select(member => (NodeId?)member).FirstOrDefault();

    /// <summary>Starts the joining node if the run is simulated and the node does not exist yet.</summary>
    public void StartSimulatedNode(IClusterRun session)
    {
        if (!session.Current.Head.Nodes.ContainsKey(Node))
        {
            session.Controls?.Apply(new StartNodeAction(Node));
        }
    }

    /// <summary>Rejects a request that specifies other tokens or another rack than an existing member has.</summary>
    public static void RequireSameLayout(MemberRecord member, int? tokens, string? rack)
    {
        if ((tokens ?? member.Tokens) != member.Tokens || (rack ?? member.Rack) != member.Rack)
        {
            throw new ApiException(StatusCodes.Status409Conflict,
                $"Node {member.Id} is already a member with {CountedNoun.Format(member.Tokens, "token")} and "
                + (member.Rack is null ? "no rack" : $"rack '{member.Rack}'")
                + ". To change its tokens or rack, decommission it and add it again.");
        }
    }

    public static string NormalizeAddress(string address) => NodeAddress.TryNormalize(address, out var normal)
        ? normal
        : throw ApiException.BadRequest(
            $"Invalid node address '{InputExcerpt.Truncate(address)}'. Use a URL such as http://10.0.0.5:8081.");

    public static string? ReadRack(JsonElement body) => body.GetOptionalString("rack") switch
    {
        { Length: > RingMember.MaxRackLength and var length } =>
            throw ApiException.BadRequest(
                $"The rack name is {length} characters long. The limit is {RingMember.MaxRackLength}."),
        var rack => rack,
    };

    public static int ReadTokenCount(JsonElement body, int defaultCount)
    {
        if (!body.TryGetProperty("tokens", out var tokens))
        {
            return defaultCount;
        }

        return tokens.ValueKind == JsonValueKind.Number && tokens.TryGetInt32(out var count) && count is >= 1 and <= RingMember.MaxTokens
            ? count
            : throw ApiException.BadRequest($"The field 'tokens' must be an integer from 1 to {RingMember.MaxTokens}.");
    }
}
