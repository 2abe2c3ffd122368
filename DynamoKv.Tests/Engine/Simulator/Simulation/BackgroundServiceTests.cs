using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Runtime.Nodes;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

/// <summary>Tests the service time of background rows against closed forms.</summary>
public sealed class BackgroundServiceTests
{
    private const int Keys = 40;

    private static readonly NodeId A = new("A"), C = new("C"), D = new("D");

    [Theory]
    [InlineData(1, 10 + 2)] // Each hint also waits for the previous acknowledgement to make a round trip.
    [InlineData(4, 10)]
    [InlineData(32, 10)]
    public void Handoff_takes_the_row_time_per_hint_and_sends_each_hint_once(int window, int millisecondsPerHint)
    {
        using var run = StartHandoff(window);
        run.RunFor(3000);

        var delivered = GetTimes<TraceEvent.HintDelivered>(run);
        Assert.Equal(Keys, delivered.Length);
        Assert.Equal(Ms((Keys - 1) * millisecondsPerHint), delivered[^1] - delivered[0]);
        Assert.Equal(Keys, CountRows<Message.HintDelivery>(run));
    }

    [Fact]
    public void Slow_fault_multiplies_the_row_time()
    {
        using var run = StartHandoff(window: 32);
        run.Apply(new SlowNodeAction("s", C, Latency.Constant(Ms(7))) { Times = 5 });
        run.RunFor(5000);

        var delivered = GetTimes<TraceEvent.HintDelivered>(run);
        Assert.Equal(Ms((Keys - 1) * 50), delivered[^1] - delivered[0]);
    }

    [Theory]
    [InlineData(4)]
    [InlineData(16)]
    public void Request_waits_for_one_window_of_hints(int window)
    {
        using var run = StartHandoff(window);
        RunUntilSeen<TraceEvent.HintDelivered>(run);
        run.RunFor(205); // By now, the window has replaced the hints that were lost during the outage.
        var (start, id) = (run.Now, run.GetCart(C));
        while (!run.Log.Any(entry => entry.What is WorldEvent.MessageSent { Message: var sent } && sent.About == id))
        {
            run.Step();
        }

        // The first hint in the queue has been served for 6 ms, and the request itself takes 1 ms.
        Assert.Equal(Ms((window * 10) - 6 + 1), run.Now - start);
    }

    [Theory]
    [InlineData("receiver crashes")]
    [InlineData("messages are lost")]
    [InlineData("queue overflows")]
    public void Lost_hints_are_sent_again(string trouble)
    {
        using var run = StartHandoff(window: 32, queue: trouble == "queue overflows" ? 8 : 1000, replayEvery: "500ms");
        RunUntilSeen<TraceEvent.HintDelivered>(run);
        if (trouble == "receiver crashes")
        {
            run.Apply(new CrashAction(C, CrashLoss.Unsynced));
            run.Apply(new RestartAction(C));
        }
        else if (trouble == "messages are lost")
        {
            run.Apply(new LinkAction("lossy", null, null, Latency.Constant(TimeSpan.Zero), 0.3, 0.3));
        }

        run.RunFor(10_000);

        Assert.Empty(run.Hints(D));
        Assert.Equal(Keys, run.Rows(C).Count);
        Assert.True(CountRows<Message.HintDelivery>(run) > Keys);
    }

    [Fact]
    public void Plain_protocol_sends_hints_again_although_they_wait_in_the_queue()
    {
        using var run = StartHandoff(window: 32, replayEvery: "100ms");
        run.RunFor(10_000);

        Assert.Empty(run.Hints(D));
        Assert.True(CountRows<Message.HintDelivery>(run) > 2 * Keys);
    }

    [Theory]
    [InlineData("A", "C")]
    [InlineData("C", "A")]
    public void Real_exchange_finishes_although_its_rows_outlast_the_timeout(string initiator, string peer)
    {
        using var run = Start("profile: production, hints: off, anti_entropy: { every: 1000h }", rowTime: "200ms");
        WriteWhileCIsDown(run);
        run.RunFor(200);
        run.Apply(new CommandAction(
            new NodeId(initiator), new NodeCommand.ExchangeWith(run.NextCommand, new NodeId(peer), false)));
        run.RunFor(60_000);

        Assert.Equal(Keys, run.Rows(C).Count);
        Assert.Equal(run.Rows(A), run.Rows(C));
    }

    [Fact]
    public void Read_repair_takes_the_row_time()
    {
        using var run = Start("hints: off, anti_entropy: off");
        run.Apply(new CrashAction(C, CrashLoss.Memory));
        run.PutCart(A);
        run.RunFor(100);
        run.Apply(new RestartAction(C));
        run.RunFor(5000);
        run.GetCart(A);
        run.RunFor(1000);

        Assert.Equal(Ms(1 + 10), GetSendTime<Message.ReadRepairAcknowledged>() - GetSendTime<Message.ReadRepair>());

        Instant GetSendTime<T>() => run.Log.Single(entry => entry.What is WorldEvent.MessageSent { Message: T }).At;
    }

    private static SimulationRun Start(
        string settings, string rowTime = "10ms", int queue = 1000, int nodes = 3) => StartRun(
        ScenarioReader.Require($$"""
            dynamokv: 1
            name: background
            until: 100s
            network: { latency: 1ms }
            cluster: { nodes: {{nodes}}, coordinator: entry_node, disk: { latency: 0ms }, {{settings}},
              service: { time: 1ms, background: {{rowTime}}, queue: {{queue}} } }
            """).ToScenario());

    // Every key has the replicas A, B and C, so D stores all hints for C.
    private static SimulationRun StartHandoff(int window, int queue = 1000, string replayEvery = "3s")
    {
        var hints = $"hints: {{ window: {window}, replay_every: {replayEvery} }}";
        var run = Start($"{hints}, anti_entropy: off", "10ms", queue, 4);
        WriteWhileCIsDown(run);
        Assert.Equal(Keys, run.Hints(D).Count);
        return run;
    }

    private static void WriteWhileCIsDown(SimulationRun run)
    {
        run.Apply(new CrashAction(C, CrashLoss.Memory));
        var keys = Enumerable.Range(0, 1000).Select(number => Key.Of($"key-{number}"))
            .Where(key => !run.Ring.PreferenceListOf(key, 3).Contains(D));
        foreach (var key in keys.Take(Keys))
        {
            run.Apply(new RequestAction(A, new ClientRequest.Put(
                run.NextOperation(A), key, RequestOptions.None, WriteContent.Text("v"), null, false)));
            run.RunFor(10);
        }

        run.RunFor(1500);
        run.Apply(new RestartAction(C));
    }

    private static void RunUntilSeen<T>(SimulationRun run)
    {
        for (var seen = 0; seen == run.Log.Count || run.Log[seen++].What is not T;)
        {
            Assert.True(run.Now < AtMs(60_000), $"The run has no {typeof(T).Name} event.");
            if (seen == run.Log.Count)
            {
                run.Step();
            }
        }
    }

    private static Instant[] GetTimes<T>(SimulationRun run) =>
        [.. run.Log.Where(entry => entry.What is T).Select(entry => entry.At)];

    // Counts from the end of the outage, because rows that are sent to a crashed node must be sent again.
    private static int CountRows<T>(SimulationRun run)
    {
        var from = GetTimes<WorldEvent.NodeRestarted>(run).FirstOrDefault();
        return run.Log.Where(entry => entry.At >= from).Select(entry => (entry.What as WorldEvent.MessageSent)?.Message)
            .Where(message => message is T).Sum(message => BackgroundRows.CountIn(message!));
    }
}
