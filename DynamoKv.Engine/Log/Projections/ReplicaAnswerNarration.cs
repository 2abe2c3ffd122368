// Captions of a replica's answer: on time, the one that decides, or late.
using static DynamoKv.Engine.Projections.CaptionFormat;
using static DynamoKv.Engine.Projections.CaptionSentences;

namespace DynamoKv.Engine.Projections;

internal static class ReplicaAnswerNarration
{
    public static Narration.Line? Of(LogEntry entry, TraceEvent.AnswerCounted what, ClusterSnapshot before)
    {
        var operation = Find(before, what.Operation);
        if (!what.IsSuccess)
        {
            return new(CaptionTone.Trouble, Counted(CannotAnswer, what), what.Operation);
        }

        if (operation is { State: not OperationState.Running, EndedAt: { } endedAt })
        {
            var isRead = IsReading(operation);
            var delay = entry.HappenedAt - endedAt;
            var held = isRead ? HeldWords(entry, what, before, operation.Key) : null;
            var line = delay <= TimeSpan.Zero // a member that is heard late may have counted before the client had its answer
                ? Fill(isRead ? ReadCountedThen : WriteCountedThen, what.Replica, held)
                : Fill(isRead ? ReadCountedLate : WriteCountedLate, what.Replica, Duration(delay), held);
            return new(CaptionTone.Progress, line, what.Operation);
        }

        return what.Reached > what.Required ? null
            : operation is null || !IsReading(operation) ? Written(entry, what)
            : new(
                CaptionTone.Progress,
                Fill(ReadCounted, what.Replica, what.Reached, what.Required, HeldWords(entry, what, before, operation.Key)),
                what.Operation);
    }

    /// <summary>
    /// A delete without a context and a put that must find nothing read first: their answers are no copies.
    /// </summary>
    private static bool IsReading(OperationView operation) => !operation.IsWriting && operation.Request
        is ClientRequest.Get or ClientRequest.Delete { Context: null } or ClientRequest.Put { OnlyIfAbsent: true };

    /// <summary>What the replica said that it holds: " with milk"; empty: of a real cluster that is not known.</summary>
    private static string HeldWords(LogEntry entry, TraceEvent.AnswerCounted what, ClusterSnapshot before, Key key)
    {
        var told = what.Replica == entry.Node ? Own(before, what.Replica, key)
            : before.Arrived is { Message: Message.ReplicaGetAnswered answer, Sender: var sender }
                && (answer.Operation, sender) == (what.Operation, what.Replica) ? answer.Versions
            : null;
        return told is null ? "" : told.IsEmpty ? ReadNone : " with " + Join(told.Siblings.Select(Value));
    }

    /// <summary>
    /// What a coordinator answers itself; null: not known, since hints that it keeps of the key count, too.
    /// </summary>
    private static SiblingSet? Own(ClusterSnapshot before, NodeId node, Key key) =>
        before.RowBound is null && !before.Nodes[node].Hints.Values.Any(kept => kept.ContainsKey(key)) ? HeldBy(before, node, key) : null;

    private static Narration.Line? Written(LogEntry entry, TraceEvent.AnswerCounted what)
    {
        var isLast = what.Reached == what.Required;
        if (what.Replica == entry.Node)
        {
            // That the coordinator has it was said when it was stored.
            return isLast ? new(CaptionTone.Progress, Counted(WriteCountedAlone, what), what.Operation) : null;
        }

        return new(CaptionTone.Progress, Counted(isLast ? WriteCountedLast : WriteCounted, what), what.Operation);
    }

    private static string Counted(string template, TraceEvent.AnswerCounted what) =>
        Fill(template, what.Replica, what.Reached, what.Required);
}
