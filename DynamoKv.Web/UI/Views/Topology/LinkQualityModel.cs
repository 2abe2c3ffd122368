using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Latencies;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>Combines a scenario's network with the active link faults, by the rules of the simulator.</summary>
internal sealed class LinkQualityModel
{
    private readonly NetworkOptions? _network;
    private readonly Dictionary<(NodeId, NodeId), LinkLatency> _overrides = [];
    private readonly Dictionary<Latency, double> _medians = [];
    private readonly FaultView[] _faults;

    /// <param name="scenario">The run's scenario, or null for a live cluster.</param>
    public LinkQualityModel(ScenarioFile? scenario, ClusterSnapshot snapshot)
    {
        _network = scenario?.Network.ToOptions(scenario.Cluster);
        _faults = [.. snapshot.Faults.Values.Where(fault => fault.Link is not null).OrderBy(fault => fault.LinkOrder)];
        foreach (var link in _network?.Links ?? [])
        {
            _overrides[(link.Sender, link.Receiver)] = link;
        }
    }

    public FaultView? FindFault(NodeId sender, NodeId receiver) =>
        Array.Find(_faults, fault => fault.Link!.IsBetween(sender, receiver));

    /// <summary>Returns the quality of a direction that is not cut.</summary>
    public LinkQuality GetQuality(NodeId sender, NodeId receiver)
    {
        if (_network is null)
        {
            return default;
        }

        var own = _overrides.GetValueOrDefault((sender, receiver));
        var (latency, added) = (own?.Latency ?? _network.Latency, own?.Added);
        var effect = FindFault(sender, receiver)?.LinkEffect ?? new LinkEffect(TimeSpan.Zero, false, 0, 0);
        var total = GetMedian(latency) + (added is null ? 0 : GetMedian(added)) + effect.Delay?.TotalMilliseconds;
        return new LinkQuality(
            total is { } time ? Math.Round(time, 3) : null,
            effect.IsRandom || latency is not ConstantLatency || added is not (null or ConstantLatency),
            GetChanceOfEither(_network.Loss, effect.Loss), GetChanceOfEither(_network.Duplicate, effect.Duplicate));
    }

    private static double GetChanceOfEither(double first, double second) =>
        Math.Round(first + second - (first * second), 9);

    private double GetMedian(Latency latency) =>
        _medians.TryGetValue(latency, out var median) ? median : _medians[latency] = latency.Median.TotalMilliseconds;
}
