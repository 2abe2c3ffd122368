using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Web.UI.Player.Playback;

namespace DynamoKv.Web.UI.Lab.Controls;

/// <summary>Builds the scenario of a new run, for the settings that a running cluster cannot change.</summary>
internal static class ScenarioVariant
{
    /// <exception cref="InvalidOperationException">The scenario depends on a setting that was changed.</exception>
    public static ScenarioFile Create(ScenarioFile file, ulong seed, LabSettings old, LabSettings wanted)
    {
        var isDefault = file.Name == CartsScenario.Name && DemoFile.IsEndless(file);
        var basis = isDefault ? CartsScenario.Create(seed, wanted.Quorum, wanted.NodeCount) : file;
        var start = isDefault ? CartsScenario.ReadyAt : Instant.Zero;
        var background = basis.Background
            ?? (basis.Workload is null && wanted.Rate > 0 ? DemoScenario.Create(seed).Workload : null);
        var load = background is not null && wanted.Rate is { } rate ? new LoadAction(rate) : null;
        ScenarioAction?[] carried = [load, wanted.NetworkFault];
        var handoff = file.Cluster.Node.Handoff;
        var variant = basis with
        {
            Seed = seed,
            Sweep = [],
            Repeat = 1,
            Cluster = basis.Cluster with
            {
                Nodes = wanted.NodeCount == old.NodeCount ? basis.Cluster.Nodes : ClusterPart.Named(wanted.NodeCount),
                Profile = wanted.Profile,
                Node = file.Cluster.Node with
                {
                    Gossip = basis.Cluster.Node.Gossip,
                    Quorum = wanted.Quorum,
                    Handoff = wanted.IsSloppy == old.IsSloppy
                        ? handoff
                        : (handoff ?? new()) with { IsSloppy = wanted.IsSloppy },
                },
            },
            Network = wanted.BaseLatency == old.BaseLatency ? file.Network : file.Network with
            {
                Options = file.Network.Options with
                {
                    Latency = Latency.Lognormal(TimeSpan.FromMilliseconds(wanted.BaseLatency), 0.4),
                },
            },
            Background = background,
            Workload = basis.Workload is { } workload && wanted.Rate != old.Rate
                ? WithRate(workload, wanted.Rate ?? 0)
                : basis.Workload,

            // Recorded actions belong to the steps of the old run.
            ManualActions = [.. basis.ManualActions.Where(line => line.AfterStep is null && !IsCarried(line, start))
                .Concat(carried.OfType<ScenarioAction>().Select(action => new ManualAction(start, null, action)))
                .OrderBy(line => line.At)],
        };
        var reading = ScenarioReader.Read(ScenarioWriter.Write(variant));
        return reading.File
            ?? throw new InvalidOperationException(TextTemplate.Format(LabControlText.DoesNotFit, reading.Problems[0].Reason));
    }

    private static WorkloadPart? WithRate(WorkloadPart workload, double rate) =>
        rate > 0 ? workload with { Clients = Math.Max(1, workload.Clients), Pace = new ClientPace.Open(rate) }
        : workload.Script.IsEmpty ? null
        : workload with { Clients = 0 };

    private static bool IsCarried(ManualAction line, Instant start) =>
        line.At == start && (line.Action is LoadAction || LabSettings.IsNetworkFault(line.Action));
}
