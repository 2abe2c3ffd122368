namespace DynamoKv.Engine.Checking.SwarmInvariants;

/// <summary>Checks that a node never stays above the per-target hint limit.</summary>
/// <remarks>
/// A node that keeps unsafe hints cannot refuse one that it already holds. A hint that it redirects, audits or finds in
/// a snapshot therefore does not count, but it must not add a key to the node's hints.
/// </remarks>
internal sealed class HintsAreBounded(CausalLedger ledger, RunVerdict verdict) : Invariant(ledger, verdict)
{
    private readonly SortedDictionary<NodeId, SortedDictionary<NodeId, HashSet<Key>>> _hintKeysByNode = [];
    private readonly HashSet<(NodeId Node, Key Key)> _keysEverHeld = [];
    private (NodeId Node, NodeId Target, long Line)? _pendingOverflow;

    public override void CheckEvent(LogEntry entry)
    {
        if (_pendingOverflow is { } overflow && !(entry.Node == overflow.Node && entry.What is TraceEvent.HintDropped))
        {
            ReportViolation(
                $"{overflow.Node} holds {_hintKeysByNode[overflow.Node][overflow.Target].Count} hints for {overflow.Target}, but the limit is {Expectations.MaxHintsPerTarget}.",
                overflow.Line);
        }

        _pendingOverflow = null;
        if (entry.Node is not { } node)
        {
            return;
        }

        switch (entry.What)
        {
            case TraceEvent.HintKept kept when Expectations.KeepsUnsafeHints && IsAlreadyHeld(node, kept): break;
            case TraceEvent.HintKept kept: GetHintKeys(node, kept.Target).Add(kept.Key); break;
            case TraceEvent.HintDelivered delivered: GetHintKeys(node, delivered.Target).Remove(delivered.Key); break;
            case TraceEvent.HintRedirected redirected: GetHintKeys(node, redirected.Target).Remove(redirected.Key); break;
            case TraceEvent.HintDropped dropped: GetHintKeys(node, dropped.Target).Remove(dropped.Key); break;
            case WorldEvent.NodeCrashed { Loss: CrashLoss.Disk }: _hintKeysByNode.Remove(node); break;
            default: return;
        }

        foreach (var (target, keys) in _hintKeysByNode.GetValueOrDefault(node) ?? [])
        {
            if (keys.Count > Expectations.MaxHintsPerTarget)
            {
                _pendingOverflow = (node, target, entry.Number);
            }
        }
    }

    // A client's write and a read repair have an operation. A restore and an audit store what the node held before.
    private bool IsAlreadyHeld(NodeId node, TraceEvent.HintKept kept)
    {
        var isNewKey = _keysEverHeld.Add((node, kept.Key));
        var isUpdate = Ledger.LastStorageChange is { Before.IsEmpty: false };
        return isUpdate || (kept.Operation is null && !isNewKey);
    }

    private HashSet<Key> GetHintKeys(NodeId node, NodeId target)
    {
        if (!_hintKeysByNode.TryGetValue(node, out var targets))
        {
            _hintKeysByNode.Add(node, targets = []);
        }

        if (!targets.TryGetValue(target, out var keys))
        {
            targets.Add(target, keys = []);
        }

        return keys;
    }
}
