namespace DynamoKv.Engine.Node.Routing;

/// <summary>Combines the requests that one step forwards into one message per coordinator (docs/adr/0036).</summary>
internal sealed class ForwardBatcher(NodeScope scope)
{
    /// <summary>The number of requests at which a message is sent.</summary>
    public const int MaxRequests = 256;

    /// <summary>The total size of values at which a message is sent.</summary>
    public const int MaxBytes = 64 * 1024;

    private readonly OrderedDictionary<NodeId, OpenBatch> _openBatches = [];

    /// <summary>Queues a request until <see cref="Send()"/>. Returns false if it must be sent individually.</summary>
    public bool TryAdd(ClientRequest request, NodeId coordinator)
    {
        if (!_openBatches.TryGetValue(coordinator, out var batch))
        {
            if (!CanSendBatch(coordinator))
            {
                return false;
            }

            _openBatches.Add(coordinator, batch = new OpenBatch());
        }

        batch.Requests.Add(request);
        batch.ValueBytes += request is ClientRequest.Put put ? put.Content.Value.Length : 0;
        if (batch.Requests.Count == MaxRequests || batch.ValueBytes >= MaxBytes)
        {
            _openBatches.Remove(coordinator);
            Send(coordinator, batch.Requests);
        }

        return true;
    }

    /// <summary>Sends the queued requests. Must be called in the step that added them.</summary>
    public void Send()
    {
        foreach (var (coordinator, batch) in _openBatches)
        {
            Send(coordinator, batch.Requests);
        }

        _openBatches.Clear();
    }

    private void Send(NodeId coordinator, List<ClientRequest> requests) => scope.Outbox.Send(
        coordinator,
        requests is [var only]
            ? new Message.ForwardedRequest(only.Operation, only, scope.Now)
            : new Message.ForwardedBatch(requests[0].Operation, [.. requests], scope.Now));

    private bool CanSendBatch(NodeId peer) => scope.Environment.Profile.Has(ProtocolFeatures.BulkPuts)
        && scope.Environment.GetWireVersion(peer) is not null;

    private sealed class OpenBatch
    {
        public List<ClientRequest> Requests { get; } = [];

        public long ValueBytes { get; set; }
    }
}
