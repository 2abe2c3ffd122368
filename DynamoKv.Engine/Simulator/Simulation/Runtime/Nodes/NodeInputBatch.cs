using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>
/// Buffers a node's outputs for a batch of inputs and tracks which input caused each output. The instance is reused
/// between batches.
/// </summary>
internal sealed class NodeInputBatch(bool isTracing, ProtocolProfile profile)
{
    private readonly Outbox _outbox = new(isTracing);
    private readonly List<OutboxBoundary> _stepBoundaries = [];
    private readonly List<ClientRequest> _deferredRequests = [];
    private readonly List<Message.ForwardedRequest> _deferredForwardedRequests = [];
    private readonly List<QueuedNodeInput> _deferredResponses = [];
    private long _lastDeferredCause;
    private int _deferredInputCount;

    public int StepCount => _stepBoundaries.Count;

    public CommandAnswer? LastAnswer => _outbox.Answers is [.., var last] ? last : null;

    /// <summary>The request messages that a real node would send before the commit.</summary>
    public IEnumerable<OutgoingMessage> OutgoingRequests => _outbox.Messages.Where(outgoing => CommitFence.IsRequest(outgoing.Message));

    /// <summary>Passes an input to the node, or defers it until <see cref="StepDeferredRequests"/>.</summary>
    public void AddInput(DynamoNode node, in QueuedNodeInput queued, Instant now)
    {
        var batchesRequests = profile.Has(ProtocolFeatures.RequestBatching);
        if (batchesRequests && queued.Input.What is ClientRequest request)
        {
            _deferredRequests.Add(request);
            RecordDeferral(queued);
        }
        else if (batchesRequests && queued.Input.What is Message.ForwardedRequest forwarded
            && forwarded.Operation.Entry == queued.Input.Sender) // A batch does not record who relayed a request.
        {
            _deferredForwardedRequests.Add(forwarded);
            RecordDeferral(queued);
        }
        else if (batchesRequests && queued.Input.What is Message message && node.ShouldBatch(message))
        {
            var response = new BatchedReadResponse(message);
            _deferredResponses.Add(queued with { Input = NodeInput.ResponseReceived(queued.Input.Sender, response) });
            RecordDeferral(queued);
        }
        else
        {
            Step(node, queued, now);
        }
    }

    public void StepDeferredRequests(DynamoNode node, Instant now)
    {
        foreach (var response in _deferredResponses)
        {
            Step(node, response, now);
        }

        var count = _deferredInputCount;
        if (count == 1 && _deferredRequests is [var only] && profile.Has(ProtocolFeatures.SingleRequestBypass))
        {
            Step(node, new QueuedNodeInput(NodeInput.RequestReceived(only), _lastDeferredCause), now);
        }
        else if (count > 0)
        {
            var requests = new RequestBatch([.. _deferredRequests])
            {
                Forwarded = [.. _deferredForwardedRequests],
            };
            var cause = count == 1 ? _lastDeferredCause : 0; // Several inputs have no single cause.
            Step(node, new QueuedNodeInput(NodeInput.RequestsReceived(requests), cause), now);
        }
    }

    public void Clear()
    {
        _deferredInputCount = 0;
        _stepBoundaries.Clear();
        _deferredRequests.Clear();
        _deferredResponses.Clear();
        _deferredForwardedRequests.Clear();
        _outbox.Clear();
    }

    /// <summary>Emits the buffered events, messages, timers and responses in step order.</summary>
    public void ReleaseOutputs(SimulatedNode process)
    {
        var none = default(OutboxBoundary);
        ref var begin = ref none;
        foreach (ref var end in CollectionsMarshal.AsSpan(_stepBoundaries))
        {
            ReleaseOutputs(process, begin, end);
            begin = ref end;
        }
    }

    /// <summary>Logs only the storage events, for a node that crashed after the commit but before sending.</summary>
    public void LogStorageEvents(SimulatedNode process)
    {
        var index = 0;
        foreach (var end in _stepBoundaries)
        {
            for (; index < end.TraceCount; index++)
            {
                if (_outbox.Traced[index] is { IsOnDisk: true } or TraceEvent.RowDamaged || IsMadeDurableByBatch(index))
                {
                    process.Log(end.Cause, _outbox.Traced[index]);
                }
            }
        }
    }

    private void RecordDeferral(in QueuedNodeInput queued) =>
        (_lastDeferredCause, _deferredInputCount) = (queued.Cause, _deferredInputCount + 1);

    // A buffered row becomes durable if the same batch later flushes the row or writes the same key.
    private bool IsMadeDurableByBatch(int index) => _outbox.Traced[index] is TraceEvent.VersionsStored { Key: var key }
        && _outbox.Traced.Skip(index + 1).Any(later => later switch
        {
            TraceEvent.RowsFlushed flushed => flushed.Keys.Contains(key),
            TraceEvent.VersionsStored stored => stored.IsOnDisk && stored.Key == key,
            _ => false,
        });

    private void Step(DynamoNode node, in QueuedNodeInput queued, Instant now)
    {
        node.Step(queued.Input, now, _outbox);
        var (traces, messages, timers, responses, answers) = _outbox.Counts;
        _stepBoundaries.Add(new OutboxBoundary(queued.Cause, traces, messages, timers, responses, answers));
    }

    private void ReleaseOutputs(SimulatedNode process, in OutboxBoundary begin, in OutboxBoundary end)
    {
        var cause = end.Cause;
        for (var index = begin.TraceCount; index < end.TraceCount; index++)
        {
            var entry = process.Log(cause, _outbox.TracedSpan[index]);
            // A client request has no recorded cause, so its first event becomes the cause of the later events.
            cause = cause == 0 ? entry : cause;
        }

        for (var index = begin.MessageCount; index < end.MessageCount; index++)
        {
            process.Send(_outbox.MessageSpan[index], cause);
        }

        for (var index = begin.TimerCount; index < end.TimerCount; index++)
        {
            process.ScheduleTimer(_outbox.Timers[index], cause);
        }

        for (var index = begin.ResponseCount; index < end.ResponseCount; index++)
        {
            process.SendResponse(_outbox.Responses[index]);
        }

        for (var index = begin.CommandResponseCount; index < end.CommandResponseCount; index++)
        {
            process.SendResponse(_outbox.Answers[index]);
        }
    }
}
