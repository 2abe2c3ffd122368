using System.Collections.Concurrent;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Web.Sessions.Library;

/// <summary>
/// Measures the effect of N, R and W by simulating one scenario with each quorum setting. Runs are deterministic, so
/// results are cached. Thread-safe.
/// </summary>
public sealed class QuorumMetricsCache(BuiltInScenarios scenarios)
{
    /// <summary>A scenario with a constant read and write workload, no faults and no repair.</summary>
    public const string ScenarioName = "bounded-staleness";

    /// <summary>The largest supported N, which is the number of nodes in the scenario.</summary>
    public const int MaxReplicas = 5;

    private readonly ConcurrentDictionary<Quorum, Lazy<RunMetrics>> _metricsByQuorum = new();

    /// <summary>The scenario, or null if it is not installed on this server.</summary>
    public ScenarioFile? Scenario { get; } = scenarios.Find(ScenarioName)?.ParseResult.File;

    /// <exception cref="InvalidOperationException">The scenario is not installed.</exception>
    public RunMetrics GetMetrics(Quorum quorum) => _metricsByQuorum.GetOrAdd(quorum, wanted => new Lazy<RunMetrics>(() => Simulate(wanted))).Value;

    private RunMetrics Simulate(Quorum quorum)
    {
        var file = Scenario ?? throw new InvalidOperationException($"Scenario '{ScenarioName}' was not found.");
        var cluster = file.Cluster with { Node = file.Cluster.Node with { Quorum = quorum } };
        return RunMetrics.Of(ScenarioRunner.RunToEnd(file with { Cluster = cluster, Assertions = [] }, file.Seed).History);
    }
}
