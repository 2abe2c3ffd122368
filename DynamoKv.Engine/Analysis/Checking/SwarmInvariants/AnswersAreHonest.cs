namespace DynamoKv.Engine.Checking.SwarmInvariants;

/// <summary>Checks that a replica's read response contains exactly the versions in its row and hints.</summary>
/// <remarks>
/// A node holds its messages to a peer that has just started or rejoined. Such a response describes an earlier moment,
/// which must not be before the request arrived.
/// </remarks>
internal sealed class AnswersAreHonest(CausalLedger ledger, RunVerdict verdict) : Invariant(ledger, verdict)
{
    private readonly Dictionary<long, Message.ReplicaGet> _inFlightRequests = [];
    private readonly HashSet<long> _requestArrivals = [];
    private readonly Dictionary<(OperationId Operation, NodeId Replica), WriteSet> _writesAtArrival = [];

    public override void CheckEvent(LogEntry entry)
    {
        TrackRequests(entry);
        if (entry.What is not WorldEvent.MessageSent { Message: Message.ReplicaGetAnswered or Message.ReplicaGetMatched } sent
            || !Ledger.TryFindRequest(sent.Message.About!.Value, out var request))
        {
            return;
        }

        var history = Ledger.GetKeyHistory(request.Key);
        var row = history.GetReplicaState(sent.Sender).Row;
        if (!_requestArrivals.Contains(entry.Cause))
        {
            CheckHeldResponse(history, sent, entry);
        }
        else if (sent.Message is Message.ReplicaGetMatched matched && matched.Digest != row.Digest)
        {
            ReportViolation(
                $"{sent.Sender} reported that its row for '{history.Key}' matches the row on {sent.Receiver}, but the rows differ.",
                entry.Cause, entry.Number);
        }
        else if (!Expectations.LosesConcurrentWrites)
        {
            CheckResponse(history, sent, sent.Message is Message.ReplicaGetAnswered response ? response.Versions : row, entry);
        }
    }

    private void TrackRequests(LogEntry entry)
    {
        switch (entry.What)
        {
            case WorldEvent.MessageSent { Message: Message.ReplicaGet get } sent:
                _inFlightRequests[sent.Number] = get;
                break;
            case WorldEvent.MessageDuplicated copied when _inFlightRequests.TryGetValue(copied.Number, out var get):
                _inFlightRequests[copied.CopyNumber] = get;
                break;
            case WorldEvent.MessageDelivered delivered when _inFlightRequests.Remove(delivered.Number, out var get):
                _requestArrivals.Add(entry.Number);
                var stored = Ledger.GetKeyHistory(get.Key).GetWritesOnNode(delivered.Receiver);
                _writesAtArrival.TryAdd((get.Operation, delivered.Receiver), stored);
                break;
            default:
                break;
        }
    }

    private void CheckHeldResponse(KeyHistory history, WorldEvent.MessageSent sent, LogEntry entry)
    {
        if (sent.Message is not Message.ReplicaGetAnswered response || Expectations.LosesConcurrentWrites)
        {
            return;
        }

        var (returned, stored) = (history.GetCausalClosure(response.Versions), history.GetWritesOnNode(sent.Sender));
        var atArrival = _writesAtArrival.GetValueOrDefault((response.Operation, sent.Sender), stored);
        var everStored = history.GetReplicaState(sent.Sender).WritesEverStored;
        foreach (var write in history.Writes)
        {
            var isWrong = returned.Contains(write.Index)
                ? !everStored.Contains(write.Index)
                : atArrival.Contains(write.Index) && stored.Contains(write.Index);
            if (isWrong)
            {
                ReportViolation(
                    $"{sent.Sender} omitted or invented {write} on '{history.Key}' in a delayed read response.",
                    write.StoredAtEvent, entry.Number);
            }
        }
    }

    private void CheckResponse(KeyHistory history, WorldEvent.MessageSent sent, SiblingSet versions, LogEntry entry)
    {
        var (returned, stored) = (history.GetCausalClosure(versions), history.GetWritesOnNode(sent.Sender));
        if (returned.FindFirstMissing(stored) is { } omitted)
        {
            ReportViolation(
                $"{sent.Sender} holds {history.Writes[omitted]} on '{history.Key}' but omitted it from a read response.",
                history.Writes[omitted].StoredAtEvent, entry.Number);
        }
        else if (stored.FindFirstMissing(returned) is { } invented)
        {
            ReportViolation(
                $"{sent.Sender} returned {history.Writes[invented]} on '{history.Key}' but does not hold that write.",
                history.Writes[invented].StoredAtEvent, entry.Number);
        }
    }
}
