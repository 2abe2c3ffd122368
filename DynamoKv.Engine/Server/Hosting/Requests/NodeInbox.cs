using DynamoKv.Engine.Networking;

namespace DynamoKv.Engine.Hosting.Requests;

/// <summary>
/// Admission control for a real node. It queues requests, commands and messages for the event loop, and rejects them
/// when the node is overloaded, unavailable or stopping. Thread-safe.
/// </summary>
internal sealed class NodeInbox(NodeId id, NodeHostOptions options, TimeProvider time)
{
    private volatile string? _unavailableReason = $"{id} is starting.";
    private volatile bool _isStopping;
    private long _rejectedRequests, _droppedMessages;

    public InputQueue Queue { get; } =
        new(options.MaxWaitingRequests, options.MaxWaitingMessages, options.MaxWaitingBytes, time);

    public PendingRequestTable Pending { get; } = new(options.MaxOpenRequests, options.MaxOpenCommands);

    public bool IsStopping => _isStopping;

    /// <summary>The reason that the node cannot serve requests, or null if the node is available.</summary>
    public string? UnavailableReason { get => _unavailableReason; set => _unavailableReason = value; }

    public HostMetrics AddMetrics(HostMetrics metrics) => metrics with
    {
        WaitingInputs = Queue.Count,
        OpenRequests = Pending.OpenRequests,
        RefusedRequests = Volatile.Read(ref _rejectedRequests),
        DroppedMessages = Volatile.Read(ref _droppedMessages),
    };

    /// <summary>Rejects new requests, but still accepts peer messages so that requests can finish.</summary>
    public void BeginStop()
    {
        _isStopping = true;
        Queue.WakeReader();
    }

    public bool TryReceive(NodeId sender, Message message)
    {
        if (Queue.TryAdd(sender, message))
        {
            return true;
        }

        Interlocked.Increment(ref _droppedMessages);
        return false;
    }

    /// <summary>Queues all of the messages or none of them, and returns the number dropped.</summary>
    public int Receive(NodeId sender, IReceivedMessages messages)
    {
        if (Queue.TryAdd(sender, messages))
        {
            return 0;
        }

        Interlocked.Add(ref _droppedMessages, messages.Count);
        return messages.Count;
    }

    public void Submit(ReadOnlySpan<DirectRequest> requests, long timestamp)
    {
        foreach (var request in requests)
        {
            request.ArrivalTimestamp = timestamp;
        }

        var slots = Pending.AcquireSlots(requests.Length);
        var added = _isStopping ? 0 : Queue.Add(requests[..slots]);
        Pending.ReleaseSlots(slots - added);
        foreach (IHostWorkItem rejected in requests[added..])
        {
            rejected.Fail(CreateRejection());
        }
    }

    public Task<ClientResponse> SubmitAsync(
        ClientRequest? request, Func<OperationId, ClientRequest>? create, long timestamp,
        CancellationToken cancellation)
    {
        if (Pending.AcquireSlots(1) == 0)
        {
            return Task.FromException<ClientResponse>(CreateRejection());
        }

        var pending = new PendingRequest(request, create) { ArrivalTimestamp = timestamp };
        pending.RegisterCancellation(cancellation);
        if (_isStopping || !Queue.TryAdd(pending))
        {
            Pending.ReleaseSlots(1);
            pending.Fail(CreateRejection());
        }

        return pending.Task;
    }

    /// <summary>Queues a command or an inspection. Neither counts toward the limit on requests in progress.</summary>
    public Task<T> EnqueueAsync<T>(PendingResult<T> pending, CancellationToken cancellation)
    {
        pending.RegisterCancellation(cancellation);
        if (_isStopping || !Queue.TryAdd(pending))
        {
            pending.Fail(CreateRejection());
        }

        return pending.Task;
    }

    /// <summary>Counts a rejection and creates its exception. Use only if the work had no effect.</summary>
    public NodeBusyException CreateRejection()
    {
        Interlocked.Increment(ref _rejectedRequests);
        return new NodeBusyException(_isStopping
            ? $"{id} is shutting down and no longer accepts requests. Send the request to another member."
            : _unavailableReason ?? string.Create(
                CultureInfo.InvariantCulture,
                $"{id} has reached its limit of {options.MaxOpenRequests:N0} requests in progress "
                + $"or {options.MaxWaitingRequests:N0} queued requests. Try again shortly."));
    }
}
