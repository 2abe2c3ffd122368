// Tests coordinator selection and its effect on latency (Dynamo paper, sections 5 and 6.4).
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class CoordinatorSelectionTests
{
    private static readonly Scenario BusyScenario = FiveNodeScenario with
    {
        Network = new NetworkOptions { Latency = Latency.Exponential(Ms(2)) },
        Workload = new WorkloadOptions
        {
            Clients = 5,
            OperationsPerSecond = 200,
            Keys = [.. Enumerable.Range(0, 100).Select(key => Key.Of($"cart:{key}"))],
            Stop = AtMs(30_000),
        },
    };

    [Fact]
    public void Client_driven_coordination_avoids_the_forwarding_hop()
    {
        var (serverDriven, clientDriven, forwarded) = (MeasureLatencies(Coordination.ServerDriven), MeasureLatencies(Coordination.ClientDriven), 0.4);

        GoldenFile.AssertMatches("client-driven-coordination",
        [
            "-- A network hop takes 2 ms on average. Three of five nodes store each key, "
            + "so with server-driven coordination, two in five requests need an extra round trip.",
            $"server-driven gets: {BufferedWriteSimulationTests.FormatLatency(serverDriven.Gets)}",
            $"client-driven gets: {BufferedWriteSimulationTests.FormatLatency(clientDriven.Gets)}",
            $"server-driven puts: {BufferedWriteSimulationTests.FormatLatency(serverDriven.Puts)}",
            $"client-driven puts: {BufferedWriteSimulationTests.FormatLatency(clientDriven.Puts)}",
        ]);
        Assert.Equal((serverDriven.Gets.Count, serverDriven.Puts.Count), (clientDriven.Gets.Count, clientDriven.Puts.Count));
        var saved = serverDriven.Gets.Mean - clientDriven.Gets.Mean;
        // The mean is taken over 2,976 gets.
        Assert.InRange(saved.TotalMilliseconds, forwarded * 2 * 2 * 0.85, forwarded * 2 * 2 * 1.15);
        Assert.True(clientDriven.Gets.P999 < serverDriven.Gets.P999 && clientDriven.Puts.Mean < serverDriven.Puts.Mean);
    }

    [Fact]
    public void Ring_aware_client_uses_the_next_replica_when_the_first_is_down()
    {
        using var run = StartRun(BusyScenario with { Workload = BusyScenario.Workload! with { Keys = [CartKey], Coordination = Coordination.ClientDriven } });
        run.Apply(new CrashAction(run.GetCartReplicas()[0], CrashLoss.Memory));
        run.RunUntil(AtMs(1000));

        Assert.All(run.GetEvents<TraceEvent.RequestEntered>(), one => Assert.Equal(run.GetCartReplicas()[1], one.Request.Operation.Entry));
        Assert.Empty(run.GetEvents<TraceEvent.RequestForwarded>());
    }

    [Fact]
    public void The_fastest_replica_of_the_last_read_coordinates_the_next_write()
    {
        using var story = new TranscriptRecorder(FiveNodeScenario with { Node = new NodeOptions { Coordinator = CoordinatorChoice.FastestOfLastRead } });
        var (_, second, _) = story.CartReplicas;
        var nonReplica = story.Run.Scenario.Members.Select(member => member.Id).First(id => !story.Run.GetCartReplicas().Contains(id));
        story.AddRemark(
            $"The client reads through {second}, whose local replica responds first. "
            + $"The context records {second} as the fastest replica.");
        var read = (ClientResponse.Read)story.Get(second);
        story.AddRemark(
            $"The client writes through {nonReplica}, which is not a replica. "
            + $"{nonReplica} forwards the write to {second}, the replica that served the read.");
        var written = (ClientResponse.Written)story.Put(nonReplica, "milk", read.Context);

        Assert.Equal(second, read.Context.FastestReplica);
        Assert.Equal(second, written.Coordinator);
        story.AssertMatchesGoldenFile("the-fastest-replica-coordinates");
    }

    [Theory]
    [InlineData(CoordinatorChoice.FirstReachable)]
    [InlineData(CoordinatorChoice.AnyReplica)]
    public void Forwarded_requests_are_distributed_according_to_the_coordinator_policy(CoordinatorChoice choice)
    {
        using var run = StartRun(BusyScenario with
        {
            Node = new NodeOptions { Coordinator = choice },
            Workload = BusyScenario.Workload! with { Keys = [CartKey], Stop = AtMs(15_000) },
        });
        run.RunUntil(AtMs(17_000));
        var chosen = run.GetEvents<TraceEvent.RequestForwarded>().GroupBy(one => one.Coordinator).ToDictionary(one => one.Key, one => one.Count());

        var total = chosen.Values.Sum();
        if (choice == CoordinatorChoice.FirstReachable)
        {
            Assert.Equal([run.GetCartReplicas()[0]], chosen.Keys);
        }
        else
        {
            Assert.All(run.GetCartReplicas(), replica => Assert.InRange(chosen[replica], (total / 3.0) - GetBinomialTolerance(total), (total / 3.0) + GetBinomialTolerance(total)));
        }
    }

    [Fact]
    public void Coordination_mode_does_not_change_the_generated_requests()
    {
        using var serverDriven = StartRun(BusyScenario);
        using var clientDriven = StartRun(BusyScenario with { Workload = BusyScenario.Workload! with { Coordination = Coordination.ClientDriven } });
        serverDriven.RunUntil(AtMs(3000));
        clientDriven.RunUntil(AtMs(3000));

        Assert.Equal(GetRequests(serverDriven), GetRequests(clientDriven));
    }

    // Returns three standard deviations of a binomial distribution with p = 1/3.
    private static double GetBinomialTolerance(int total) => 3 * Math.Sqrt(total * 2.0 / 9);

    private static WorkloadLatencies MeasureLatencies(Coordination coordination)
    {
        using var run = StartRun(BusyScenario with { Workload = BusyScenario.Workload! with { Coordination = coordination } }, new RunOptions { IsTracing = false });
        run.RunUntil(AtMs(32_000));
        return run.Latencies;
    }

    private static (Instant At, OperationKind Kind, Key Key)[] GetRequests(SimulationRun run) =>
        [.. run.Log.Where(entry => entry.What is TraceEvent.RequestEntered)
            .Select(entry => (entry.At, ((TraceEvent.RequestEntered)entry.What).Request.Kind, ((TraceEvent.RequestEntered)entry.What).Request.Key))];
}
