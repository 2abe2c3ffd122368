using DynamoKv.Web.Api.Cluster;
using DynamoKv.Web.Api.Runs;

namespace DynamoKv.Web.Api.Events;

/// <summary>Converts event log entries to WebSocket frames. Not thread-safe.</summary>
internal sealed class WebSocketFrameBuilder(TimeProvider time)
{
    /// <summary>
    /// The maximum number of in-flight requests to track. When the limit is reached, all tracked requests are
    /// discarded, and their responses are reported as a gap.
    /// </summary>
    private const int MaxTrackedRequests = 10_000;

    private readonly Dictionary<OperationId, (ClientRequest Request, Instant At)> _pendingRequests = [];
    private long? _lastEvent;
    private bool _hasUnmatchedResponse;

    public static async Task<byte[]> BuildStateFrameAsync(string type, IReadOnlyCluster session, TimeProvider time, bool withRing, CancellationToken cancellation)
    {
        await session.RefreshAsync(cancellation);
        var tick = session.Current;
        var viewer = tick.Head.Nodes.Keys.First();
        return ApiJson.SerializeToUtf8Bytes(new StateFrame(
            type, UnixTime.Now(time), [.. ClusterDtoMapper.BuildNodeInfos(session, tick).Select(node => ClusterDtoMapper.BuildWatchedNode(node, tick))],
            await ClusterDtoMapper.GetStorageStatsAsync(session, tick, viewer, cancellation), ClusterDtoMapper.BuildReplicationStatus(session, tick, viewer))
        {
            Ring = withRing ? ClusterDtoMapper.BuildRingInfo(session.Ring) : null,
        });
    }

    public static byte[] BuildGapFrame(NodeId? node, string description, TimeProvider time) =>
        ApiJson.SerializeToUtf8Bytes(new GapFrame("gap", node?.Value, description, UnixTime.Now(time)));

    /// <summary>Returns the frames for the session's next update, with a gap frame if events are missing.</summary>
    public IEnumerable<byte[]> BuildFrames(SessionTick tick)
    {
        var skipped = tick.Playback.LastEvent - _lastEvent - tick.NewEntries.Count;
        (_lastEvent, _hasUnmatchedResponse) = (tick.Playback.LastEvent, false);
        if (skipped > 0)
        {
            yield return BuildGapFrame(null, "Events occurred faster than this server could send them.", time);
        }

        foreach (var frame in tick.NewEntries.Select(BuildFrame).OfType<byte[]>())
        {
            yield return frame;
        }

        if (_hasUnmatchedResponse)
        {
            yield return BuildGapFrame(null, "Operations were skipped, because the feed missed their start.", time);
        }
    }

    /// <summary>Returns the frame for a log entry, or null if the entry is not reported.</summary>
    private byte[]? BuildFrame(LogEntry entry) => entry.What switch
    {
        TraceEvent.RequestEntered entered => TrackRequest(entered.Request, entry.HappenedAt),
        TraceEvent.ClientAnswered answered => BuildOperationFrame(answered.Response, entry),
        TraceEvent.OperationSettled { Response: ClientResponse.Read { Versions.Siblings.Length: > 1 } read } => BuildConflictFrame(read, entry),
        WorldEvent.NodeCrashed crashed => BuildFaultFrame(entry, crashed.Node,
            $"Node {crashed.Node} crashed: {crashed.Cause}"),
        WorldEvent.NodeRestarted restarted => BuildFaultFrame(entry, restarted.Node, $"Node {restarted.Node} was restarted."),
        WorldEvent.NodePaused paused => BuildFaultFrame(entry, paused.Node, $"Node {paused.Node} was paused."),
        WorldEvent.NodeResumed resumed => BuildFaultFrame(entry, resumed.Node, $"Node {resumed.Node} was resumed."),
        WorldEvent.MemberFound or WorldEvent.MemberGone => BuildMembershipFrame(entry),
        WorldEvent.MemberSilent silent => BuildFaultFrame(entry, silent.Node,
            $"Node {silent.Node} is not responding to node {silent.SeenBy}."),
        WorldEvent.TraceMissing missing => BuildGapFrame(missing.Node, missing.Reason, time),
        WorldEvent.FaultInjected injected => BuildFaultFrame(entry, null, injected.Description),
        WorldEvent.FaultHealed healed => BuildFaultFrame(entry, null, $"Fault '{healed.Fault}' was healed."),
        _ => null,
    };

    private byte[]? TrackRequest(ClientRequest request, Instant at)
    {
        if (_pendingRequests.Count >= MaxTrackedRequests)
        {
            _pendingRequests.Clear();
        }

        _pendingRequests[request.Operation] = (request, at);
        return null;
    }

    private byte[]? BuildOperationFrame(ClientResponse response, LogEntry entry)
    {
        if (!_pendingRequests.Remove(response.Operation, out var pending))
        {
            _hasUnmatchedResponse = true;
            return null;
        }

        var (result, isAchieved) = ClassifyOutcome(response);
        return ApiJson.SerializeToUtf8Bytes(new OperationFrame(
            "operation", pending.Request.Kind.ToString().ToLowerInvariant(), pending.Request.Key.Text, GetValuePreview(pending.Request, response),
            response.Coordinator.Value, result, isAchieved, ApiDtoMapper.ToNodeNames(response.Replicas.Succeeded), (entry.HappenedAt - pending.At).TotalMilliseconds, UnixTime.Now(time)));
    }

    private byte[] BuildConflictFrame(ClientResponse.Read read, LogEntry entry)
    {
        var key = _pendingRequests.TryGetValue(read.Operation, out var pending) ? pending.Request.Key.Text : "";
        return ApiJson.SerializeToUtf8Bytes(new ConflictFrame("conflict", key, read.Versions.Siblings.Length, (entry.Node ?? read.Coordinator).Value, UnixTime.Now(time)));
    }

    private byte[]? BuildMembershipFrame(LogEntry entry) => entry.What switch
    {
        WorldEvent.MemberFound found => BuildEventFrame("membership", entry, found.Node, $"Node {found.Node} is a member of the cluster."),
        WorldEvent.MemberGone gone => BuildEventFrame("membership", entry, gone.Node,
            $"Node {gone.Node} is no longer a member of the cluster."),
        _ => null,
    };

    private byte[] BuildFaultFrame(LogEntry entry, NodeId? node, string description) =>
        BuildEventFrame("fault", entry, node, description);

    private byte[] BuildEventFrame(string type, LogEntry entry, NodeId? node, string description) =>
        ApiJson.SerializeToUtf8Bytes(new FaultFrame(type, EventDtoMapper.GetTypeName(entry.What), node?.Value, description, UnixTime.Now(time)));

    private static string? GetValuePreview(ClientRequest request, ClientResponse response) => (request, response) switch
    {
        (ClientRequest.Put put, _) => EventDtoMapper.FormatValuePreview(put.Content.Value),
        (_, ClientResponse.Read { Versions.Siblings: [{ IsTombstone: false } only] }) => EventDtoMapper.FormatValuePreview(only.Value),
        _ => null,
    };

    /// <summary>A write that timed out or missed its quorum has an unknown outcome: it may still be read.</summary>
    private static (string Result, bool IsAchieved) ClassifyOutcome(ClientResponse response) => response switch
    {
        ClientResponse.Read or ClientResponse.Written or ClientResponse.Deleted or ClientResponse.NothingToDelete => ("success", true),
        ClientResponse.AlreadyExists or ClientResponse.Changed => ("failure", true),
        ClientResponse.TimedOut { Kind: not OperationKind.Get } or ClientResponse.QuorumMissed { MayBeSeen: true } => ("unknown", false),
        _ => ("failure", false),
    };
}
