// The per-request context for API handlers, and the route metadata that controls its creation.
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Projections;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.TestClusters;
using DynamoKv.Web.Live;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Api;

/// <summary>The context for an API request: the target run, the validated parameters and the current time.</summary>
internal sealed class ApiRequestContext
{
    private readonly Key? _key;
    private readonly IClusterSession? _session;
    private readonly LocalNodeClient? _localNode;
    private IDataClient? _client;

    private ApiRequestContext(HttpContext http, IRunRegistry runs, TimeProvider time, IClusterSession session, Key key) =>
        (Http, Runs, Time, RunName, _session, _key) = (http, runs, time, RunRegistry.MainName, session, key);

    private ApiRequestContext(HttpContext http, IRunRegistry runs)
    {
        Http = http;
        Runs = runs;
        Time = http.RequestServices.GetRequiredService<TimeProvider>();
        RunName = http.Request.RouteValues.TryGetValue("run", out var run) ? (string)run! : RunRegistry.MainName;
        _localNode = http.RequestServices.GetService<LocalNodeClient>();
        _session = runs.Find(RunName);
        StoredRun = _session is null && runs.StoredRuns is { } storedRuns && RunArchiveService.ParseRunId(RunName) is { } id ? storedRuns.Find(id) : null;
        if (StoredRun is not null && runs.All.FirstOrDefault(session => session.ArchiveStatus.ArchiveId == StoredRun.Id) is { } open)
        {
            (_session, StoredRun) = (open, null);
        }

        if (_session is null && StoredRun is null)
        {
            throw new ApiException(StatusCodes.Status404NotFound,
                $"Run '{InputExcerpt.Truncate(RunName)}' was not found. Use GET /api/v1/runs to list the runs.");
        }
    }

    public HttpContext Http { get; }

    public IRunRegistry Runs { get; }

    public TimeProvider Time { get; }

    public string RunName { get; }

    /// <summary>
    /// The archived run that the request targets, or null if the run is open. Set only for routes marked with
    /// <see cref="SupportsStoredRuns"/>.
    /// </summary>
    public StoredRun? StoredRun { get; }

    /// <summary>The session for the target run.</summary>
    /// <exception cref="ApiException">The run is stored but not open.</exception>
    public IClusterSession Session => _session ?? throw new ApiException(
        StatusCodes.Status409Conflict,
        $"Run '{RunName}' is stored but not open. Open it with POST {RouteRoot}/control {{\"action\":\"pause\"}}, then "
        + "use the run name from the response.");

    /// <summary>The data client, which uses the node named by the "via" parameter, if specified.</summary>
    public IDataClient Client => _client ??= TestCluster is { } cluster
        ? new TestClusterConnection(Http, Session, cluster, GetViaNode())
        : Session.GetClient(GetViaNode());

    /// <summary>The test cluster that the request targets, or null for any other run.</summary>
    public TestClusterSession? TestCluster => (_session as SimulationSession)?.TestCluster;

    /// <summary>The request's connection to a test cluster, or null for any other run.</summary>
    public TestClusterConnection? TestConnection => TestCluster is null ? null : (TestClusterConnection)Client;

    /// <summary>
    /// The node from which a stream takes the capacity for its lines. Null for a remote member or a simulated run,
    /// which could stall while holding capacity.
    /// </summary>
    public LocalNodeClient? StreamNode => ReferenceEquals(Client, _localNode) ? _localNode : null;

    /// <summary>The client for the lines of a stream, whose capacity the stream already holds.</summary>
    public IDataClient StreamClient => field ??= StreamNode?.ForStream() ?? Client;

    public IQueryCollection Query => Http.Request.Query;

    public Key Key => _key ?? KeyPathMiddleware.GetKey(Http);

    /// <summary>Canceled when the client disconnects.</summary>
    public CancellationToken CancellationToken => Http.RequestAborted;

    public double UnixTimeNow => UnixTime.Now(Time);

    public ClusterSnapshot LatestSnapshot => Session.Current.Head;

    public string RouteRoot =>
        Http.Request.ToPublicPath(Http.Request.RouteValues.ContainsKey("run") ? $"/api/v1/runs/{RunName}" : "/api/v1");

    /// <summary>Creates the context for a key request whose parameters are valid and do not include "via".</summary>
    public static ApiRequestContext CreateForMainRun(
        HttpContext http, IRunRegistry runs, TimeProvider time, IClusterSession session, Key key)
    {
        RunClock.CatchUp(http, session);
        return new ApiRequestContext(http, runs, time, session, key);
    }

    /// <summary>Validates the request and refreshes the cluster snapshot if the route needs it.</summary>
    public static async Task<ApiRequestContext> CreateAsync(HttpContext http)
    {
        var route = http.GetEndpoint()?.Metadata;
        route?.GetMetadata<AllowedQueryParameters>()?.Validate(http.Request.Query);
        if (route?.GetMetadata<SupportsPreconditions>() is null)
        {
            Preconditions.RejectConditionalWrite(http.Request);
        }

        var call = new ApiRequestContext(http, http.RequestServices.GetRequiredService<ApiRunSource>()(http));
        if (call.StoredRun is not null && route?.GetMetadata<SupportsStoredRuns>() is not null)
        {
            return call;
        }

        if (call.TestCluster is { } cluster)
        {
            TestClusterConnection.WatchResponse(http, cluster);
        }

        if (route?.GetMetadata<SkipsCatchUp>() is null)
        {
            RunClock.CatchUp(http, call.Session);
        }

        if (route?.GetMetadata<SkipsSnapshotRefresh>() is null || call.Query.ContainsKey(ApiQueryParameters.ViaNode.Name))
        {
            await call.Session.RefreshAsync(call.CancellationToken);
        }

        return call;
    }

    public NodeId? GetViaNode()
    {
        if (Query.GetText(ApiQueryParameters.ViaNode.Name) is not { } text)
        {
            return null;
        }

        return NodeId.TryParse(text, out var node) && LatestSnapshot.Nodes.ContainsKey(node)
            ? node
            : throw ApiException.BadRequest(
                $"Unknown node '{InputExcerpt.Truncate(text)}' in the query parameter 'via'. Valid nodes: "
                + $"{string.Join(", ", LatestSnapshot.Nodes.Keys)}.");
    }

    public NodeId ResolveNode(string name) => NodeId.TryParse(name, out var node) && LatestSnapshot.Nodes.ContainsKey(node)
        ? node
        : throw new ApiException(StatusCodes.Status404NotFound,
            $"Node '{InputExcerpt.Truncate(name)}' was not found. Valid nodes: {string.Join(", ", LatestSnapshot.Nodes.Keys)}.");

    /// <summary>Resolves the node to compare with the source. They must be distinct and mutually reachable.</summary>
    public NodeId ResolveTargetNode(NodeId source, string name)
    {
        var target = ResolveNode(name);
        if (target == source)
        {
            throw ApiException.BadRequest($"Cannot compare node {source} with itself. Specify a different target node.");
        }

        var head = LatestSnapshot;
        return IsUp(head, source) && IsUp(head, target) && head.CanReach(source, target) && head.CanReach(target, source)
            && Session.GetNodeStatus(source)?.Suspects.Contains(target) != true
            ? target
            : throw new ApiException(
                StatusCodes.Status503ServiceUnavailable,
                $"Node {source} cannot reach node {target}. Restart or resume any node that is down or paused, or "
                + "heal the network between them, then retry in a moment.");
    }

    private static bool IsUp(ClusterSnapshot head, NodeId node) => head.Nodes[node].Condition == NodeCondition.Up;

    /// <summary>
    /// Returns the node whose view of the cluster the response reports. Prefers the "via" node, then the local node,
    /// then the first running node, and finally the first node.
    /// </summary>
    public NodeId GetReportingNode() =>
        GetViaNode() ?? Session.Self ?? LatestSnapshot.Nodes.Values.FirstOrDefault(node => node.Condition == NodeCondition.Up)?.Id ?? LatestSnapshot.Nodes.Keys.First();

    /// <summary>
    /// Creates the 503 error for a node that is down. On a real node, the message includes the reason that the node is
    /// not ready.
    /// </summary>
    public ApiException CreateNodeDownError(NodeId viewer) => new(
        StatusCodes.Status503ServiceUnavailable,
        Session.Mode == SessionMode.Live && Http.RequestServices.GetRequiredService<IReadinessCheck>().NotReadyReason is { } problem
            ? $"{problem} In the meantime, send requests directly to another member."
            : $"Node {viewer} is down. Use ?via= to query another node.");
}

/// <summary>Returns the runs that the sender of a request may see.</summary>
internal delegate IRunRegistry ApiRunSource(HttpContext http);

/// <summary>Marks a route that does not need an up-to-date cluster snapshot.</summary>
internal sealed class SkipsSnapshotRefresh
{
    public static SkipsSnapshotRefresh Instance { get; } = new();
}

/// <summary>Marks a route whose resource has ETags and supports conditional requests.</summary>
internal sealed class SupportsPreconditions
{
    public static SupportsPreconditions Instance { get; } = new();
}

/// <summary>Marks a route that can serve an archived run without opening it.</summary>
internal sealed class SupportsStoredRuns
{
    public static SupportsStoredRuns Instance { get; } = new();
}
