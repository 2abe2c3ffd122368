using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Simulation.Runtime.Faults;
using DynamoKv.Engine.Simulation.Runtime.Nodes;

namespace DynamoKv.Engine.Simulation.Runtime.Network;

/// <summary>Keeps the queue of each link, and the rates that the scenario and the active faults allow.</summary>
/// <param name="nodeRate">The bytes per second of each node in each direction without faults, or null.</param>
internal sealed class BandwidthTable(NodeTable nodes, long? nodeRate)
{
    private readonly List<Port> _ports = [];
    private readonly List<LinkAction> _faults = [];
    private readonly Dictionary<LinkAction, FaultActivity> _activities = [];

    /// <summary>The links that have carried a message, ordered by sender and receiver.</summary>
    public IEnumerable<LinkQueue> Links => _ports.SelectMany(port => port.Links).OfType<LinkQueue>();

    /// <summary>Returns true if the network or any fault of a scenario has a bandwidth.</summary>
    public static bool IsNeeded(Scenario scenario) => scenario.Network.Bandwidth is not null
        || scenario.Faults.Any(fault => HasBandwidth(fault.What))
        || scenario.Timeline.Any(timed => HasBandwidth(timed.Action))
        || scenario.ManualActions.Any(manual => HasBandwidth(manual.Action));

    public LinkQueue GetLink(int sender, int receiver)
    {
        var links = GetPort(sender).Links;
        while (links.Count <= receiver)
        {
            links.Add(null);
        }

        return links[receiver] ??= CreateLink(sender, receiver);
    }

    /// <summary>Applies the bandwidth of a fault, and returns an action that lifts it.</summary>
    public Action Limit(LinkAction fault)
    {
        _faults.Add(fault);
        UpdateRates();
        return () =>
        {
            _faults.Remove(fault);
            _activities.Remove(fault);
            UpdateRates();
        };
    }

    /// <summary>Counts the messages that a fault's limit slows down.</summary>
    public void Attribute(LinkAction fault, FaultActivity activity) => _activities[fault] = activity;

    public void CountMessage(int sender, int receiver)
    {
        foreach (var (fault, activity) in _activities)
        {
            var (from, to) = (nodes[sender], nodes[receiver]);
            activity.DelayedMessages += (fault.Sender ?? from) == from && (fault.Receiver ?? to) == to ? 1 : 0;
        }
    }

    private static bool HasBandwidth(PlannedAction action) =>
        action is PlannedAction.Link { Bandwidth: not null }
        || (action is PlannedAction.Do plain && HasBandwidth(plain.Action));

    private static bool HasBandwidth(ScenarioAction action) =>
        action is LinkAction { Bandwidth: not null }
        || (action is PlanFaultAction plan && HasBandwidth(plan.Fault.What));

    private Port GetPort(int node)
    {
        while (_ports.Count <= node)
        {
            _ports.Add(new Port(new SharedBandwidth(), new SharedBandwidth(), []));
            UpdateNodeRates(_ports.Count - 1);
        }

        return _ports[node];
    }

    private LinkQueue CreateLink(int sender, int receiver)
    {
        var link = new LinkQueue(sender, receiver, GetPort(sender).Outgoing, GetPort(receiver).Incoming);
        UpdateRate(link);
        return link;
    }

    private void UpdateRates()
    {
        for (var node = 0; node < _ports.Count; node++)
        {
            UpdateNodeRates(node);
        }

        foreach (var link in Links)
        {
            UpdateRate(link);
        }
    }

    private void UpdateNodeRates(int node)
    {
        var everyNode = Math.Min(nodeRate ?? double.PositiveInfinity, FindFaultRate(null, null));
        _ports[node].Outgoing.BytesPerSecond = Math.Min(everyNode, FindFaultRate(nodes[node], null));
        _ports[node].Incoming.BytesPerSecond = Math.Min(everyNode, FindFaultRate(null, nodes[node]));
    }

    private void UpdateRate(LinkQueue link) =>
        link.Own.BytesPerSecond = FindFaultRate(nodes[link.Sender], nodes[link.Receiver]);

    private double FindFaultRate(NodeId? sender, NodeId? receiver) =>
        _faults.Where(fault => fault.Sender == sender && fault.Receiver == receiver).Min(fault => fault.Bandwidth)
        ?? double.PositiveInfinity;

    private sealed record Port(SharedBandwidth Outgoing, SharedBandwidth Incoming, List<LinkQueue?> Links);
}
