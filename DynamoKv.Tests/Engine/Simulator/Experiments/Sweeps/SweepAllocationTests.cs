using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Experiments.Sweeps;

/// <summary>Measures the memory that a sweep allocates, which varies much less than its CPU time.</summary>
public sealed class SweepAllocationTests(ITestOutputHelper output)
{
    private const string Crash = """
        dynamokv: 1
        name: crash
        until: 30s
        settle: 30s
        cluster: { profile: production, nodes: 5, quorum: { n: 3, r: 1, w: 2, sloppy: false } }
        network: { latency: { dist: exponential, mean: 5ms } }
        workload: { clients: auto, rate: { open: 200/s }, keys: { count: 20, placement: per_seed } }
        faults: [ { id: crash, at: 10s, for: 10s, crash: { node: C } } ]
        """;

    [Fact, Slow]
    public void A_measured_run_stays_within_its_budget_per_request()
    {
        var file = ScenarioReader.Require(Crash);
        var requests = 0;

        var bytes = MeasureSecondCall(() =>
        {
            using var runner = ScenarioRunner.CreateMeasured(file, seed: 1);
            requests = SweepCellRunner.Run(runner, null, TestContext.Current.CancellationToken).Figures.Attempts;
        });

        output.WriteLine($"{bytes / requests} bytes per request, for {requests} requests");
        Assert.InRange(bytes / requests, 1, 6_500);
    }

    // The first call also initializes static fields.
    private static long MeasureSecondCall(Action work)
    {
        work();
        var before = GC.GetAllocatedBytesForCurrentThread();
        work();
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }
}
