using System.Text.Json;
using DynamoKv.Engine.Projections;
using DynamoKv.Web.Api.Cluster;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Api.Riak;

/// <summary>Handles the Riak /ping and /stats routes and the resource list at "/".</summary>
internal static class RiakServerEndpoints
{
    /// <summary>Clients use the reported Riak KV version to detect supported features.</summary>
    public const string EmulatedRiakVersion = "2.2.3";

    /// <summary>The paths of the supported resources, under the names that Riak clients expect.</summary>
    public static readonly (string Name, string Path)[] Resources =
    [
        ("riak_kv_wm_bucket_type", "/types"), ("riak_kv_wm_buckets", "/buckets"), ("riak_kv_wm_keylist", "/buckets"),
        ("riak_kv_wm_object", "/buckets"), ("riak_kv_wm_ping", "/ping"), ("riak_kv_wm_preflist", "/buckets"),
        ("riak_kv_wm_props", "/buckets"), ("riak_kv_wm_raw", "/riak"), ("riak_kv_wm_stats", "/stats"),
    ];

    public static Task PingAsync(HttpContext http) => RiakTextResponse.WriteAsync(http, StatusCodes.Status200OK, "OK");

    /// <summary>Returns the supported Riak statistics as JSON, indented if the client prefers text/plain.</summary>
    public static async Task GetStatsAsync(HttpContext http)
    {
        var session = http.RequestServices.GetRequiredService<IRunRegistry>().Main;
        RunClock.CatchUp(http, session);
        await session.RefreshAsync(http.RequestAborted);
        var type = RiakContentNegotiator.SelectMediaType(http.Request, "application/json", "text/plain");
        if (type != "text/plain")
        {
            await RiakJson.WriteResponseAsync(http, json => WriteStats(json, session));
            return;
        }

        using var read = JsonDocument.Parse(RiakJson.SerializeObject(json => WriteStats(json, session)));
        using var bytes = new MemoryStream();
        using (var pretty = new Utf8JsonWriter(bytes, new JsonWriterOptions { Indented = true, NewLine = "\n" }))
        {
            read.WriteTo(pretty);
        }

        await RiakTextResponse.WriteAsync(http, StatusCodes.Status200OK, System.Text.Encoding.UTF8.GetString(bytes.ToArray()) + "\n");
    }

    /// <summary>
    /// Returns the server description and the Riak resource list. All values are strings, because Riak clients treat
    /// each value as a path.
    /// </summary>
    public static IResult ListResources(ApiRequestContext call)
    {
        var resources = Array.ConvertAll(
            Resources, resource => (resource.Name, Path: call.Http.Request.ToPublicPath(resource.Path)));
        call.Http.Response.Headers.Link = string.Join(",", resources.Select(resource => $"<{resource.Path}>; rel=\"{resource.Name}\""));
        return new JsonBodyResult(StatusCodes.Status200OK, RiakJson.SerializeObject(json =>
        {
            foreach (var (name, text) in GetServerFields(call).Concat(resources))
            {
                json.WriteString(name, text);
            }
        }));
    }

    private static IEnumerable<(string Name, string Text)> GetServerFields(ApiRequestContext call) =>
    [
        ("message", ClusterEndpoints.GetServerDescription(call.Session)), ("version", BuildInfo.Current.Version),
        ("node_id", call.GetReportingNode().Value), ("api", call.RouteRoot),
        ("websocket", call.Http.Request.ToPublicPath("/ws")),
        ("merkle_tree", call.RouteRoot + "/merkle-tree"), ("vector_clock", call.RouteRoot + "/vector-clock"), ("event_history", call.RouteRoot + "/events"),
    ];

    private static void WriteStats(Utf8JsonWriter json, IClusterState session)
    {
        var (ring, nodes) = (session.Ring, session.Current.Head.Nodes.Values);
        json.WriteString("riak_kv_version", EmulatedRiakVersion);
        json.WriteString("dynamokv_version", BuildInfo.Current.Version);
        json.WriteString("storage_backend", "dynamokv");
        json.WriteString("nodename", nodes.FirstOrDefault(IsUp)?.Id.Value ?? nodes.First().Id.Value);
        RiakJson.WriteStringArray(json, "connected_nodes", nodes.Where(IsUp).Select(node => node.Id.Value));
        RiakJson.WriteStringArray(json, "ring_members", ring.Members.Select(member => member.Id.Value));
        json.WriteNumber("ring_num_partitions", ring.Tokens.Length);
    }

    private static bool IsUp(NodeView node) => node.Condition == NodeCondition.Up;
}
