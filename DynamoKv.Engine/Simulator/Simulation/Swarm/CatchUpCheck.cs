using DynamoKv.Engine.Checking;

namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>Checks that a node that claims to have caught up has what its peers stored when it restarted.</summary>
/// <remarks>Rows that a peer has since lost or removed are exempt, as are nodes that start on another disk.</remarks>
internal sealed class CatchUpCheck(SimulationRun run, RunVerdict verdict)
{
    private readonly Dictionary<NodeId, RestartedNode> _restarted = [];
    private readonly HashSet<NodeId> _nodesWithUsedDisk = [];
    private readonly HashSet<Key> _corruptedKeys = [];

    /// <summary>Names a member that is still catching up, or returns null if there is none.</summary>
    public string? FindPendingWork() => run.Ring.Members
        .Where(member => run.Inspect(member.Id)?.AntiEntropy?.CatchingUpWith is [_, ..])
        .Select(member => $"Node {member.Id} is still catching up.").FirstOrDefault();

    public void ProcessEvent(LogEntry entry)
    {
        if (entry.Node is not { } node || !run.Scenario.Profile.Has(ProtocolFeatures.StartupAntiEntropy))
        {
            return;
        }

        switch (entry.What)
        {
            case WorldEvent.NodeRestarted when _nodesWithUsedDisk.Contains(node):
                _restarted[node] = new RestartedNode(entry.Number, [.. FindMissedRows(node)]);
                break;
            case WorldEvent.NodeCrashed { Loss: CrashLoss.Disk }:
                _restarted.Remove(node);
                _nodesWithUsedDisk.Remove(node);
                Exempt(row => row.Peer == node);
                break;
            case WorldEvent.NodeCrashed: _restarted.Remove(node); break;
            case WorldEvent.BitFlipped flipped: _corruptedKeys.Add(flipped.Key); break;
            case TraceEvent.RowRemoved removed: Exempt(row => row.Peer == node && row.Key == removed.Key); break;
            case TraceEvent.VersionsStored stored: OnStored(node, stored); break;
            case TraceEvent.Started:
                _nodesWithUsedDisk.Add(node);
                CheckClaim(node, entry.Number);
                break;
            case TraceEvent.ExchangeEnded when _restarted.TryGetValue(node, out var restarted):
                restarted.LoggedExchanges++;
                CheckClaim(node, entry.Number);
                break;
            case TraceEvent.ExchangeAbandoned or TraceEvent.PlacementChanged: CheckClaim(node, entry.Number); break;
            default: break;
        }
    }

    private static bool AreReplicas(Placement placement, Key key, NodeId node, NodeId peer)
    {
        var replicas = placement.Current.PreferenceListOf(key, placement.Quorum.N);
        return replicas.Contains(node) && replicas.Contains(peer);
    }

    private IEnumerable<MissedRow> FindMissedRows(NodeId node) => run.Inspect(node)?.Placement is { } placement
        ? from peer in run.Nodes
          from row in run.Rows(peer)
          where AreReplicas(placement, row.Key, node, peer) && !Includes(run.ReadRow(node, row.Key), row.Value)
          select new MissedRow(peer, row.Key, row.Value)
        : [];

    private void OnStored(NodeId node, TraceEvent.VersionsStored stored)
    {
        _restarted.GetValueOrDefault(node)?.MissedRows
            .RemoveAll(row => row.Key == stored.Key && Includes(stored.Versions, row.Versions));

        // An audit can remove some of a row's versions.
        Exempt(row => row.Peer == node && row.Key == stored.Key && !Includes(stored.Versions, row.Versions));
    }

    private void CheckClaim(NodeId node, long eventNumber)
    {
        if (!_restarted.TryGetValue(node, out var restarted)
            || run.Inspect(node) is not { AntiEntropy: { CatchingUpWith: [] } state, Placement: { } placement })
        {
            return;
        }

        if (state.Exchanges > restarted.LoggedExchanges)
        {
            return; // The claim comes from a batch that is not in the log yet.
        }

        _restarted.Remove(node);
        var missed = restarted.MissedRows.Find(
            row => !_corruptedKeys.Contains(row.Key) && AreReplicas(placement, row.Key, node, row.Peer));
        if (missed is not null)
        {
            verdict.Add(new Violation(
                "CatchUpIsComplete",
                $"Node {node} claims to have caught up, but lacks versions of '{missed.Key}' from {missed.Peer}.",
                [restarted.EventNumber, eventNumber]));
        }
    }

    private bool Includes(SiblingSet stored, SiblingSet versions) =>
        run.Scenario.Node.VersionRules.Merge(stored, versions).Equals(stored);

    private void Exempt(Predicate<MissedRow> isExempt)
    {
        foreach (var restarted in _restarted.Values)
        {
            restarted.MissedRows.RemoveAll(isExempt);
        }
    }

    private sealed record MissedRow(NodeId Peer, Key Key, SiblingSet Versions);

    private sealed record RestartedNode(long EventNumber, List<MissedRow> MissedRows)
    {
        public long LoggedExchanges { get; set; }
    }
}
