using static DynamoKv.Engine.Hunting.Stories.StoryText;

namespace DynamoKv.Engine.Hunting.Stories;

/// <summary>Describes when the faults in a log start and end.</summary>
internal sealed class FaultStory
{
    private readonly List<(LogEntry Entry, string Text)> _lines = [];
    private readonly Dictionary<string, string> _endings = [];
    private readonly Dictionary<string, (NodeId Node, string Singular, string Plural)> _nodeEndings = [];
    private readonly HashSet<string> _membershipLines = [];
    private readonly List<NodeId> _lastNodes = [];
    private string _lastVerb = "";

    /// <summary>Returns each sentence with the event that it describes.</summary>
    public static IReadOnlyList<(LogEntry Entry, string Text)> Describe(IEnumerable<LogEntry> log)
    {
        var story = new FaultStory();
        foreach (var entry in log)
        {
            story.Take(entry);
        }

        return story._lines;
    }

    private void Take(LogEntry entry)
    {
        switch (entry.What)
        {
            case WorldEvent.NodeCrashed { IsRollback: true } crashed:
                AddNodeLine(entry, crashed.Node, "is rolled back to a snapshot", "are rolled back to snapshots");
                break;
            case WorldEvent.NodeCrashed { Loss: CrashLoss.Disk } crashed:
                AddNodeLine(entry, crashed.Node, "crashes and loses its disk", "crash and lose their disks");
                break;
            case WorldEvent.NodeCrashed { Loss: CrashLoss.Unsynced } crashed:
                const string Unsynced = "all writes that are not on disk yet";
                AddNodeLine(entry, crashed.Node, $"crashes and loses {Unsynced}", $"crash and lose {Unsynced}");
                break;
            case WorldEvent.NodeCrashed crashed:
                AddNodeLine(entry, crashed.Node, "crashes", "crash");
                break;
            case WorldEvent.NodeRestarted restarted:
                AddNodeLine(entry, restarted.Node, "restarts", "restart");
                break;
            case WorldEvent.NodePaused paused:
                AddNodeLine(entry, paused.Node, "pauses and stops responding", "pause and stop responding");
                break;
            case WorldEvent.NodeResumed resumed:
                AddNodeLine(entry, resumed.Node, "resumes", "resume");
                break;
            case WorldEvent.FaultInjected { Effect: NodeEffect.FullDisk full } fault:
                AddNodeLine(entry, full.Node, "runs out of disk space", "run out of disk space");
                _nodeEndings[fault.Fault] = (full.Node, "has disk space again", "have disk space again");
                break;
            case WorldEvent.FaultInjected { Effect: NodeEffect.MultipliedServiceTime slow } fault:
                AddNodeLine(entry, slow.Node, $"slows down to {slow.Amount}", $"slow down to {slow.Amount}");
                _nodeEndings[fault.Fault] = (slow.Node, "is back to normal speed", "are back to normal speed");
                break;
            case WorldEvent.FaultInjected { Effect: NodeEffect.Slowdown slow } fault:
                var delay = $"{DurationText.Exact(slow.Delay)} per {(slow.IsDisk ? "disk write" : "request")}";
                AddNodeLine(entry, slow.Node, $"slows down by {delay}", $"slow down by {delay}");
                _nodeEndings[fault.Fault] = (slow.Node, "is back to normal speed", "are back to normal speed");
                break;
            case WorldEvent.FaultHealed healed when _nodeEndings.Remove(healed.Fault, out var ending):
                AddNodeLine(entry, ending.Node, ending.Singular, ending.Plural);
                break;
            default:
                if (DescribeOther(entry) is { } text)
                {
                    _lines.Add((entry, text));
                    _lastVerb = "";
                }

                break;
        }
    }

    // Nodes that do the same thing at the same time share a line.
    private void AddNodeLine(LogEntry entry, NodeId node, string singular, string plural)
    {
        if (_lastVerb == singular && _lines[^1].Entry.At == entry.At)
        {
            _lastNodes.Add(node);
            _lines[^1] = (_lines[^1].Entry, $"Nodes {List(_lastNodes)} {plural}.");
            return;
        }

        _lastVerb = singular;
        _lastNodes.Clear();
        _lastNodes.Add(node);
        _lines.Add((entry, $"Node {node} {singular}."));
    }

    private string? DescribeOther(LogEntry entry) => entry.What switch
    {
        WorldEvent.FaultInjected injected => Start(injected),
        WorldEvent.FaultHealed healed when _endings.Remove(healed.Fault, out var ending) => ending,
        WorldEvent.BitFlipped flipped => $"The copy of {Quote(flipped.Key)} on node {flipped.Node} is corrupted.",
        WorldEvent.MessageDropped { Reason: DropReason.ByHand } dropped =>
            $"A message from {dropped.Sender} to {dropped.Receiver} is dropped.",
        TraceEvent.MemberChanged { Phase: MemberPhase.Joining } change =>
            Once($"Node {change.Member} starts to join the cluster."),
        TraceEvent.MemberChanged { Phase: MemberPhase.Leaving } change =>
            Once($"Node {change.Member} starts to leave the cluster."),
        _ => null,
    };

    // Every node logs a membership change when it learns about it.
    private string? Once(string text) => _membershipLines.Add(text) ? text : null;

    private string Start(WorldEvent.FaultInjected fault)
    {
        var (start, end) = fault switch
        {
            { Barriers: [var cut] } => (
                $"The network starts to drop all messages from {List(cut.Senders)} to {List(cut.Receivers)}.",
                $"Messages from {List(cut.Senders)} to {List(cut.Receivers)} get through again."),
            { Barriers: [var there, var back] } when there.Senders.SequenceEqual(back.Receivers) =>
                DescribePartition(there.Senders, there.Receivers),
            { Link: { } link } => DescribeLink(link, fault.Description),
            { Effect: NodeEffect.ClockSkew { DriftPpm: 0 } clock } => (
                $"The clock of node {clock.Node} is now {DurationText.Exact(clock.Offset.Duration())} "
                    + $"{(clock.Offset < TimeSpan.Zero ? "behind" : "ahead")}.",
                $"The clock of node {clock.Node} is corrected."),
            _ => (
                $"A fault starts: {fault.Description}.",
                $"A fault ends: {fault.Description}."),
        };
        _endings[fault.Fault] = end;
        return start;
    }

    private static (string, string) DescribePartition(ImmutableArray<NodeId> left, ImmutableArray<NodeId> right)
    {
        var (few, many) = left.Length <= right.Length ? (left.Sort(), right.Sort()) : (right.Sort(), left.Sort());
        return (
            $"A network partition separates {List(few)} from {List(many)}.",
            $"The partition that cut off {List(few)} heals.");
    }

    private static (string, string) DescribeLink(BadLink link, string words)
    {
        var subject = (link.Sender, link.Receiver) switch
        {
            (null, null) => "Traffic between all nodes",
            (null, var receiver) => $"Traffic to node {receiver}",
            (var sender, null) => $"Traffic from node {sender}",
            var (sender, receiver) => $"Traffic from {sender} to {receiver}",
        };
        var effects = words[(words.IndexOf('(', StringComparison.Ordinal) + 1)..].TrimEnd(')');
        return ($"{subject} degrades: {effects}.", $"{subject} is back to normal.");
    }
}
