using System.Collections.Concurrent;
using DynamoKv.Engine.Networking.Faults;
using DynamoKv.Engine.Networking.Links;

namespace DynamoKv.Engine.Networking;

/// <summary>Maintains the transport's counters and logs its events. Thread-safe.</summary>
internal sealed class TransportMonitor(Action<TransportNotice>? log)
{
    private readonly ConcurrentDictionary<NodeId, PeerCounters> _countersByPeer = new();
    private long _inboundRejected, _outboundRejected, _malformedCount, _unknownMessageCount, _unknownFieldCount;
    private long _unroutableCount, _rpcsSent, _rpcsReceived;

    public PeerCounters GetCounters(NodeId peer) => _countersByPeer.GetOrAdd(peer, static _ => new PeerCounters());

    public void CountUnroutableMessage() => Interlocked.Increment(ref _unroutableCount);

    public void CountRpcSent() => Interlocked.Increment(ref _rpcsSent);

    public void CountRpcReceived() => Interlocked.Increment(ref _rpcsReceived);

    public void CountUnknownKindsAndFields(long messageKinds, long fields)
    {
        Interlocked.Add(ref _unknownMessageCount, messageKinds);
        Interlocked.Add(ref _unknownFieldCount, fields);
    }

    /// <summary>Reports an event on an outbound connection. A repeated event is counted but not logged.</summary>
    public void ReportOutbound(TransportNotice notice, bool isRepeat = false)
    {
        if (notice.Kind is TransportNoticeKind.CalleeRefused or TransportNoticeKind.Twin)
        {
            Interlocked.Increment(ref _outboundRejected);
        }

        if (!isRepeat)
        {
            log?.Invoke(notice);
        }
    }

    public void ReportInboundRejected(TransportNoticeKind kind, string reason)
    {
        Interlocked.Increment(ref _inboundRejected);
        log?.Invoke(new TransportNotice(kind, null, reason));
    }

    public void ReportMalformed(NodeId sender, string reason)
    {
        Interlocked.Increment(ref _malformedCount);
        log?.Invoke(
            new TransportNotice(TransportNoticeKind.Malformed, sender, $"{sender} sent malformed data. {reason}"));
    }

    public TransportSnapshot Snapshot(Func<NodeId, PeerCounters, PeerMetrics> peerMetrics, LinkFaults faults) => new(
        [.. _countersByPeer.OrderBy(pair => pair.Key).Select(pair => peerMetrics(pair.Key, pair.Value))],
        Volatile.Read(ref _inboundRejected), Volatile.Read(ref _outboundRejected), Volatile.Read(ref _malformedCount),
        Volatile.Read(ref _unknownMessageCount), Volatile.Read(ref _unknownFieldCount), Volatile.Read(ref _unroutableCount),
        Volatile.Read(ref _rpcsSent), Volatile.Read(ref _rpcsReceived), faults.Active);
}
