// Tests the trade-off and the fairness of admission control for background work (Dynamo paper, section 6.5).
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class AdmissionControlTests
{
    private static readonly Instant RestartTime = AtMs(15_000);

    private static readonly AdmissionOptions SampleAdmissionOptions = new()
    {
        P99Threshold = Ms(60),
        Window = TimeSpan.FromSeconds(5),
        AdjustEvery = Ms(500),
        MaxSlicesPerSecond = 200,
        MinSlicesPerSecond = 2,
        Increase = 2,
    };

    [Slow]
    [Fact]
    public void Admission_control_lowers_client_p99_latency_but_slows_hinted_handoff()
    {
        var (without, with) = (RunHandoff(admission: null), RunHandoff(SampleAdmissionOptions));

        GoldenFile.AssertMatches("admission-of-background-work",
        [
            $"-- A node was down for 15 seconds, and its peers store {without.Hints} hints for it. "
            + "Each commit takes 5 ms and includes at most two inputs.",
            $"without admission control: client p99 latency in the first five seconds is {FormatMilliseconds(without.P99)}; "
            + $"the last hint is delivered {FormatSeconds(without.Duration)} after the node restarts",
            $"with admission control:    client p99 latency in the first five seconds is {FormatMilliseconds(with.P99)}; "
            + $"the last hint is delivered {FormatSeconds(with.Duration)} after the node restarts",
        ]);
        Assert.True(without.Hints > 300 && without.Hints == with.Hints, $"{without.Hints} and {with.Hints} hints");
        Assert.True(with.P99 < without.P99 * 0.8, $"p99 latency: {with.P99} with admission control, {without.P99} without.");
        Assert.True(with.Duration > without.Duration, $"Handoff time: {with.Duration} with admission control, {without.Duration} without.");
        Assert.True(with.RejectedCount > 0);
    }

    [Fact]
    public void Anti_entropy_does_not_starve_a_transfer()
    {
        using var run = StartRun(CreateContendedScenario(reaping: null));
        var newcomer = new NodeId("F");
        run.PutNumberedKeys(30);
        run.Apply(new StartNodeAction(newcomer));
        run.RunFor(1_000);

        run.Apply(new JoinAction(newcomer, Tokens: 8));
        run.RunFor(15_000);

        Assert.NotEmpty(run.GetEvents<TraceEvent.ChangeCompleted>());
        Assert.NotEmpty(run.Rows(newcomer));
    }

    [Fact]
    public void Anti_entropy_does_not_starve_reaping()
    {
        using var run = StartRun(CreateContendedScenario(new() { Grace = Ms(500), Every = Ms(730), Settle = Ms(150) }));
        var via = run.GetCartReplicas()[0];
        run.PutCart(via);
        run.RunFor(100);

        var delete = new ClientRequest.Delete(run.NextOperation(via), CartKey, RequestOptions.None, null);
        run.Apply(new RequestAction(via, delete));
        run.RunFor(15_000);

        Assert.Equal(3, run.GetEvents<TraceEvent.RowRemoved>().Count(row => row.Reason == RemoveReason.Reaped));
    }

    // The rate stays at its minimum, and anti-entropy tries often enough to be first for every slice.
    private static Scenario CreateContendedScenario(ReapingOptions? reaping) => FiveNodeScenario with
    {
        Node = new NodeOptions
        {
            Admission = new AdmissionOptions { MinSlicesPerSecond = 5, MaxSlicesPerSecond = 5 },
            AntiEntropy = new AntiEntropyOptions { Every = Ms(10), Leaves = 64 },
            Gossip = new GossipOptions { Every = Ms(200), Seeds = [new NodeId("A")] },
            Transfers = new TransferOptions { BatchKeys = 1 },
            Reaping = reaping,
        },
    };

    private static HandoffResult RunHandoff(AdmissionOptions? admission)
    {
        using var run = StartRun(CreateBusyScenario(admission));
        var crashedNode = run.Ring.Members[0].Id;
        run.RunFor(100);
        run.Apply(new CrashAction(crashedNode, CrashLoss.Memory));
        run.RunUntil(RestartTime);
        var hints = run.Scenario.Members.Where(one => one.Id != crashedNode).Sum(one => run.Inspect(one.Id)!.Handoff.Count);
        run.Apply(new RestartAction(crashedNode));
        run.RunUntil(AtMs(50_000));

        Assert.All(run.Scenario.Members, one => Assert.Equal(0, run.Inspect(one.Id)!.Handoff.Count));
        var delivered = run.Log.Last(entry => entry.What is TraceEvent.HintDelivered).At;
        var refused = run.Scenario.Members.Sum(one => run.Inspect(one.Id)!.Admission?.Refused ?? 0);
        return new HandoffResult(hints, GetP99Latency(run, RestartTime, AtMs(20_000)), delivered - RestartTime, refused);
    }

    // Returns the p99 latency of the logged requests that started in the interval.
    private static TimeSpan GetP99Latency(SimulationRun run, Instant from, Instant until)
    {
        var (startTimes, latencies) = (new Dictionary<OperationId, Instant>(), new LatencyBuckets());
        foreach (var entry in run.Log.Where(entry => entry.At >= from))
        {
            if (entry.What is TraceEvent.RequestEntered entered && entry.At < until)
            {
                startTimes.Add(entered.Request.Operation, entry.At);
            }
            else if (entry.What is TraceEvent.ClientAnswered answered && startTimes.TryGetValue(answered.Response.Operation, out var since))
            {
                latencies.Add(entry.At - since);
            }
        }

        return latencies.Quantile(0.99)!.Value;
    }

    private static Scenario CreateBusyScenario(AdmissionOptions? admission) => FiveNodeScenario with
    {
        Disk = new DiskOptions { CommitLatency = Latency.Constant(Ms(5)), MaxBatch = 2 },
        Node = new NodeOptions
        {
            Handoff = new HandoffOptions { FallbackAfter = Ms(100) },
            Admission = admission,
        },
        Workload = new WorkloadOptions
        {
            Clients = 5,
            OperationsPerSecond = 100,
            Keys = [.. Enumerable.Range(0, 2000).Select(key => Key.Of($"cart:{key}"))],
            GetShare = 0.3,
            Stop = AtMs(45_000),
        },
    };

    private static string FormatMilliseconds(TimeSpan duration) => FormattableString.Invariant($"{duration.TotalMilliseconds:0} ms");

    private static string FormatSeconds(TimeSpan duration) => FormattableString.Invariant($"{duration.TotalSeconds:0.0} s");

    private sealed record HandoffResult(long Hints, TimeSpan P99, TimeSpan Duration, long RejectedCount);
}
