// Tracks which read responses reached each coordinator and which of them counted toward the quorum.

namespace DynamoKv.Engine.Checking;

internal sealed partial class CausalLedger
{
    private readonly Dictionary<long, Message.ReplicaGetAnswered> _inFlightResponses = [];
    private readonly Dictionary<long, SiblingSet> _deliveredVersions = [];
    private long _lastCrashEventNumber = -1;

    // If a node crashes during a commit, the replica writes that it had already sent appear in the log after the crash
    // (docs/adr/0036).
    private void RegisterWritesSentBeforeCrash(LogEntry entry)
    {
        _lastCrashEventNumber = entry.What is WorldEvent.NodeCrashed ? entry.Number : _lastCrashEventNumber;
        if (entry.Cause != _lastCrashEventNumber || entry.What is not WorldEvent.MessageSent sent)
        {
            return;
        }

        IEnumerable<(OperationId Operation, Key Key, SiblingSet Versions)> copies = sent.Message switch
        {
            Message.ReplicaPut put => [(put.Operation, put.Key, put.Versions)],
            Message.BulkPut bulk => bulk.Rows.Select(row => (row.GetOperation(bulk.Operation), row.Key, row.Versions)),
            _ => [],
        };
        foreach (var (operation, key, versions) in copies)
        {
            var history = GetKeyHistory(key);
            foreach (var own in versions.Siblings.Where(one => one.Dot.Actor.Node == sent.Sender && history.FindWrite(one.Dot) is null))
            {
                history.AddWrite(own, operation, new WriteSet(), entry.Number);
            }

            // A write may be sent before the bulk message that carries its ancestors.
            foreach (var write in history.Writes.Where(one => one.StoredAtEvent > _lastCrashEventNumber))
            {
                write.CausalPast.UnionWith(InferPastFromClock(history, write.Version));
            }
        }
    }

    private void HandleMessageEvent(TraceEvent traceEvent, long eventNumber)
    {
        switch (traceEvent)
        {
            case WorldEvent.MessageSent { Message: Message.ReplicaGetAnswered response } sent:
                _inFlightResponses[sent.Number] = response;
                break;
            case WorldEvent.MessageSent { Message: Message.ReplicaGetMatched matched } sent when TryFindRequest(matched.Operation, out var request):
                _inFlightResponses[sent.Number] = new Message.ReplicaGetAnswered(matched.Operation, GetKeyHistory(request.Key).GetReplicaState(sent.Sender).Row);
                break;
            case WorldEvent.MessageDuplicated copied when _inFlightResponses.TryGetValue(copied.Number, out var response):
                _inFlightResponses[copied.CopyNumber] = response;
                break;
            case WorldEvent.MessageDropped dropped:
                _inFlightResponses.Remove(dropped.Number);
                break;
            case WorldEvent.MessageDelivered delivered when _inFlightResponses.Remove(delivered.Number, out var response):
                _deliveredVersions[eventNumber] = response.Versions;
                GetOperationState(response.Operation, delivered.Receiver).RespondingNodes.Add(delivered.Sender);
                break;
            default:
                break;
        }
    }

    private void HandleResponseCounted(TraceEvent.AnswerCounted counted, NodeId node, long cause)
    {
        var track = GetOperationState(counted.Operation, node);
        if (track.HasWritten || !counted.IsSuccess || !TryFindRequest(counted.Operation, out var request))
        {
            return;
        }

        if (counted.Reached == 1)
        {
            track.SeenWrites.Clear(); // A restarted read discards the responses counted earlier.
        }

        track.LastCountedCause = cause;
        var history = GetKeyHistory(request.Key);
        if (counted.Replica == node)
        {
            track.RespondingNodes.Add(node);
            track.SeenWrites.UnionWith(history.GetWritesOnNode(node));
        }
        else if (_deliveredVersions.TryGetValue(cause, out var versions))
        {
            track.SeenWrites.UnionWith(history.GetCausalClosure(versions));
        }
    }
}
