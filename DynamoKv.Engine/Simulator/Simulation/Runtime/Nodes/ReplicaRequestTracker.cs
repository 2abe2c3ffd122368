using DynamoKv.Engine.Experiments.Timelines.ByNode;

namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>Matches the requests that nodes send to replicas with their responses.</summary>
/// <remarks>
/// A request is timed from when it leaves the sender's host until the response arrives there. A pause, a queue or a
/// slow disk of the sender therefore does not count against the replica. Nodes are identified by their positions.
/// </remarks>
internal sealed class ReplicaRequestTracker(SimulationWorld world)
{
    private readonly Dictionary<RequestKey, (long SentAt, int Count)> _pending = [];
    private readonly List<List<ReplicaRequest>> _finished = [];

    private enum RequestKind
    {
        Read,
        Write,
        BulkWrite,
        Forward,
    }

    public void OnSent(int sender, int replica, Message message)
    {
        (RequestKind Kind, int Count) request = message switch
        {
            Message.ReplicaGet => (RequestKind.Read, 1),
            Message.ReplicaPut => (RequestKind.Write, 1),
            Message.ForwardedRequest => (RequestKind.Forward, 1),
            Message.BulkPut bulk => (RequestKind.BulkWrite, bulk.Rows.Length),
            _ => default,
        };
        if (request.Count > 0)
        {
            var key = new RequestKey(sender, replica, ((Message.OfOperation)message).Operation, request.Kind);
            _pending.TryAdd(key, (world.Now.Microseconds, request.Count));
        }
    }

    public void OnDelivered(int replica, int sender, Message message)
    {
        // A stale ring is the sender's problem, and the sender retries.
        (RequestKind? Kind, int Refused) response = message switch
        {
            Message.ReplicaPutAcknowledged => (RequestKind.Write, 0),
            Message.ReplicaGetAnswered or Message.ReplicaGetMatched => (RequestKind.Read, 0),
            Message.ForwardedResponse one =>
                (RequestKind.Forward, one.Response is ClientResponse.Refused or ClientResponse.Overloaded ? 1 : 0),
            Message.ReplicaPutRefused one => (RequestKind.Write, one.Reason == RefusalReason.StaleRing ? 0 : 1),
            Message.ReplicaGetRefused one => (RequestKind.Read, one.Reason == RefusalReason.StaleRing ? 0 : 1),
            Message.BulkPutAnswered bulk =>
                (RequestKind.BulkWrite, bulk.Refused.Count(row => row.Reason != RefusalReason.StaleRing)),
            _ => (null, 0),
        };
        if (response.Kind is { } kind
            && _pending.Remove(new(sender, replica, ((Message.OfOperation)message).Operation, kind), out var sent))
        {
            var time = world.Now.Microseconds - sent.SentAt;
            var failed = IsOverdue(kind, sent.SentAt) ? sent.Count : response.Refused;
            GetFinished(replica).Add(new(sent.SentAt, sent.Count, failed, kind == RequestKind.Forward ? null : time));
        }
    }

    /// <summary>Counts the unreachable replicas of an operation that failed before any request was sent.</summary>
    public void OnEvent(TraceEvent traceEvent)
    {
        if (traceEvent is TraceEvent.OperationSettled { Response: ClientResponse.QuorumMissed response }
            && response.Replicas.ResultMasks is (0, 0, _))
        {
            foreach (var node in response.Replicas.Silent)
            {
                if (world.Nodes.TryFind(node, out var replica))
                {
                    GetFinished(replica).Add(new(world.Now.Microseconds, Count: 1, Failed: 1, ResponseTime: null));
                }
            }
        }
    }

    /// <summary>Ends a node's requests, because it can no longer receive their responses.</summary>
    public void OnStopped(int sender)
    {
        foreach (var (key, sent) in _pending)
        {
            if (key.Sender == sender && _pending.Remove(key) && IsOverdue(key.Kind, sent.SentAt))
            {
                GetFinished(key.Replica).Add(new(sent.SentAt, sent.Count, sent.Count, ResponseTime: null));
            }
        }
    }

    /// <summary>Lists the requests to a node, except those that can still get a response in time.</summary>
    public IEnumerable<ReplicaRequest> List(int replica) => GetFinished(replica).Concat(_pending
        .Where(one => one.Key.Replica == replica && IsOverdue(one.Key.Kind, one.Value.SentAt))
        .Select(one => new ReplicaRequest(one.Value.SentAt, one.Value.Count, one.Value.Count, ResponseTime: null)));

    private bool IsOverdue(RequestKind kind, long sentAt)
    {
        var options = world.Scenario.Node;
        var grace = kind == RequestKind.Forward ? options.ForwardGrace : TimeSpan.Zero;
        return world.Now - new Instant(sentAt) > options.RequestTimeout + grace;
    }

    private List<ReplicaRequest> GetFinished(int replica)
    {
        while (_finished.Count <= replica)
        {
            _finished.Add([]);
        }

        return _finished[replica];
    }

    private readonly record struct RequestKey(int Sender, int Replica, OperationId Operation, RequestKind Kind)
    {
        // Hashing the name of the entry node would cost more than the rare collisions.
        public override int GetHashCode() =>
            unchecked((((Operation.Number.GetHashCode() * 31) + Sender) * 31) + Replica);
    }
}
