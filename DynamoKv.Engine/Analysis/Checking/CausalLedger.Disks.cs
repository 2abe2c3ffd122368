// Tracks the rows and hints on each node, and records each new write found in them.

namespace DynamoKv.Engine.Checking;

internal sealed partial class CausalLedger
{
    private void HandleVersionsStored(TraceEvent.VersionsStored stored, NodeId node, long eventNumber)
    {
        var history = GetKeyHistory(stored.Key);
        var replicaState = history.GetReplicaState(node);
        var isWrite = stored.Reason == StoreReason.Coordinated;
        RegisterNewWrites(history, stored.Operation, stored.Versions, replicaState.Row, (node, eventNumber, isWrite));
        (replicaState.Row, replicaState.IsDamaged) = (stored.Versions, false);
        var held = history.GetCausalClosure(stored.Versions);
        replicaState.WritesEverInRow.UnionWith(held);
        replicaState.WritesEverStored.UnionWith(held);
    }

    private void HandleHandoffEvent(TraceEvent.OfHandoff handoff, NodeId node, long eventNumber)
    {
        switch (handoff)
        {
            case TraceEvent.HintKept kept: HandleHintStored(kept, node, eventNumber); break;
            case TraceEvent.HintDelivered delivered: HandleHintDelivered(GetKeyHistory(delivered.Key), node, delivered.Target); break;
            case TraceEvent.HintRedirected redirected: GetKeyHistory(redirected.Key).GetReplicaState(node).Hints.Remove(redirected.Target); break;
            case TraceEvent.HintDropped dropped: HandleHintDropped(GetKeyHistory(dropped.Key), node, dropped.Target); break;
            default: break;
        }
    }

    private void HandleHintStored(TraceEvent.HintKept kept, NodeId node, long eventNumber)
    {
        var history = GetKeyHistory(kept.Key);
        var replicaState = history.GetReplicaState(node);
        var before = replicaState.Hints.GetValueOrDefault(kept.Target, SiblingSet.Empty);
        RegisterNewWrites(history, kept.Operation, kept.Versions, before, (node, eventNumber, IsWrite: false));
        replicaState.Hints[kept.Target] = kept.Versions;
        var held = history.GetCausalClosure(kept.Versions);
        replicaState.WritesEverStored.UnionWith(held);
        history.GetReplicaState(kept.Target).WritesEverHinted.UnionWith(held);
    }

    private void HandleHintDelivered(KeyHistory history, NodeId node, NodeId target)
    {
        if (history.GetReplicaState(node).Hints.Remove(target, out var versions))
        {
            LastDeliveredHint = (history, target, history.GetCausalClosure(versions));
        }
    }

    private void HandleHintDropped(KeyHistory history, NodeId node, NodeId target)
    {
        if (!history.GetReplicaState(node).Hints.Remove(target, out var versions) || expectations.KeepsUnsafeHints)
        {
            return;
        }

        var lost = history.GetCausalClosure(versions);
        foreach (var write in history.Writes.Where(write => lost.Contains(write.Index)))
        {
            write.Exemption ??= Exemption.UnsafeHints;
        }
    }

    private void HandleRowRemoved(TraceEvent.RowRemoved removed, NodeId node)
    {
        var history = GetKeyHistory(removed.Key);
        var replicaState = history.GetReplicaState(node);
        if (removed.Reason == RemoveReason.Reaped)
        {
            history.ReapedWrites.UnionWith(history.GetCausalClosure(replicaState.Row));
            foreach (var sibling in replicaState.Row.Siblings)
            {
                if (history.FindWrite(sibling.Dot) is { } write)
                {
                    write.IsReaped = true;
                }
            }
        }

        if (removed.Reason == RemoveReason.HandedOver)
        {
            LastHandedOffRow = (history, history.GetCausalClosure(replicaState.Row));
        }

        (replicaState.Row, replicaState.IsDamaged) = (SiblingSet.Empty, false);
    }

    private void RegisterNewWrites(
        KeyHistory history, OperationId? operation, SiblingSet versions, SiblingSet before, (NodeId Node, long Line, bool IsWrite) at)
    {
        LedgerWrite? newest = null;
        Sibling? foreignVersion = null;
        foreach (var sibling in versions.Siblings)
        {
            if (history.FindWrite(sibling.Dot) is not null)
            {
                continue;
            }

            var isOwn = sibling.Dot.Actor.Node == at.Node;
            foreignVersion = isOwn ? foreignVersion : sibling;
            newest = history.AddWrite(sibling, operation, isOwn ? GetCausalPast(history, operation, sibling, at.Node) : InferPastFromClock(history, sibling), at.Line);
        }

        if (newest is not null && operation is { } id)
        {
            GetOperationState(id, at.Node).HasWritten = true;
            if (!_uncommittedWrites.TryGetValue(at.Node, out var recent))
            {
                _uncommittedWrites.Add(at.Node, recent = []);
            }

            recent.Add((history, newest));
        }

        var isNewWriteMissing = at.IsWrite && newest is null && !expectations.LosesConcurrentWrites;
        LastStorageChange = new StorageChange(history, at.Node, before, versions, newest, isNewWriteMissing, foreignVersion);
    }

    // Returns the writes that the client had seen when it issued a new write.
    private WriteSet GetCausalPast(KeyHistory history, OperationId? operation, Sibling version, NodeId node)
    {
        if (operation is not { } id || !TryFindRequest(id, out var request))
        {
            return InferPastFromClock(history, version);
        }

        return request switch
        {
            ClientRequest.Put { OnlyIfAbsent: true } or ClientRequest.Delete { Context: null } =>
                GetOperationState(id, node) is var track && track.LastCountedCause == _currentEventCause ? track.SeenWrites.Clone() : InferPastFromClock(history, version),
            ClientRequest.Put { Context: { } context } => history.IssuedContexts.GetSeenWrites(context)?.Clone() ?? InferPastFromClock(history, version),
            ClientRequest.Delete { Context: { } context } => history.IssuedContexts.GetSeenWrites(context)?.Clone() ?? InferPastFromClock(history, version),
            ClientRequest.Put => history.GetWritesOnNode(node),
            _ => InferPastFromClock(history, version),
        };
    }

    private static WriteSet InferPastFromClock(KeyHistory history, Sibling version)
    {
        var seen = new WriteSet();
        foreach (var write in history.Writes)
        {
            if (write.Dot != version.Dot && version.Past.Covers(write.Dot))
            {
                seen.Add(write.Index);
                seen.UnionWith(write.CausalPast);
            }
        }

        return seen;
    }
}
