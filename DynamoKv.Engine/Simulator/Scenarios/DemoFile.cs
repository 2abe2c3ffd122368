using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Scenarios;

/// <summary>Builds the demo as a scenario file, so that it can be stored and exported like any other run.</summary>
internal static class DemoFile
{
    // Long enough that the demo never ends in practice.
    internal static readonly TimeSpan EndlessDuration = TimeSpan.FromDays(3_000);

    public static bool IsEndless(ScenarioFile file)
    {
        ArgumentNullException.ThrowIfNull(file);
        return file.Until >= EndlessDuration;
    }

    public static ScenarioFile Create(ulong seed, Quorum quorum)
    {
        var demo = DemoScenario.Create(seed);
        return new ScenarioFile
        {
            Name = demo.Name,
            Summary = "Two clients update a few shopping carts on five nodes, over a network that is slow enough to watch.",
            Seed = seed,
            Until = EndlessDuration,
            Settle = TimeSpan.Zero,
            Cluster = new ClusterPart
            {
                Nodes = [.. demo.Members.Select(member => member.Id)],
                Tokens = demo.Members[0].Tokens,
                Node = demo.Node with { Quorum = quorum },
                Disk = demo.Disk,
                Profile = demo.Profile,
                SlowNodesQueue = demo.SlowNodesQueue,
            },
            Network = new NetworkPart { Options = demo.Network },
            Background = demo.Workload,
            ManualActions = [.. demo.Timeline.Select(planned => new ManualAction(planned.At, null, planned.Action))],
        };
    }
}
