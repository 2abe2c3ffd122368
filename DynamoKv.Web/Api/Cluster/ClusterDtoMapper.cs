using DynamoKv.Engine.Projections;
using DynamoKv.Web.Api.Runs;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Api.Cluster;

/// <summary>Builds node and cluster DTOs from a snapshot. Unavailable values are null, 0 or empty.</summary>
internal static class ClusterDtoMapper
{
    public static string FormatStatus(NodeCondition condition) => condition switch
    {
        NodeCondition.Up => "alive",
        NodeCondition.Paused or NodeCondition.Silent => "suspected",
        NodeCondition.Down => "failed",
        _ => "unknown",
    };

    public static NodeInfo BuildNodeInfo(IClusterMembers session, SessionTick tick, NodeId id)
    {
        var view = tick.Head.Nodes[id];
        var uptime = view.UpSince is { } start ? (tick.Playback.Now - start).TotalSeconds : 0;
        return new NodeInfo(
            id.Value, session.GetAddress(id), FormatStatus(view.Condition), session.GetActivity(id).LastEventAt is { } last ? ApiDtoMapper.ToSeconds(last) : null,
            view.StartedAt is { } started ? ApiDtoMapper.ToSeconds(started) : null, GetHeartbeat(session, id), uptime);
    }

    private static long GetHeartbeat(IClusterMembers session, NodeId id) =>
        session.GetNodeStatus(id)?.Membership.Members.FirstOrDefault(member => member.Record.Id == id)?.Heartbeat ?? 0;

    public static IReadOnlyList<NodeInfo> BuildNodeInfos(IClusterMembers session, SessionTick tick) =>
        [.. tick.Head.Nodes.Keys.Select(id => BuildNodeInfo(session, tick, id))];

    public static RingInfo BuildRingInfo(HashRing ring) => new(
        ring.Members.Length, ring.Tokens.Length, ring.Tokens.Length / Math.Max(1, ring.Members.Length),
        [.. ring.Tokens.Select(token => new RingToken(token.Position.Value, token.Node.Value))]);

    /// <summary>
    /// Returns a node's storage statistics. If the node does not respond, returns the last known values, marked as
    /// stale.
    /// </summary>
    public static async ValueTask<StorageStats> GetStorageStatsAsync(IReadOnlyCluster session, SessionTick tick, NodeId id, CancellationToken cancellation)
    {
        var view = tick.Head.Nodes[id];
        var reported = await session.Rows.GetStorageInfoAsync(id, cancellation);
        var facts = reported ?? new NodeStorageInfo(view.KeyCount, 0, 0, view.HintCount, null);
        return new StorageStats(
            id.Value, session.DataFolder is { } folder ? Path.Combine(folder, id.Value) : facts.Path, facts.LiveKeys, ApiDtoMapper.ToCounterMap(facts.Clock ?? VectorClock.Empty),
            session.GetActivity(id).EventCount, ApiDtoMapper.ToNodeNames(tick.Head.Nodes.Keys), ApiDtoMapper.ToSeconds(tick.Playback.Now), facts.Hints, facts.Tombstones, facts.Bytes)
        {
            Stale = reported is null ? true : null,
            CorruptRows = facts.CorruptRows > 0 ? facts.CorruptRows : null,
            CorruptKeys = facts.CorruptKeys.Count > 0 ? [.. facts.CorruptKeys.Select(key => key.Text)] : null,
        };
    }

    public static ReplStatus BuildReplicationStatus(IClusterMembers session, SessionTick tick, NodeId viewer)
    {
        var quorum = session.Options.Quorum;
        var (members, alive) = CountMembers(session, tick);
        var effectiveQuorum = quorum.LimitTo(Math.Max(1, members));
        return new ReplStatus(
            quorum.N, (quorum.N / 2) + 1, quorum.R, quorum.W, members, alive, viewer.Value,
            QuorumShortfall.HasQuorums(session, tick.Head, viewer),
            new SortedDictionary<string, HealthStatus>(tick.Head.Nodes.Keys.ToDictionary(id => id.Value, id => BuildHealthStatus(session, tick, id)), StringComparer.Ordinal),
            effectiveQuorum.N);
    }

    /// <summary>Excludes nodes that have not joined the ring or have left it.</summary>
    public static (int Members, int Alive) CountMembers(IRingProvider session, SessionTick tick)
    {
        var members = session.Ring.Members;
        return (members.Length, members.Count(member => tick.Head.Nodes.GetValueOrDefault(member.Id)?.Condition == NodeCondition.Up));
    }

    public static HealthStatus BuildHealthStatus(IClusterMembers session, SessionTick tick, NodeId id) => new(
        id.Value, IsAlive(tick.Head.Nodes[id].Condition), ApiDtoMapper.ToSeconds(tick.Playback.Now), session.GetRoundTripTime(id)?.TotalMilliseconds, CountSuspectingPeers(tick.Head, id));

    public static WatchedNode BuildWatchedNode(NodeInfo node, SessionTick tick) => new(
        node.Id, node.Address, node.Status, node.LastSeen, node.StartTime, node.HeartbeatCount, node.UptimeSeconds,
        new NodeHealth(IsAlive(tick.Head.Nodes[new NodeId(node.Id)].Condition), CountSuspectingPeers(tick.Head, new NodeId(node.Id))));

    private static bool? IsAlive(NodeCondition condition) => condition switch
    {
        NodeCondition.Up => true,
        NodeCondition.Down => false,
        _ => null,
    };

    private static int CountSuspectingPeers(ClusterSnapshot head, NodeId id) =>
        head.Nodes.Values.Count(peer => peer.Suspects.Contains(id));
}
