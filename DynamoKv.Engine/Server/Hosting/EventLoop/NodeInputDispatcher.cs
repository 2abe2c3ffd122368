using DynamoKv.Engine.Hosting.Clocks;
using DynamoKv.Engine.Hosting.Requests;
using DynamoKv.Engine.Hosting.Supervision;

namespace DynamoKv.Engine.Hosting.EventLoop;

/// <summary>
/// Passes due timers and queued inputs to a real node, and assigns operation IDs. Client requests, and the read
/// responses that their writes wait for, are held until the end of the batch, so that writes can be combined
/// (docs/adr/0036). Used only by the event loop.
/// </summary>
internal sealed class NodeInputDispatcher
{
    private readonly EventLoopContext _context;
    private readonly HostClock _clock;
    private readonly NodeInbox _inbox;
    private readonly OperationNumberAllocator _operationNumbers;
    private readonly TransitDelayEstimator _transitDelayEstimator;
    private readonly QueuedInput[] _batch;
    private readonly List<ClientRequest> _unstartedRequests = [];
    private readonly List<Message.ForwardedRequest> _forwardedRequests = [];
    private readonly List<NodeInput> _readResponses = [];
    private readonly List<IPendingInspection> _inspections = [];
    private readonly Action<Message> _stepFrameMessage; // Uses _currentFrame to avoid a closure per frame.
    private (HostedIncarnation Life, Outbox Outbox, NodeId Sender) _currentFrame;
    private TimeSpan _batchAt;

    public NodeInputDispatcher(EventLoopContext context, OperationNumberAllocator numbers)
    {
        (_context, _clock, _inbox, _operationNumbers) = (context, context.Clock, context.Inbox, numbers);
        _transitDelayEstimator = new TransitDelayEstimator(_clock);
        _batch = new QueuedInput[context.Options.MaxBatch];
        _stepFrameMessage = message => StepMessage(_currentFrame.Life, _currentFrame.Sender, message, _currentFrame.Outbox);
    }

    public bool HasRequests => _unstartedRequests.Count + _forwardedRequests.Count + _readResponses.Count > 0;

    /// <summary>The arrival time of the oldest queued input, or null if the queue is empty.</summary>
    public TimeSpan? OldestInputAt => _inbox.Queue.OldestArrivalTimestamp is { } first ? _clock.ElapsedAt(first) : null;

    /// <summary>Processes a batch of timers and inputs. Call <see cref="StepRequests"/> afterward.</summary>
    /// <returns>The number of inputs, and how long the first one waited in the queue.</returns>
    public (int Count, TimeSpan QueueDelay) StepBatch(HostedIncarnation incarnation, Outbox outbox)
    {
        var count = StepTimers(incarnation, outbox);
        var taken = _inbox.Queue.DequeueBatch(_batch.AsSpan(0, _batch.Length - count));
        if (taken > 0)
        {
            _clock.Read(); // Inputs may have arrived since the batch began, and a write must not predate its arrival.
        }

        var queueDelay = taken > 0 ? _context.Time.GetElapsedTime(_batch[0].ArrivalTimestamp) : TimeSpan.Zero;
        for (var index = 0; index < taken; index++)
        {
            var input = _batch[index];
            _batch[index] = default; // Abort treats the inputs left in the array as not started.
            Dispatch(incarnation, input, outbox);
            count += input.InputCount;
            if (!_context.Options.Profile.Has(ProtocolFeatures.RequestBatching))
            {
                StepRequests(incarnation, outbox);
            }
        }

        return (count, queueDelay);
    }

    /// <summary>Passes all held requests to the node as one input.</summary>
    public void StepRequests(HostedIncarnation incarnation, Outbox outbox)
    {
        if (!HasRequests)
        {
            return;
        }

        foreach (var response in _readResponses)
        {
            Step(incarnation, response, outbox);
        }

        var input = _unstartedRequests is [var only] && _forwardedRequests.Count + _readResponses.Count == 0
            && _context.Options.Profile.Has(ProtocolFeatures.SingleRequestBypass)
            ? NodeInput.RequestReceived(only)
            : NodeInput.RequestsReceived(
                new RequestBatch([.. _unstartedRequests]) { Forwarded = [.. _forwardedRequests] });
        _readResponses.Clear();
        _forwardedRequests.Clear();
        var startedBefore = incarnation.Node.Scope.StartedRequestCount;
        try
        {
            Step(incarnation, input, outbox);
        }
        finally
        {
            _unstartedRequests.RemoveRange(0, (int)(incarnation.Node.Scope.StartedRequestCount - startedBefore));
        }
    }

    /// <summary>Runs the batch's inspections. Call after the commit, so that they see committed state.</summary>
    public void RunInspections(DynamoNode node)
    {
        foreach (var inspection in _inspections)
        {
            inspection.Inspect(node);
        }

        _inspections.Clear();
    }

    /// <summary>
    /// Closes the queue and fails all outstanding work. Work that has not started is rejected, so it is safe to retry.
    /// Work in progress has an unknown outcome and fails with the given message.
    /// </summary>
    public void Abort(string message)
    {
        _unstartedRequests.ForEach(request => _inbox.Pending.RemoveRequest(request.Operation)?.Fail(_inbox.CreateRejection()));
        _unstartedRequests.Clear();
        _readResponses.Clear();
        _forwardedRequests.Clear();
        var dequeued = _batch.Select(input => input.Work).OfType<IHostWorkItem>().ToList();
        Array.Clear(_batch);
        foreach (var work in dequeued.Concat(_inbox.Queue.Close()))
        {
            _inbox.Pending.ReleaseSlots(work is IPendingRequest ? 1 : 0);
            work.Fail(_inbox.CreateRejection());
        }

        _inbox.Pending.FailAll(() => new NodeStoppedException(message));
        _inspections.ForEach(inspection => inspection.Fail(new NodeStoppedException(message)));
        _inspections.Clear();
    }

    // A timer never fires ahead of an input that arrived before its due time, so a timely response counts no matter how
    // long it was queued. A frame is dated when it is read, but may have waited in its socket since the last batch.
    private int StepTimers(HostedIncarnation incarnation, Outbox outbox)
    {
        (var previousBatchAt, _batchAt) = (_batchAt, _clock.Elapsed);
        if (incarnation.Timers.NextDueAt is not { } next || next > _clock.Elapsed)
        {
            return 0;
        }

        var oldest = OldestInputAt ?? _batchAt;
        var until = _inbox.Queue.HasFrames && previousBatchAt < oldest ? previousBatchAt : oldest;
        var count = 0;
        for (; count < (_batch.Length + 1) / 2 && incarnation.Timers.DequeueIfDue(until) is { } timer; count++)
        {
            Step(incarnation, NodeInput.TimerFired(timer), outbox);
        }

        return count;
    }

    private void Step(HostedIncarnation incarnation, NodeInput input, Outbox outbox)
    {
        incarnation.Node.Step(input, _clock.Now, _clock.WallTime, outbox);
        incarnation.Meter.RecordStep(input);
    }

    private void Dispatch(HostedIncarnation incarnation, in QueuedInput input, Outbox outbox)
    {
        switch (input.Work)
        {
            case null when input.Frame is { } messages:
                _currentFrame = (incarnation, outbox, input.Sender);
                messages.Read(_stepFrameMessage);
                break;
            case null:
                StepMessage(incarnation, input.Sender, input.Message!, outbox);
                break;
            case IPendingRequest request:
                Accept(request);
                break;
            case PendingCommand command:
                StepRequests(incarnation, outbox); // A command must not overtake earlier requests.
                StepCommand(incarnation, command, outbox);
                break;
            case IPendingInspection inspection:
                _inspections.Add(inspection);
                break;
            default:
                throw new InvalidOperationException(
                    $"{_context.Id} received a work item of unknown type {input.Work.GetType().Name}.");
        }
    }

    private void StepMessage(HostedIncarnation incarnation, NodeId sender, Message message, Outbox outbox)
    {
        var arrived = RequestAgeConverter.ToLocalTime(message, _clock.Now + -_transitDelayEstimator.EstimateDelay(sender, message));
        if (arrived is Message.ForwardedRequest forwarded && forwarded.Operation.Entry == sender)
        {
            _forwardedRequests.Add(forwarded);
        }
        else if (arrived is Message.ForwardedBatch batch)
        {
            _forwardedRequests.AddRange(batch.Unpack().AsSpan());
        }
        else if (incarnation.Node.ShouldBatch(arrived))
        {
            _readResponses.Add(NodeInput.ResponseReceived(sender, new BatchedReadResponse(arrived)));
        }
        else
        {
            Step(incarnation, NodeInput.MessageReceived(sender, arrived), outbox);
        }
    }

    private void Accept(IPendingRequest pending)
    {
        var number = _operationNumbers.Next();
        if (pending.IsCompleted || pending.TryCreateRequest(new OperationId(_context.Id, number)) is not { } request)
        {
            _inbox.Pending.ReleaseSlots(1);
            return;
        }

        _inbox.Pending.Add(number, pending);
        _unstartedRequests.Add(request);
    }

    private void StepCommand(HostedIncarnation incarnation, PendingCommand pending, Outbox outbox)
    {
        var number = _operationNumbers.Next();
        if (pending.IsCompleted || pending.TryCreateCommand(number) is not { } command)
        {
            return;
        }

        if (_inbox.Pending.TryAdd(number, pending))
        {
            Step(incarnation, NodeInput.CommandReceived(command), outbox);
        }
        else
        {
            pending.Fail(_inbox.CreateRejection());
        }
    }
}
