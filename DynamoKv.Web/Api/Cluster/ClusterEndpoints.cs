using DynamoKv.Engine.Listings;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Api.Runs;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Api.Cluster;

/// <summary>Maps GET /status, /ring, /storage, /cluster and /info.</summary>
internal static class ClusterEndpoints
{
    private const int MaxListedKeys = 1_000;

    private static readonly QueryParameter Fresh = new("fresh", ApiValueKind.Flag,
        "Whether to compute stop_blockers from a new response of every member, instead of their cached status. An "
        + "unresponsive member then delays the response by two seconds. Default: false.");

    private static readonly QueryParameter Stop = new("stop", ApiValueKind.Text,
        "The members that are about to be stopped, separated by commas. The response then has stop_check, and "
        + "stop_blockers omits those members.");

    public static string GetServerDescription(IClusterState session) =>
        session.Mode == SessionMode.Live ? "DynamoKv: a Dynamo-style key-value cluster." :
            "DynamoKv: a simulated Dynamo-style key-value cluster.";

    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapApi("GET", "/status", GetStatusAsync, ApiQueryParameters.QueriedNode, Fresh, Stop)
            .Describe<StatusAnswer>(ApiTag.Cluster, "getNodeStatus", "Get node status",
                "Returns the node's state, storage statistics and replication status.", 400, 404);
        routes.MapApi("GET", "/ring", call => JsonBodyResult.Create(GetRing(call)))
            .Describe<RingAnswer>(ApiTag.Cluster, "getRing", "Get the ring",
                "Returns the nodes in the cluster, their shares of the keys, and their virtual nodes, which are sorted "
                + "by ring position.", 400, 404);
        routes.MapApi("GET", "/storage", GetStorageAsync, ApiQueryParameters.QueriedNode)
            .Describe<StorageAnswer>(ApiTag.Cluster, "getStorageStatistics", "Get node storage statistics",
                "Returns the node's storage statistics and its first 1,000 live keys. On a node with more than "
                + "1,000 keys, key_count can be too high, because it also counts expired values that have not been "
                + "reaped yet.", 400, 404);
        routes.MapApi("GET", "/cluster", GetReportedCluster, ApiQueryParameters.QueriedNode)
            .Describe<ClusterAnswer>(ApiTag.Cluster, "getCluster", "Get cluster state",
                "Returns the ring, the nodes, the members that are joining or leaving, and the transfers in progress.",
                400, 404, 503);
        routes.MapApi("GET", "/info", call => JsonBodyResult.Create(GetInfo(call)))
            .Describe<InfoAnswer>(ApiTag.Cluster, "getServerInfo", "Get server information",
                "Returns the server's version and features. No access token is required, because a joining node uses "
                + "this route to discover the node-to-node port.", 400, 404)
            .WithMetadata(SkipsSnapshotRefresh.Instance, SkipsCatchUp.Instance).AllowAnonymous();
    }

    private static async Task<IResult> GetStatusAsync(ApiRequestContext call)
    {
        var stopping = call.Query.GetText(Stop.Name)?.Split(',').Select(call.ResolveNode).ToImmutableSortedSet();
        var statuses = await GetMemberStatusesAsync(call);
        var (session, tick, viewer) = (call.Session, call.Session.Current, call.GetReportingNode());
        var blockers = StopSafety.FindBlockers(statuses, session.Now, stopping, SlowLink.List(session, statuses));
        var forecast = StopForecast.Create(session, tick.Head, statuses);
        var unwritable = forecast.FindUnwritableMembers();
        return JsonBodyResult.Create(new StatusAnswer(
            ClusterDtoMapper.BuildNodeInfo(session, tick, viewer), await ClusterDtoMapper.GetStorageStatsAsync(session, tick, viewer, call.CancellationToken),
            ClusterDtoMapper.BuildReplicationStatus(session, tick, viewer), FormatMode(session),
            BuildInfo.Current.Version, call.UnixTimeNow, FormatStatusMessage(session, session.Title, tick, viewer),
            BuildInfo.Current.Commit,
            [.. GetPendingTasks(session, viewer).Select(one => new WaitInfo(one.What, ApiDtoMapper.ToNodeNames(one.WaitingFor), Math.Max(0, (session.Now - one.Since).TotalSeconds)))],
            [.. blockers.Select(StopBlockerInfo.From)])
        {
            Clock = ClockInfo.From(session.GetNodeStatus(viewer)?.Clocks),
            KeptRows = session.Mode == SessionMode.Live
                ? session.GetNodeStatus(viewer)?.Transfers.Orphans?.RejectedCount
                : null,
            Recoveries = RecoveryInfo.List(statuses.Values),
            Undo = session.Mode == SessionMode.Live ? GetUndoInfo(session) : null,
            StopWarning = stopping is null ? forecast.FindWarning()?.Message : null,
            StopCheck = stopping is null ? null : StopCheckInfo.From(forecast.Check(stopping, blockers)),
            UnwritableMembers = unwritable.IsEmpty ? null : ApiDtoMapper.ToNodeNames(unwritable),
        });
    }

    private static UndoInfo? GetUndoInfo(IClusterMembers session)
    {
        var horizon = UndoHorizon.Read(session);
        return horizon.Describe(session.Now) is { } message
            ? new UndoInfo(ApiDtoMapper.ToSecondsOrNull(horizon.ReapedUntil), message)
            : null;
    }

    private static async Task<Dictionary<NodeId, NodeSnapshot?>> GetMemberStatusesAsync(ApiRequestContext call)
    {
        var (session, cluster) = (call.Session, call.Session.Current.Head);
        if (!call.Query.GetFlag(Fresh.Name))
        {
            return StopSafety.GetStatuses(session, cluster);
        }

        var responses = await Task.WhenAll(cluster.Nodes.Keys.Select(
            async node => (node, await session.QueryNodeStatusAsync(node, call.CancellationToken))));
        return responses.ToDictionary();
    }

    // Include every member's recovery, so that an operator can query any one member.
    private static IEnumerable<PendingClusterTask> GetPendingTasks(IClusterMembers session, NodeId viewer)
    {
        var nodes = session.Mode == SessionMode.Live ? session.Current.Head.Nodes.Keys : [viewer];
        return nodes.Select(session.GetNodeStatus).OfType<NodeSnapshot>()
            .SelectMany(snapshot => snapshot.Self == viewer
                ? PendingClusterTask.FromSnapshot(snapshot)
                : PendingClusterTask.GetRecoveryTasks(snapshot));
    }

    private static string FormatMode(IClusterState session) => session.Mode == SessionMode.Live ? "node" : "simulation";

    private static string FormatStatusMessage(IClusterMembers session, string title, SessionTick tick, NodeId viewer)
    {
        if (tick.Playback.StopReason is { } stopReason)
        {
            return stopReason;
        }

        var (members, alive) = ClusterDtoMapper.CountMembers(session, tick);
        return session.Mode == SessionMode.Live
            ? string.Join('\n', ClusterStatusText.GetLines(session, tick.Head, viewer))
            : $"{title}: {alive} of {members} nodes are up at {tick.Playback.Now} s.";
    }

    private static RingAnswer GetRing(ApiRequestContext call)
    {
        var (session, ring) = (call.Session, call.Session.Ring);
        var shares = ring.ReplicaShares(session.Options.Quorum.N);
        var members = ring.Members.Select(
            member => new MemberShareInfo(member.Id.Value, shares.GetValueOrDefault(member.Id), member.Rack));
        return new(
            ClusterDtoMapper.BuildRingInfo(ring), ClusterDtoMapper.BuildNodeInfos(session, session.Current),
            [.. members]);
    }

    private static async Task<IResult> GetStorageAsync(ApiRequestContext call)
    {
        var (tick, viewer) = (call.Session.Current, call.GetReportingNode());
        var (live, dead) = (new List<string>(), 0L);
        var all = RowScanner.ScanNodeAsync(call.Session.Rows, viewer, new RowQuery(null, "", MaxListedKeys), call.CancellationToken);
        await foreach (var row in all)
        {
            if (row.Versions.AsOf(call.Session.Now).HasLiveValue)
            {
                live.Add(row.Key.Text);
            }
            else
            {
                dead++;
            }

            if (live.Count > MaxListedKeys)
            {
                break;
            }
        }

        var stats = await ClusterDtoMapper.GetStorageStatsAsync(call.Session, tick, viewer, call.CancellationToken);
        if (live.Count > MaxListedKeys)
        {
            return JsonBodyResult.Create(new StorageAnswer(stats, live[..MaxListedKeys], isTruncated: true));
        }

        // The scan covered every row, so expired values can be counted as tombstones.
        return JsonBodyResult.Create(new StorageAnswer(stats with { KeyCount = live.Count, TombstoneCount = dead }, live, isTruncated: false));
    }

    private static JsonBodyResult GetReportedCluster(ApiRequestContext call)
    {
        var cluster = GetCluster(call);
        return cluster.Unresponsive?.Contains(cluster.CurrentNode) == true
            ? throw ApiException.NoResponse(call.GetReportingNode())
            : JsonBodyResult.Create(cluster);
    }

    public static ClusterAnswer GetCluster(ApiRequestContext call)
    {
        var (ring, viewer) = (ClusterDtoMapper.BuildRingInfo(call.Session.Ring), call.GetReportingNode());
        var snapshots = MembershipDtoMapper.GetNodeSnapshots(call.Session);
        var unresponsive = call.LatestSnapshot.Nodes.Keys.Except(snapshots.Select(snapshot => snapshot.Self))
            .Select(node => node.Value).ToList();
        return new ClusterAnswer(
            new ClusterInfo(ring, ClusterDtoMapper.BuildNodeInfos(call.Session, call.Session.Current)), viewer.Value,
            MembershipDtoMapper.BuildPendingMembers(call.Session.GetNodeStatus(viewer)),
            MembershipDtoMapper.BuildTransferInfos(snapshots))
        {
            Unresponsive = call.Session.Mode == SessionMode.Live && unresponsive.Count > 0 ? unresponsive : null,
        };
    }

    private static InfoAnswer GetInfo(ApiRequestContext call) => new(
        GetServerDescription(call.Session), BuildInfo.Current.Version, call.GetReportingNode().Value, call.RouteRoot,
        call.Http.Request.ToPublicPath("/ws"),
        MerkleTree: true, VectorClock: true, EventHistory: true, call.Http.RequestServices.GetService<IPeerPortProvider>()?.Port, BuildInfo.Current.Commit);
}
