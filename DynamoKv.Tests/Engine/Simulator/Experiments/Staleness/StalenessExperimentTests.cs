// Compares staleness measured on simulated nodes with the WARS model.
using DynamoKv.Engine.Experiments.Staleness;
using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Tests.Experiments.Staleness;

public sealed class StalenessExperimentTests
{
    private static readonly ImmutableArray<double> ReadDelaysMs = [0, 0.2, 0.5, 1, 2];

    [Slow]
    [Theory]
    [InlineData(1, 1)]
    [InlineData(1, 2)]
    [InlineData(2, 1)]
    [InlineData(2, 2)]
    [InlineData(3, 1)]
    [InlineData(1, 3)]
    public void Measured_freshness_and_latency_match_the_WARS_model(int r, int w)
    {
        var measured = Measure(r, w, 4000, seed: 7);
        var model = WarsModel.Simulate(LatencySet.LinkedInSsd, 3, r, w, 400_000, new DeterministicRandom(1));

        Assert.Equal(0, measured.Unanswered);
        for (var point = 0; point < ReadDelaysMs.Length; point++)
        {
            AssertNear(model.FreshAfter(ReadDelaysMs[point]).Share, measured.Fresh[point], $"fresh after {ReadDelaysMs[point]} ms");
        }

        foreach (var share in new[] { 0.5, 0.9, 0.99 })
        {
            AssertNear(share, new Sample(measured.Writes.AsSpan()).AtMost(model.Writes.Quantile(share)), $"writes, {share:P0}");
            AssertNear(share, new Sample(measured.Reads.AsSpan()[..4000]).AtMost(model.Reads.Quantile(share)), $"reads, {share:P0}");
        }
    }

    [Slow]
    [Theory]
    [InlineData("LNKD-DISK", 10, 20)]
    [InlineData("YMMR", 50, 400)]
    public void Measurements_match_the_WARS_model_when_each_message_type_has_its_own_latency(string name, double soon, double late)
    {
        var set = LatencySet.Published.Single(one => one.Name == name);
        var plan = CreatePlan(1, 1, 4000, seed: 9);
        var measured = StalenessExperiment.Measure(
            plan with
            {
                Scenario = plan.Scenario with { Network = new NetworkOptions { Legs = set.ToLegs() } },
                ReadAfter = [TimeSpan.Zero, TimeSpan.FromMilliseconds(soon), TimeSpan.FromMilliseconds(late)],
            },
            new MemoryStoreFactory(), TestContext.Current.CancellationToken);
        var model = WarsModel.Simulate(set, 3, 1, 1, 400_000, new DeterministicRandom(1));

        AssertNear(model.FreshAfter(0).Share, measured.Fresh[0], "fresh at once");
        AssertNear(model.FreshAfter(soon).Share, measured.Fresh[1], $"fresh after {soon} ms");
        AssertNear(model.FreshAfter(late).Share, measured.Fresh[2], $"fresh after {late} ms");
        foreach (var share in new[] { 0.5, 0.9, 0.99 })
        {
            AssertNear(share, new Sample(measured.Writes.AsSpan()).AtMost(model.Writes.Quantile(share)), $"writes, {share:P0}");
        }
    }

    [Fact]
    public void Same_seed_produces_the_same_measurements()
    {
        var (one, other, another) = (Measure(1, 1, 200, seed: 3), Measure(1, 1, 200, seed: 3), Measure(1, 1, 200, seed: 4));

        Assert.Equal(one.Writes, other.Writes);
        Assert.Equal(one.Fresh, other.Fresh);
        Assert.NotEqual(one.Writes, another.Writes);
    }

    [Fact]
    public void Merging_results_combines_their_trials()
    {
        var (one, other) = (Measure(1, 1, 50, seed: 1), Measure(1, 1, 70, seed: 2));
        var sum = one + other;

        Assert.Equal((120, 600), (sum.Writes.Length, sum.Reads.Length));
        Assert.All(sum.Fresh, fresh => Assert.Equal(120, fresh.Trials));
        Assert.Throws<ArgumentException>(() => one + (other with { Fresh = [] }));
    }

    [Fact]
    public void Counts_requests_that_get_no_response()
    {
        var plan = CreatePlan(1, 1, 20, seed: 1);
        var lossy = plan with { Scenario = plan.Scenario with { Network = plan.Scenario.Network with { Loss = 1 } } };
        var result = StalenessExperiment.Measure(lossy, new MemoryStoreFactory(), TestContext.Current.CancellationToken);

        Assert.Equal((0, 20), (result.Writes.Length, result.Unanswered));
        Assert.True(double.IsNaN(result.Fresh[0].Share));
    }

    [Fact]
    public void Rejects_a_plan_with_no_reads_or_a_negative_read_delay() =>
        Assert.All(new ImmutableArray<TimeSpan>[] { [], [TimeSpan.FromMilliseconds(-1)] }, times =>
            Assert.Throws<ArgumentException>(
                () =>
                    StalenessExperiment.Measure(
                        CreatePlan(1, 1, 1, 1) with { ReadAfter = times }, new MemoryStoreFactory(),
                        TestContext.Current.CancellationToken)));

    // The seeds are fixed, so this statistical assertion is not flaky.
    private static void AssertNear(double expected, Proportion measured, string description) =>
        Assert.True(measured.StandardErrorsFrom(expected) < 3.5, $"{description}: {expected:0.0000} by the model, {measured.Share:0.0000} measured");

    private static StalenessResult Measure(int r, int w, int trials, ulong seed) =>
        StalenessExperiment.Measure(CreatePlan(r, w, trials, seed), new MemoryStoreFactory(), TestContext.Current.CancellationToken);

    private static StalenessPlan CreatePlan(int r, int w, int trials, ulong seed) => new()
    {
        Scenario = StalenessPlan.ModelCluster(
            new Quorum(3, r, w), new NetworkOptions { Latency = LatencySet.LinkedInSsd.Write.ToLatency() }, seed),
        Trials = trials,
        ReadAfter = [.. ReadDelaysMs.Select(TimeSpan.FromMilliseconds)],
    };
}
