namespace DynamoKv.Engine.Checking.SwarmInvariants;

/// <summary>Checks that a node's incarnation always increases, even after disk loss (riak_kv issue 679).</summary>
internal sealed class IncarnationsAreUnique(CausalLedger ledger, RunVerdict verdict) : Invariant(ledger, verdict)
{
    private readonly Dictionary<NodeId, (long Incarnation, long Line)> _latestIncarnations = [];
    private readonly HashSet<NodeId> _rolledBack = [];

    public override void CheckEvent(LogEntry entry)
    {
        if (Ledger.LastStorageChange?.NewWrite is { } write)
        {
            RecordIncarnation(write.Dot.Actor.Node, write.Dot.Actor.Incarnation, entry.Number);
        }
        else if (entry is { What: TraceEvent.Started started, Node: { } node })
        {
            CheckNodeStart(node, started.Incarnation, entry.Number);
        }
        else if (entry.What is WorldEvent.NodeCrashed { IsRollback: true } crashed)
        {
            _rolledBack.Add(crashed.Node);
        }
    }

    private void CheckNodeStart(NodeId node, long incarnation, long eventNumber)
    {
        var isRolledBack = _rolledBack.Remove(node);
        if (_latestIncarnations.Remove(node, out var last) && incarnation <= last.Incarnation)
        {
            ReportUnlessExempt(
                isRolledBack && Expectations.HasWrongClocks ? Exemption.WrongClock : null,
                $"{node} started as incarnation {incarnation}, "
                + $"although it had already reached incarnation {last.Incarnation}.",
                last.Line, eventNumber);
        }

        RecordIncarnation(node, incarnation, eventNumber);
    }

    private void RecordIncarnation(NodeId node, long incarnation, long eventNumber)
    {
        if (!_latestIncarnations.TryGetValue(node, out var last) || incarnation > last.Incarnation)
        {
            _latestIncarnations[node] = (incarnation, eventNumber);
        }
    }
}
