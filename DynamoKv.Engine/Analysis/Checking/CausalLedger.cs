using System.Diagnostics.CodeAnalysis;

namespace DynamoKv.Engine.Checking;

/// <summary>
/// Records the true causal past of every write in a run, without trusting vector clocks. A put with a context has seen
/// the result of the read that produced the context. A blind put has seen what its coordinator stored, and a delete
/// without a context has seen the responses to its own read.
/// </summary>
/// <remarks>
/// If a node crashes around a commit before it emits its events, the log contains only the stored rows or the copies
/// that were already sent. The past of such writes, which were never acknowledged, is inferred from their clocks.
/// </remarks>
internal sealed partial class CausalLedger(Expectations expectations)
{
    private readonly Dictionary<Key, KeyHistory> _historiesByKey = [];
    private readonly List<KeyHistory> _keyHistories = [];
    private readonly Dictionary<OperationId, ClientRequest> _requests = [];
    private readonly Dictionary<(OperationId, NodeId), TrackedOperationState> _operationStates = [];
    private readonly Dictionary<NodeId, List<(KeyHistory History, LedgerWrite Write)>> _uncommittedWrites = [];
    private long _currentEventCause;

    public Expectations Expectations => expectations;

    /// <summary>The number of snapshots that have been restored.</summary>
    public int RollbackCount { get; private set; }

    public LostCopyTracker LostCopies => field ??= new LostCopyTracker(this);

    /// <summary>The key histories, in order of first appearance.</summary>
    public IReadOnlyList<KeyHistory> KeyHistories => _keyHistories;

    /// <summary>The storage change made by the latest event, or null if the event changed nothing.</summary>
    public StorageChange? LastStorageChange { get; private set; }

    /// <summary>The write that the latest event acknowledged to a client, or null.</summary>
    public LedgerWrite? LastAcknowledgedWrite { get; private set; }

    /// <summary>The hint that the latest event reported as delivered, or null.</summary>
    public (KeyHistory History, NodeId Target, WriteSet Content)? LastDeliveredHint { get; private set; }

    /// <summary>The row that the latest event removed after handing it off to other nodes, or null.</summary>
    public (KeyHistory History, WriteSet Content)? LastHandedOffRow { get; private set; }

    public KeyHistory GetKeyHistory(Key key)
    {
        if (!_historiesByKey.TryGetValue(key, out var history))
        {
            _historiesByKey.Add(key, history = new KeyHistory(key));
            _keyHistories.Add(history);
        }

        return history;
    }

    public bool TryFindRequest(OperationId operation, [NotNullWhen(true)] out ClientRequest? request) =>
        _requests.TryGetValue(operation, out request);

    public TrackedOperationState GetOperationState(OperationId operation, NodeId coordinator)
    {
        if (!_operationStates.TryGetValue((operation, coordinator), out var track))
        {
            _operationStates.Add((operation, coordinator), track = new TrackedOperationState());
        }

        return track;
    }

    public void ProcessEvent(LogEntry entry)
    {
        (LastStorageChange, LastAcknowledgedWrite, LastDeliveredHint, LastHandedOffRow) = (null, null, null, null);
        _currentEventCause = entry.Cause;
        RegisterWritesSentBeforeCrash(entry);
        if (entry.Node is { } node)
        {
            LostCopies.BeforeEvent(entry.What, node);
            ProcessEvent(entry, node);
            LostCopies.AfterEvent(entry.What, node);
        }
        else
        {
            HandleMessageEvent(entry.What, entry.Number);
        }
    }

    private void ProcessEvent(LogEntry entry, NodeId node)
    {
        switch (entry.What)
        {
            case TraceEvent.RequestEntered entered: _requests[entered.Request.Operation] = entered.Request; break;
            case TraceEvent.AnswerCounted counted: HandleResponseCounted(counted, node, entry.Cause); break;
            case TraceEvent.OperationSettled settled: RecordIssuedContext(settled.Response, node); break;
            case TraceEvent.ClientAnswered { Response: ClientResponse.Stored stored }: RecordAcknowledgement(stored, entry.Number); break;
            case TraceEvent.VersionsStored stored: HandleVersionsStored(stored, node, entry.Number); break;
            case TraceEvent.RowDamaged damaged: GetKeyHistory(damaged.Key).GetReplicaState(node).Row = SiblingSet.Empty; break;
            case WorldEvent.BitFlipped flipped: GetKeyHistory(flipped.Key).GetReplicaState(node).IsDamaged = true; break;
            case TraceEvent.RowRemoved removed: HandleRowRemoved(removed, node); break;
            case TraceEvent.OfHandoff handoff: HandleHandoffEvent(handoff, node, entry.Number); break;
            case WorldEvent.BatchCommitted: _uncommittedWrites.Remove(node); break;
            case WorldEvent.NodeCrashed crashed: HandleNodeCrash(crashed, node); break;
            default: HandleMessageEvent(entry.What, entry.Number); break;
        }
    }

    private void HandleNodeCrash(WorldEvent.NodeCrashed crashed, NodeId node)
    {
        foreach (var (history, write) in _uncommittedWrites.GetValueOrDefault(node) ?? [])
        {
            if (crashed.Loss == CrashLoss.Memory && write.AcknowledgedAtEvent == 0)
            {
                write.CausalPast.UnionWith(InferPastFromClock(history, write.Version));
            }
        }

        _uncommittedWrites.Remove(node);
        if (crashed.Loss != CrashLoss.Disk)
        {
            return;
        }

        RollbackCount += crashed.IsRollback ? 1 : 0;
        foreach (var history in _keyHistories)
        {
            history.GetReplicaState(node).Erase();
        }
    }

    private void RecordAcknowledgement(ClientResponse.Stored stored, long eventNumber)
    {
        if (!TryFindRequest(stored.Operation, out var request) || GetKeyHistory(request.Key).FindWrite(stored.Dot) is not { } write)
        {
            return;
        }

        if (write.AcknowledgedAtEvent == 0)
        {
            write.AcknowledgedAtEvent = eventNumber;
            write.AcknowledgingQuorum = expectations.GetQuorumRequirement(request, stored.Replicas);
            GetKeyHistory(request.Key).AcknowledgedWrites.Add(write.Index);
        }

        LastAcknowledgedWrite = write;
    }

    private void RecordIssuedContext(ClientResponse response, NodeId node)
    {
        if (!TryFindRequest(response.Operation, out var request))
        {
            return;
        }

        var history = GetKeyHistory(request.Key);
        switch (response)
        {
            case ClientResponse.Read read: history.IssuedContexts.Record(read.Context, history.GetCausalClosure(read.Versions)); break;
            case ClientResponse.Stored stored when history.FindWrite(stored.Dot) is { } write: RecordWriteContext(history, stored.Context, write); break;
            case ClientResponse.NothingToDelete nothing: history.IssuedContexts.Record(nothing.Context, GetOperationState(response.Operation, node).SeenWrites.Clone()); break;
            case ClientResponse.AlreadyExists exists: history.IssuedContexts.Record(exists.Context, GetOperationState(response.Operation, node).SeenWrites.Clone()); break;
            case ClientResponse.Changed changed: history.IssuedContexts.Record(changed.Context, history.GetWritesOnNode(node)); break;
            case ClientResponse.TooManySiblings many: history.IssuedContexts.Record(many.Context, history.GetWritesOnNode(node)); break;
            default: break;
        }
    }

    private static void RecordWriteContext(KeyHistory history, CausalContext context, LedgerWrite write)
    {
        var seen = write.CausalPast.Clone();
        if (context.Clock.Covers(write.Dot))
        {
            seen.Add(write.Index);
        }

        history.IssuedContexts.Record(context, seen);
    }
}
