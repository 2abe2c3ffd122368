// Classifies every route by what it reports about users' data.
namespace DynamoKv.Tests.Api;

/// <summary>A request to a route that reads or counts users' data.</summary>
/// <param name="Route">The operation ID, or a Riak route's first method and pattern.</param>
/// <param name="Evidence">
/// Text that a 200 response must contain, to be complete or to name its source. NODE stands for the node's ID.
/// </param>
/// <param name="Body">The body of a POST, or null for a GET.</param>
internal sealed record DataProbe(string Route, string Path, string Evidence, string? Body = null)
{
    /// <summary>The statuses with which the route refuses a request.</summary>
    public int[] Refusals { get; init; } = [503, 504];

    /// <summary>Text with which a 200 response can decline to answer, or null.</summary>
    public string? Disclaimer { get; init; }

    /// <summary>Text that a response must not contain, or null.</summary>
    public string? FalseClaim { get; init; }
}

/// <summary>The probes expect the value "milk" in each of <see cref="Keys"/>, and one member that is down.</summary>
internal static class DataRouteCatalog
{
    private const string Api = "/api/v1/";
    private const string NamesNode = "\"node_id\":\"NODE\"";
    private const string NamesSilentMember = "\"unresponsive\":[\"node-";

    // A sloppy read may be stale by design.
    private const string Strict = "?sloppy=false";

    public static string[] Keys { get; } = ["cart", "riak:default/carts/alice", "riak:shop/carts/alice"];

    public static DataProbe[] Probes { get; } =
    [
        new("getValue", $"{Api}data/cart{Strict}", "milk"),
        new("runBatch", $"{Api}data:batch{Strict}", "milk", """{"op":"get","key":"cart"}""")
        {
            Disclaimer = "\"status\":50",
        },
        new("listKeys", $"{Api}keys", "alice"),
        new("listKeys", $"{Api}keys?cursor=Y2FydA", "alice"),
        new("listKeys", $"{Api}keys?changed_from=0", "alice"),
        new("listKeys", $"{Api}keys?partial=true", "alice") { Disclaimer = "\"needed\":3" },
        new("exportData", $"{Api}export", "alice"),
        new("importData", $"{Api}import?dry_run=true", "\"lines\":0", "") { FalseClaim = "\"has_keys\":false" },
        new("getReplicas", $"{Api}keys/cart/replicas", NamesSilentMember),
        new("listHints", $"{Api}hints", NamesSilentMember),
        new("backUpNode", $"{Api}backup", "\"node\":\"NODE\""),
        new("getNodeStatus", $"{Api}status", NamesNode),
        new("getStorageStatistics", $"{Api}storage", NamesNode),
        new("getCluster", $"{Api}cluster", "\"current_node\":\"NODE\""),
        new("listEvents", $"{Api}events?key=cart", NamesNode),
        new("getVectorClock", $"{Api}vector-clock", NamesNode),
        new("getMerkleTree", $"{Api}merkle-tree", NamesNode),
        CompareWithPeer("compareVectorClocks", "vector-clock/compare/node-2", "source_node"),
        CompareWithPeer("compareMerkleTrees", "merkle-tree/compare/node-2", "source_node_id"),
        CompareWithPeer("exchangeVersions", "vector-clock/sync", "source_node", isSync: true),
        CompareWithPeer("syncNodes", "merkle-tree/sync", "source_node_id", isSync: true),
        new("GET /riak", "/riak?buckets=true", "carts"),
        new("GET /riak/b", "/riak/carts?keys=true&props=false", "alice"),
        new("GET /riak/b/k", $"/riak/carts/alice{Strict}", "milk"),
        .. CreateBucketProbes("", ""),
        .. CreateBucketProbes("/types/t", "/types/shop"),
    ];

    /// <summary>The routes that report nothing about users' data, or only the outcome of their own write.</summary>
    public static string[] OtherRoutes { get; } =
    [
        // The HEAD request has the handler of getValue.
        "putValue", "deleteValue", "getValueHeaders", "confirmBackup", "deliverHints",

        // A plan's numbers of keys are estimates, and the plan names the node that made them.
        "getPlan", "planJoin", "planLeave", "planQuorumChange", "commitPlan", "clearPlan", "forgetMember", "addNode",
        "decommissionNode",

        "getLiveness", "getLivenessHeaders", "getReadiness", "getReadinessHeaders", "getServerInfo", "listResources",
        "getRing", "getQuorum", "getPreferenceList", "listGossipMembers", "getGossipStatus", "listGossipRumors",
        "getRoutingTable", "injectFault", "listFaults", "healFault",

        // These describe simulations.
        "listRuns", "startRun", "getRun", "controlRun", "deleteRun", "compareRuns", "getRunLog", "getRunVerdicts",
        "exportRun", "listExperiments", "startExperiment", "getExperiment", "controlExperiment", "deleteExperiment",
        "getExperimentResults", "exportExperimentResults",

        "GET /ping", "GET /stats", "GET /types/t/props", "PUT /types/t/props", "PUT /riak/b", "POST /riak/b",
        "PUT /riak/b/k", "DELETE /riak/b/k", .. ListOtherBucketRoutes(""), .. ListOtherBucketRoutes("/types/t"),

        // These return 501.
        "GET /riak/b/k/walk", "GET /mapred", "GET /solr/{*rest}", "GET /search/query/{*rest}",
        "GET /search/index/{*rest}", "GET /search/schema/{*rest}",
    ];

    // A node refuses a peer that it does not know with 404, and one that shares no range with it with 409.
    private static DataProbe CompareWithPeer(string route, string path, string field, bool isSync = false) =>
        new(route, Api + path, $"\"{field}\":\"NODE\"")
        {
            Body = isSync ? """{"target_node_id":"node-2","dry_run":true}""" : null,
            Refusals = [404, 409, 503, 504],
        };

    private static DataProbe[] CreateBucketProbes(string pattern, string path) =>
    [
        new($"GET {pattern}/buckets", $"{path}/buckets?buckets=true", "carts"),
        new($"GET {pattern}/buckets", $"{path}/buckets?buckets=stream", "carts"),
        new($"GET {pattern}/buckets/b/keys", $"{path}/buckets/carts/keys?keys=true", "alice"),
        new($"GET {pattern}/buckets/b/keys", $"{path}/buckets/carts/keys?keys=stream", "alice"),
        new($"GET {pattern}/buckets/b/keys/k", $"{path}/buckets/carts/keys/alice{Strict}", "milk"),
    ];

    private static IEnumerable<string> ListOtherBucketRoutes(string pattern)
    {
        string[] routes =
        [
            "GET props", "PUT props", "DELETE props", "POST keys", "PUT keys/k", "DELETE keys/k", "GET keys/k/preflist",
            "GET keys/k/walk", "GET index", "GET counters", "GET datatypes",
        ];
        return routes.Select(route => route.Replace(" ", $" {pattern}/buckets/b/", StringComparison.Ordinal));
    }
}
