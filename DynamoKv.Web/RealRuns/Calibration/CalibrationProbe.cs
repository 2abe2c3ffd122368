using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Web.RealRuns.Calibration;

/// <summary>Derives the short scenario without faults that a calibration runs on real processes.</summary>
internal static class CalibrationProbe
{
    private const int DefaultClients = 8;
    private const int DefaultRate = 40;

    private static readonly string[] MeasuredFields =
        ["network.latency", "network.client", "network.legs", "network.links", "cluster.disk.latency"];

    public static TimeSpan Duration { get; } = TimeSpan.FromSeconds(15);

    /// <exception cref="RealRunException">The scenario sweeps a latency.</exception>
    public static ScenarioFile Create(ScenarioFile file)
    {
        if (file.Sweep.FirstOrDefault(axis => MeasuredFields.Any(field => Overlap(field, axis.Path))) is { } swept)
        {
            throw new RealRunException(
                $"Cannot calibrate '{file.Name}', because its sweep over '{swept.Path}' would overwrite the measured "
                + "latencies. Remove that field from the sweep, and calibrate each value separately.");
        }

        return file with
        {
            Until = Duration,
            Settle = TimeSpan.Zero,
            // The simulator adds loss, duplication and ordering delays itself, so the samples must not contain them.
            Network = file.Network with
            {
                Options = file.Network.Options with { Loss = 0, Duplicate = 0, IsFifo = false },
            },
            Workload = CreateWorkload(file.Workload ?? new WorkloadPart()),
            Background = null,
            Faults = [],
            ManualActions = [],
            Assertions = [],
            Sweep = [],
            Repeat = 1,
        };
    }

    // Every kind of message needs samples, so the load always has both gets and puts.
    private static WorkloadPart CreateWorkload(WorkloadPart own) => own with
    {
        Clients = own.Clients == 0 ? DefaultClients : own.Clients,
        Pace = own.Clients == 0 ? new ClientPace.Open(DefaultRate) : own.Pace,
        Mix = own.Mix is { Get: > 0, Put: > 0 } ? own.Mix : new MixPart(),
        Start = TimeSpan.Zero,
        Stop = null,
        Script = [],
    };

    private static bool Overlap(string one, string other) =>
        $"{one}.".StartsWith($"{other}.", StringComparison.OrdinalIgnoreCase)
        || $"{other}.".StartsWith($"{one}.", StringComparison.OrdinalIgnoreCase);
}
