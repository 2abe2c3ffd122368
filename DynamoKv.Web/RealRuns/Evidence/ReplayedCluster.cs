using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.RealRuns.Evidence;

/// <summary>
/// Replays the log of a real run, so that assertions and metrics can watch the nodes' rows and hints change as they do
/// in a simulation.
/// </summary>
internal sealed class ReplayedCluster(
    Scenario scenario, IReadOnlyList<LogEntry> log, StoppedClusterState final) : IObservedCluster
{
    private readonly HashSet<string> _activeFaults = new(StringComparer.Ordinal);
    private readonly List<(long Event, Placement Placement)> _placements = [(0, final.InitialPlacement)];
    private ImmutableSortedDictionary<NodeId, NodeView> _nodes =
        scenario.Members.ToImmutableSortedDictionary(member => member.Id, member => NodeView.Unheard(member.Id));
    private int _appliedCount;
    private Instant? _nextLook;

    public Scenario Scenario => scenario;

    public Instant Now { get; private set; }

    public IReadOnlyList<LogEntry> Log => new LogPrefix(log, _appliedCount);

    public ImmutableArray<NodeId> Nodes { get; private set; } = [.. scenario.Members.Select(member => member.Id)];

    public HashRing Ring => _placements[^1].Placement.Current;

    public Quorum Quorum => _placements[^1].Placement.Quorum;

    public bool IsFaultFree => _activeFaults.Count == 0
        && _nodes.Values.All(node => node.Condition is not (NodeCondition.Down or NodeCondition.Paused));

    public bool IsTraffic(int index) => false;

    public bool IsUp(NodeId node) => _nodes[node].Condition != NodeCondition.Down;

    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Rows(NodeId node) =>
        [.. _nodes[node].Rows.Where(row => !row.Value.IsEmpty)];

    public SiblingSet ReadRow(NodeId node, Key key) => _nodes[node].Rows.GetValueOrDefault(key, SiblingSet.Empty);

    public IReadOnlyList<Hint> Hints(NodeId node) =>
    [
        .. _nodes[node].Hints.SelectMany(target => target.Value.OrderBy(hint => hint.Value.Since)
            .Select(hint => new Hint(target.Key, hint.Key, hint.Value.Versions, hint.Value.Since))),
    ];

    public Placement PlacementAt(long eventNumber) =>
        _placements.FindLast(known => known.Event <= eventNumber).Placement;

    /// <summary>Applies the events up to a time, and calls the watch whenever a simulation would.</summary>
    public void AdvanceTo(Instant until, IInstantWatch watch)
    {
        _nextLook ??= watch.NextAfter(Now);
        while (true)
        {
            var wasFaultFree = IsFaultFree;
            for (; _appliedCount < log.Count && log[_appliedCount].At <= Now; _appliedCount++)
            {
                Apply(log[_appliedCount]);
            }

            watch.OnInstantEnd();

            // A real node is up only some time after its restart, which the watch would notice late.
            if (Now >= _nextLook || (!wasFaultFree && IsFaultFree))
            {
                watch.Look();
                _nextLook = watch.NextAfter(Now);
            }

            if (Now >= until)
            {
                return;
            }

            Now = _nextLook < until ? _nextLook.Value : until;
            Now = _appliedCount < log.Count && log[_appliedCount].At < Now ? log[_appliedCount].At : Now;
        }
    }

    private void Apply(LogEntry entry)
    {
        _nodes = NodeViewReducer.Apply(_nodes, entry);
        Nodes = _nodes.Count == Nodes.Length ? Nodes : [.. Nodes.Union(_nodes.Keys)];
        var placement = _placements[^1].Placement;
        switch (entry.What)
        {
            case WorldEvent.FaultInjected injected:
                _activeFaults.Add(injected.Fault);
                break;
            case WorldEvent.FaultHealed healed:
                _activeFaults.Remove(healed.Fault);
                break;
            case TraceEvent.PlacementChanged changed when changed.Epoch > placement.Epoch:
                _placements.Add((entry.Number, changed.Epoch == final.FinalPlacement.Epoch
                    ? final.FinalPlacement
                    : placement with { Current = ChangeMembers(changed.Members), Epoch = changed.Epoch }));
                break;
            default:
                break;
        }
    }

    // The event names only the members. Their tokens come from the stored membership.
    private HashRing ChangeMembers(ImmutableArray<NodeId> members)
    {
        var joined = members.Where(node => !Ring.HasMember(node)).Select(final.FindMember).OfType<RingMember>()
            .Aggregate(Ring, (ring, member) => ring.Join(member));
        return Ring.Members.Where(member => !members.Contains(member.Id))
            .Aggregate(joined, (ring, member) => ring.Members.Length > 1 ? ring.Leave(member.Id) : ring);
    }
}
