// The routing table: its route, its response, and the headers that offer it.
using System.ComponentModel;
using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Api.Data;

/// <summary>Maps GET /routing-table, and tells clients when to fetch it (docs/adr/0074).</summary>
/// <remarks>Both use the ring with which the local node routes, which needs no lock and no poll of members.</remarks>
internal static class RoutingEndpoints
{
    public const string NodeHeader = "X-Dynamo-Node";
    public const string VersionHeader = "X-Dynamo-Routing-Table";

    public static void Map(IEndpointRouteBuilder routes) =>
        routes.MapApi("GET", "/routing-table", GetTableAsync)
            .Describe<RoutingTableAnswer>(ApiTag.Cluster, "getRoutingTable", "Get the routing table",
                "Returns the ranges of the ring and their primary replicas, so that a client can send each request "
                + "to a replica of its key. In a real cluster with more than N members, the response to a get, put "
                + $"or delete names the node in {NodeHeader}, and the version of its table in {VersionHeader}.",
                400, 404, 503)
            .WithMetadata(SkipsSnapshotRefresh.Instance)
            .RequireAuthorization(AccessPolicies.ReadOrWrite);

    /// <summary>Adds the headers, if this is a real node that offers a table. Simulated nodes share a port.</summary>
    public static void AddOffer(ApiRequestContext call)
    {
        var session = call.Session;
        if (session.Self is { } self
            && RoutingTable.FindOffered(self, session.GetClient(null).Ring, session.Options.Quorum.N) is { } table)
        {
            var headers = call.Http.Response.Headers;
            headers[NodeHeader] = self.Value;
            headers[VersionHeader] = table.Version;
        }
    }

    private static async Task<IResult> GetTableAsync(ApiRequestContext call)
    {
        var session = call.Session;
        var ring = session.GetClient(null).Ring;
        if (ring.Members.Length == 1)
        {
            // This may be the placeholder of a node that has not joined.
            await session.RefreshAsync(call.CancellationToken);
            session.ThrowIfUnjoined();
        }

        var table = ring.GetRoutingTable(session.Options.Quorum.N);
        var ranges = table.Ranges.Select(
            range => new RoutedRangeInfo(range.End.Value, ApiDtoMapper.ToNodeNames(range.Replicas)));
        return JsonBodyResult.Create(new RoutingTableAnswer(table.Version, [.. ranges]));
    }
}

/// <summary>The ranges of the ring in ascending order, and their replicas.</summary>
[Description(
    "A key's position is the first four bytes of the SHA-256 hash of its UTF-8 bytes, as an unsigned big-endian "
    + "integer. The key belongs to the first range whose end is at least that position, or else to the first range.")]
internal sealed record RoutingTableAnswer(string Version, IReadOnlyList<RoutedRangeInfo> Ranges);

/// <summary>The last position of a range, and its primary replicas in preference order.</summary>
internal sealed record RoutedRangeInfo(long End, IReadOnlyList<string> Replicas);
