using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Engine.Simulation.Runtime.Network;
using DynamoKv.Engine.Simulation.Runtime.Nodes;

namespace DynamoKv.Benchmarks;

/// <summary>Measures the simulator's event rate by forwarding each delivered message to the next node.</summary>
internal static class SimulatorCoreBenchmark
{
    private const int EventCount = 2_000_000;
    private const int MessagesInFlight = 1_000;

    public static void Run(BenchmarkReport report)
    {
        Measure(report, "constant latency", Latency.Constant(TimeSpan.FromMilliseconds(1)));
        Measure(report, "lognormal latency", Latency.Lognormal(TimeSpan.FromMilliseconds(1), 0.5));
    }

    private static void Measure(BenchmarkReport report, string label, Latency latency) =>
        report.WriteRow($"simulator core, {MessagesInFlight:N0} messages in flight, {label}: events", Measurement.Measure(() => ForwardMessages(latency)), ">= 1,000,000/s");

    private static long ForwardMessages(Latency latency)
    {
        var nodes = new NodeTable([.. Enumerable.Range(1, 5).Select(number => new RingMember(new NodeId($"node-{number}")))]);
        var queue = new EventQueue();
        var options = new NetworkOptions { Latency = latency };
        var network = new SimulatedNetwork(options, nodes, queue, new EventLog(nodes, isTracing: false), new DeterministicRandom(42));
        var ping = new Message.Ping();
        for (var number = 0; number < MessagesInFlight; number++)
        {
            network.Send(number % 5, (number + 1) % 5, ping, new Instant(number), 0);
        }

        for (var processed = 0; processed < EventCount; processed++)
        {
            queue.TryDequeue(out var arrived);
            network.Send(arrived.Node, (arrived.Node + 1) % 5, (Message)arrived.Payload!, new Instant(arrived.Time), 0);
        }

        return EventCount;
    }
}
