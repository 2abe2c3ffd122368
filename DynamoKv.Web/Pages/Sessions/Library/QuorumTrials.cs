using System.Collections.Concurrent;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Web.Sessions.Library;

/// <summary>
/// What N, R and W come to: one scenario, simulated to its end with other numbers. The same numbers give the same run, so
/// each is simulated once. Thread-safe.
/// </summary>
/// <param name="scenarios">Where the scenario lies.</param>
public sealed class QuorumTrials(BuiltInScenarios scenarios)
{
    /// <summary>The scenario: clients read and write all the time, nothing fails, and no copy is mended on the way.</summary>
    public const string ScenarioName = "bounded-staleness";

    /// <summary>The largest N: the scenario has so many nodes.</summary>
    public const int MaxReplicas = 5;

    private readonly ConcurrentDictionary<Quorum, Lazy<RunFigures>> _known = new();

    /// <summary>The scenario; null: it did not come with this server.</summary>
    public ScenarioFile? File { get; } = scenarios.All.FirstOrDefault(entry => entry.Id == ScenarioName)?.Reading.File;

    /// <summary>The numbers of the run.</summary>
    /// <exception cref="InvalidOperationException">When there is no scenario.</exception>
    public RunFigures Of(Quorum quorum) => _known.GetOrAdd(quorum, wanted => new Lazy<RunFigures>(() => Run(wanted))).Value;

    private RunFigures Run(Quorum quorum)
    {
        var file = File ?? throw new InvalidOperationException($"Scenario '{ScenarioName}' was not found.");
        var cluster = file.Cluster with { Node = file.Cluster.Node with { Quorum = quorum } };
        return RunFigures.Of(ScenarioRunner.RunToEnd(file with { Cluster = cluster, Assertions = [] }, file.Seed).History);
    }
}
