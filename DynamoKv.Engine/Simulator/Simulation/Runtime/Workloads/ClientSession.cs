using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Runtime.DotNetClients;

namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

/// <summary>
/// A named client that runs one operation at a time and queues the rest. Responses arrive while a node is releasing
/// its outputs, so follow-up requests are scheduled as separate events rather than sent inline.
/// </summary>
internal sealed partial class ClientSession(IClientHost host, NamedClientPool clients, int index, string name) : IScheduledTask
{
    private const int ContinueEvent = 0;
    private const int TimeoutEvent = 1;
    private const int ConnectionBrokenEvent = 2;
    private const int RejectedEvent = 3;
    private const int RetryEvent = 4;
    private const int OverdueReadEvent = 5;

    private readonly Queue<LogicalOperation> _queue = new();
    private readonly Dictionary<Key, CausalContext> _lastReadContexts = [];
    private LogicalOperation? _currentOperation;
    private ClientRequest? _inFlightRequest; // Null if no request is in flight.
    private ClientRequest? _pendingRetry; // The request to resend after the backoff, or null.
    // The read result of a read-modify-write that has not sent its write yet.
    private ClientReply? _readBeforeWrite;
    private DotNetRequest? _dotNetRequest; // Null unless the clients use the .NET client's rules.
    private AttemptFailure? _rejection; // Why the node did not accept the request. Null for a refused connection.
    private int _attemptNumber;
    private int _recordIndex;
    private long _attemptId; // Identifies the current attempt so that stale events are ignored.

    public string Name => name;

    /// <summary>Schedules this client's next operation. Null unless the workload is closed-loop.</summary>
    public ClosedLoopScheduler? LoopScheduler { get; set; }

    /// <summary>The pool to which this client returns when it is idle. Null unless that pool created it.</summary>
    public AutoClientPool? Pool { get; set; }

    /// <summary>The number of operations that the workload has generated for this client.</summary>
    public long GeneratedCount { get; set; }

    public ScriptStep? CurrentStep => _currentOperation?.Step;

    public ClientRequest? InFlightRequest => _inFlightRequest;

    /// <summary>Returns the context from the last read of the key, or null if the key was never read.</summary>
    public CausalContext? GetLastReadContext(Key key) => _lastReadContexts.GetValueOrDefault(key);

    public void Enqueue(LogicalOperation logicalOperation)
    {
        if (_currentOperation is null && _queue.Count == 0)
        {
            StartOperation(logicalOperation);
        }
        else if (_queue.Count < clients.Options.MaxWaiting)
        {
            _queue.Enqueue(logicalOperation);
        }
        else
        {
            RejectWithQueueFull(logicalOperation);
        }
    }

    /// <summary>Handles a response, unless the client is no longer waiting for that response.</summary>
    public void HandleReply(in ClientReply reply)
    {
        if (_inFlightRequest is not { } request || request.Operation != reply.Operation)
        {
            return;
        }

        _inFlightRequest = null;
        clients.AttemptRecorder.RecordResponse(_recordIndex, reply, host.Now);
        if (host.IsTracing)
        {
            host.Log(new WorldEvent.ClientHeard(name, _currentOperation!.Name, reply.Operation, reply.Outcome));
        }

        if (reply.IsRead)
        {
            RecordRead(reply);
        }

        _dotNetRequest?.RecordResponse();
        if (_dotNetRequest?.EndAttempt(reply.Failure) is { } pause)
        {
            ScheduleRetry(request, pause);
        }
        else if (_readBeforeWrite is null)
        {
            CompleteOperation(reply.Outcome, reply);
        }
        else
        {
            ScheduleContinuation();
        }
    }

    public void BreakConnectionIf(Predicate<OperationId> isLost)
    {
        if (_inFlightRequest is { } request && isLost(request.Operation))
        {
            ScheduleEvent(ConnectionBrokenEvent, host.SampleClientLatency(request.Operation.Entry));
        }
    }

    public void ScheduleRejection(TimeSpan delay, AttemptFailure? failure)
    {
        _rejection = failure;
        ScheduleEvent(RejectedEvent, delay);
    }

    /// <inheritdoc/>
    public void Run(in ScheduledEvent due)
    {
        if (due.Node == ContinueEvent)
        {
            Continue();
        }
        else if (due.Node == RetryEvent)
        {
            Retry(_pendingRetry!);
        }
        else if (due.Number == _attemptId && _inFlightRequest is not null
            && (due.Node != OverdueReadEvent || _dotNetRequest!.TryAbandonRead()))
        {
            AbandonAttempt(due.Node);
        }
    }

    private void Continue()
    {
        if (_readBeforeWrite is { } read)
        {
            SendAttempt(CreateWriteAfterRead(read), 1, _currentOperation!.FirstNodeIndex);
        }
        else if (_currentOperation is null && _queue.TryDequeue(out var next))
        {
            StartOperation(next);
        }
    }

    private void RecordRead(in ClientReply read)
    {
        _lastReadContexts[_currentOperation!.Definition.Key] = read.Context!;
        if (_currentOperation.Definition is ScriptOperation.Add or ScriptOperation.Put { IsAfterRead: true })
        {
            _readBeforeWrite = read;
        }
    }

    private void AbandonAttempt(int eventKind)
    {
        var request = _inFlightRequest!;
        var outcome = ClientOutcomeClassifier.ClassifyLoss(request.Kind, GetLossReason(eventKind));
        _inFlightRequest = null;
        _currentOperation!.HasUnknownWrite |= outcome == ClientOutcome.Unknown;
        clients.AttemptRecorder.RecordAbandonment(_recordIndex, outcome, outcome == ClientOutcome.NotDone ? host.Now : null);
        LogAbandoned(_currentOperation, request.Operation, GetLossReason(eventKind));
        if (GetDelayAfterLoss(request, GetLossReason(eventKind)) is not { } pause)
        {
            // A rejection can be instantaneous, so pause to keep a closed-loop client from flooding the log.
            _attemptNumber = eventKind == RejectedEvent ? 0 : _attemptNumber;
            CompleteOperation(outcome, null);
        }
        else if (pause == TimeSpan.Zero)
        {
            Retry(request);
        }
        else
        {
            ScheduleRetry(request, pause);
        }
    }

    private TimeSpan? GetDelayAfterLoss(ClientRequest request, ClientLoss reason) => _dotNetRequest is null
        ? clients.RetryPolicy?.GetDelayAfterLoss(_attemptNumber)
        : _dotNetRequest.EndAttempt(reason == ClientLoss.NotTaken
            ? _rejection ?? AttemptFailure.ConnectionRefused
            : AttemptFailure.FromLoss(request, reason));

    private void ScheduleRetry(ClientRequest request, TimeSpan delay)
    {
        _pendingRetry = request;
        ScheduleEvent(RetryEvent, delay);
    }

    private void Retry(ClientRequest request)
    {
        _pendingRetry = null;
        SendAttempt(request, _attemptNumber + 1, host.Nodes[request.Operation.Entry] + 1);
    }

    private void CompleteOperation(ClientOutcome outcome, ClientReply? reply)
    {
        var ended = _currentOperation!;
        (_currentOperation, _readBeforeWrite) = (null, null);
        var known = outcome == ClientOutcome.NotDone && ended.HasUnknownWrite ? ClientOutcome.Unknown : outcome;
        clients.OnOperationCompleted(ended, known, reply);
        if (_queue.Count > 0)
        {
            ScheduleContinuation();
        }
        else
        {
            Pool?.Return(this);
        }

        if (ended.Step is null)
        {
            LoopScheduler?.ScheduleNext(host.Now + (_attemptNumber == 0 ? ClosedLoopScheduler.UnavailableDelay : TimeSpan.Zero));
        }
    }

    private void ScheduleContinuation() => host.Queue.Enqueue(new ScheduledEvent(host.Now.Microseconds, EventClass.Client, ContinueEvent, Payload: this));

    private void ScheduleEvent(int eventKind, TimeSpan delay) => host.Queue.Enqueue(new ScheduledEvent(
        (host.Now + delay).Microseconds, EventClass.ClientDelivery, eventKind, Number: _attemptId, Payload: this));

    private static ClientLoss GetLossReason(int eventKind) => eventKind switch
    {
        TimeoutEvent or OverdueReadEvent => ClientLoss.WaitedTooLong,
        ConnectionBrokenEvent => ClientLoss.ConnectionBroken,
        _ => ClientLoss.NotTaken,
    };
}
