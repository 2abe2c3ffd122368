// Builds, sends and records a named client's requests.
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

internal sealed partial class ClientSession
{
    private void StartOperation(LogicalOperation logicalOperation)
    {
        _currentOperation = logicalOperation;
        clients.RetryPolicy?.AddTokens();
        SendAttempt(CreateFirstRequest(logicalOperation), 1, logicalOperation.FirstNodeIndex);
    }

    // Each attempt gets a new operation ID, because the ID includes the node that was contacted.
    private void SendAttempt(ClientRequest request, int attempt, int firstNode)
    {
        _readBeforeWrite = null;
        (_attemptNumber, _attemptId) = (attempt, _attemptId + 1);
        _dotNetRequest = attempt == 1 ? clients.StartDotNetRequest(name, _currentOperation!, request) : _dotNetRequest;
        var chosen = _dotNetRequest?.StartAttempt() ?? clients.SelectEntryNode(_currentOperation!, attempt, firstNode);
        if (chosen is not { } entry)
        {
            FailWithNoNodeAvailable(request);
            return;
        }

        _inFlightRequest = request with { Operation = host.PeekNextOperationId(entry) };
        _recordIndex = RecordAttempt(_inFlightRequest, _inFlightRequest.Operation);
        if (host.IsTracing)
        {
            LogRequestSent(_inFlightRequest);
        }

        if (clients.Options.Retry is { } retry)
        {
            ScheduleEvent(TimeoutEvent, retry.Timeout);
            if (_dotNetRequest?.GetReadPatience(request, retry.Timeout) is { } patience)
            {
                ScheduleEvent(OverdueReadEvent, patience);
            }
        }

        clients.Submit(this, _currentOperation!, attempt, _inFlightRequest);
    }

    private void FailWithNoNodeAvailable(ClientRequest request)
    {
        clients.AttemptRecorder.RecordAbandonment(RecordAttempt(request, null), ClientOutcome.NotDone, host.Now);
        host.RecordUnsent(name, _currentOperation!, _attemptNumber, request, ClientLoss.NobodyUp);
        _attemptNumber = 0; // No request was sent, so a closed-loop client must pause before its next operation.
        CompleteOperation(ClientOutcome.NotDone, null);
    }

    private void RejectWithQueueFull(LogicalOperation logicalOperation)
    {
        host.RecordUnsent(name, logicalOperation, 1, CreateFirstRequest(logicalOperation), ClientLoss.LineFull);
        clients.OnOperationCompleted(logicalOperation, ClientOutcome.NotDone, null);
    }

    private ClientRequest CreateFirstRequest(LogicalOperation logicalOperation) => logicalOperation.Definition switch
    {
        ScriptOperation.Put { IsAfterRead: false } put => new ClientRequest.Put(
            default, put.Key, logicalOperation.Options, put.Content, put.OnlyIfAbsent ? null : ResolveContext(put.Context, put.Key), put.OnlyIfAbsent),
        ScriptOperation.Delete delete => new ClientRequest.Delete(default, delete.Key, logicalOperation.Options, ResolveContext(delete.Context, delete.Key)),
        _ => new ClientRequest.Get(default, logicalOperation.Definition.Key, logicalOperation.Options),
    };

    private ClientRequest.Put CreateWriteAfterRead(in ClientReply read)
    {
        var (definition, options) = (_currentOperation!.Definition, _currentOperation.Options);
        var content = definition is ScriptOperation.Add add
            ? ClientSet.MergeSiblings(read.Siblings, add.Element)
            : ((ScriptOperation.Put)definition).Content;
        return new ClientRequest.Put(default, definition.Key, options, content, read.Context, OnlyIfAbsent: false);
    }

    private CausalContext? ResolveContext(ScriptContext context, Key key) => context switch
    {
        ScriptContext.LastRead => GetLastReadContext(key),
        ScriptContext.OfStep step => clients.GetStepContext(step.Step),
        _ => null,
    };

    private int RecordAttempt(ClientRequest request, OperationId? operation) => clients.AttemptRecorder.Add(new ClientRecord
    {
        Client = index,
        Intent = _currentOperation!.Number,
        Attempt = _attemptNumber,
        Operation = operation,
        Kind = request.Kind,
        Key = request.Key,
        Element = _currentOperation.Definition is ScriptOperation.Add add ? add.Element : null,
        Intended = _currentOperation.IntendedStart,
        Invoked = host.Now,
    });

    private void LogRequestSent(ClientRequest request) => host.Log(new WorldEvent.ClientAsked(
        name, _currentOperation!.Name, request.Operation, request.Kind, request.Key, _attemptNumber, _currentOperation.IntendedStart));

    private void LogAbandoned(LogicalOperation logicalOperation, OperationId operation, ClientLoss reason)
    {
        if (host.IsTracing)
        {
            host.Log(new WorldEvent.ClientLeft(name, logicalOperation.Name, operation, reason));
        }
    }
}
