using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

/// <summary>
/// Compares simulated availability with the binomial model. Each of the 1,500 trials has its own seed, crashes each
/// node with probability 0.3, and then issues one put and one get.
/// </summary>
public sealed class AvailabilityOracleTests
{
    private const int TrialCount = 1500;
    private const double OutageProbability = 0.3;

    [Slow]
    [Theory]
    [InlineData(3, 2, 2)]
    [InlineData(3, 1, 3)]
    [InlineData(3, 3, 1)]
    [InlineData(5, 3, 3)]
    public void Strict_quorum_success_rate_matches_the_binomial_tail(int n, int r, int w)
    {
        var trials = RunTrials(new NodeOptions { Quorum = new Quorum(n, r, w), RequestTimeout = Ms(100) });

        AssertNear(BinomialTail(n, w), trials.Count(one => one.IsPutDone), $"puts, W={w}");
        AssertNear(BinomialTail(n, r), trials.Count(one => one.IsGetDone), $"gets, R={r}");
    }

    [Fact]
    public void Sloppy_quorum_accepts_more_writes_than_a_strict_quorum()
    {
        var strict = new NodeOptions { RequestTimeout = Ms(200) };
        var sloppy = strict with { Handoff = new HandoffOptions { FallbackAfter = Ms(50) } };
        var (before, after) = (RunTrials(strict), RunTrials(sloppy));

        Assert.All(before.Zip(after), pair => Assert.True(!pair.First.IsPutDone || pair.Second.IsPutDone));
        var (strictSuccesses, sloppySuccesses) = (before.Count(one => one.IsPutDone), after.Count(one => one.IsPutDone));
        Assert.True(
            sloppySuccesses > strictSuccesses + (3 * StandardError(strictSuccesses / (double)TrialCount) * TrialCount),
            $"{sloppySuccesses} of {TrialCount} puts against {strictSuccesses}");
    }

    private static ImmutableArray<(bool IsPutDone, bool IsGetDone)> RunTrials(NodeOptions node) =>
        [.. Enumerable.Range(1, TrialCount).Select(seed => RunTrial(FiveNodeScenario with { Seed = (ulong)seed, Node = node }))];

    // The client contacts a live replica directly, so that forwarding does not distort the result. If all replicas are
    // down, the client contacts any live node.
    private static (bool IsPutDone, bool IsGetDone) RunTrial(Scenario scenario)
    {
        using var run = StartRun(scenario, new RunOptions { IsTracing = false });
        var outages = new DeterministicRandom(scenario.Seed).Stream("outages");
        foreach (var member in scenario.Members)
        {
            if (outages.NextBool(OutageProbability))
            {
                run.Apply(new CrashAction(member.Id, CrashLoss.Memory));
            }
        }

        NodeId[] order = [.. run.Ring.PreferenceListOf(CartKey, scenario.Members.Length)];
        if (!order.Any(run.IsUp))
        {
            return default;
        }

        var via = order.First(run.IsUp);
        run.PutCart(via);
        run.RunFor(600);
        var putSucceeded = run.TakeResponses().Single() is ClientResponse.Written;
        run.GetCart(via);
        run.RunFor(600);
        return (putSucceeded, run.TakeResponses().Single() is ClientResponse.Read);
    }

    private static void AssertNear(double expected, int succeeded, string label)
    {
        var share = succeeded / (double)TrialCount;
        Assert.True(
            Math.Abs(share - expected) <= 3 * StandardError(expected),
            $"{label}: {share:0.000} of {TrialCount} trials, {expected:0.000} expected, standard error {StandardError(expected):0.0000}");
    }

    private static double StandardError(double share) => Math.Sqrt(share * (1 - share) / TrialCount);

    // Returns the probability that at least the required number of nodes are up.
    private static double BinomialTail(int n, int needed) => Enumerable.Range(needed, n - needed + 1)
        .Sum(up => BinomialCoefficient(n, up) * Math.Pow(1 - OutageProbability, up) * Math.Pow(OutageProbability, n - up));

    private static double BinomialCoefficient(int n, int k) => Enumerable.Range(1, k).Aggregate(1.0, (product, i) => product * (n - k + i) / i);
}
