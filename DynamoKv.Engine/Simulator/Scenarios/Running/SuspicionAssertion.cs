using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Assertions;
using static DynamoKv.Engine.Checking.Histories.VerdictFormatter;

namespace DynamoKv.Engine.Scenarios.Running;

/// <summary>Checks that no peer marked a node as unreachable, by timeout or by failure detector.</summary>
internal static class SuspicionAssertion
{
    public static AssertionVerdict Check(Assertion.NobodySuspects assertion, RunEvidence evidence)
    {
        var suspicions = FindSuspicions(evidence.Log, assertion.Node)
            .Where(one => Overlaps(assertion.Window, one.From, one.Until)).ToArray();
        var verdict = CreateVerdict(assertion, evidence, suspicions.FirstOrDefault());
        return verdict.Outcome == VerdictOutcome.Unknown ? verdict : verdict with { Measured = new(suspicions.Length) };
    }

    private static AssertionVerdict CreateVerdict(
        Assertion.NobodySuspects assertion, RunEvidence evidence, Suspicion? first)
    {
        var (node, window) = (assertion.Node, assertion.Window);
        if (first is not null)
        {
            return AssertionEvaluator.CreateVerdict(
                assertion, "nobody_suspects", VerdictOutcome.Fail,
                $"Node {first.Observer} marked {node} as unreachable {FormatTimestamp(first.From)}{(first.Until is null ? " and never marked it as reachable again" : "")}.",
                first.EventNumber);
        }

        return evidence.Log.Any(entry => IsMessageFor(node, entry.What) && window.Contains(entry.At))
            ? AssertionEvaluator.CreateVerdict(assertion, "nobody_suspects", VerdictOutcome.Pass, $"No other node marked {node} as unreachable.")
            : AssertionEvaluator.CreateVerdict(assertion, "nobody_suspects", VerdictOutcome.Unknown,
                $"No messages were sent to {node}{(window == TimeWindow.Always ? "" : " in the time window")}, so no node could have suspected it.");
    }

    // The log of a real cluster has only the messages whose effect was observed. A round trip includes a request.
    private static bool IsMessageFor(NodeId node, TraceEvent what) => what switch
    {
        WorldEvent.MessageSent sent => sent.Receiver == node,
        WorldEvent.MessageSeen seen => (seen.What == SeenMessage.RoundTrip ? seen.Node : seen.Receiver) == node,
        _ => false,
    };

    // A crash clears all suspicions held by the crashed node.
    private static IEnumerable<Suspicion> FindSuspicions(IEnumerable<LogEntry> log, NodeId node)
    {
        var open = new SortedDictionary<(NodeId By, bool IsOfDetector), Suspicion>();
        foreach (var entry in log)
        {
            (NodeId? By, bool? IsOfDetector, bool Begins) seen = entry.What switch
            {
                TraceEvent.PeerSuspected suspected when suspected.Peer == node => (entry.Node, false, true),
                TraceEvent.PeerHeardAgain reachable when reachable.Peer == node => (entry.Node, false, false),
                TraceEvent.PeerStatusChanged changed when changed.Peer == node => (entry.Node, true, changed.Status == PeerStatus.Down),
                WorldEvent.NodeCrashed crashed => (crashed.Node, null, false),
                _ => (null, null, false),
            };
            if (seen.By is not { } observer)
            {
                continue;
            }

            foreach (var kind in seen.IsOfDetector is { } one ? [one] : new[] { false, true })
            {
                if (open.Remove((observer, kind), out var before))
                {
                    yield return before with { Until = entry.At };
                }

                if (seen.Begins)
                {
                    open.Add((observer, kind), new Suspicion(observer, entry.At, null, entry.Number));
                }
            }
        }

        foreach (var left in open.Values)
        {
            yield return left;
        }
    }

    private static bool Overlaps(TimeWindow window, Instant from, Instant? until) => (window.Until is not { } end || from < end) && (window.From is not { } begin || until is null || until > begin);

    private sealed record Suspicion(NodeId Observer, Instant From, Instant? Until, long EventNumber);
}
