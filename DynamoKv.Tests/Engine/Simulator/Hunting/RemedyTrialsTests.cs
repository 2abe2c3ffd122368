using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Hunting.Remedies;
using DynamoKv.Engine.Hunting.Search;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Hunting;

/// <summary>Tests the budget and the outcomes of remedy trials.</summary>
public sealed class RemedyTrialsTests
{
    // Last-write-wins discards one of two concurrent writes, whatever the quorum is.
    private static readonly ScenarioFile LosesWrite = ScenarioReader.Require("""
        dynamokv: 1
        name: loses-a-write
        until: 1s
        settle: 1s
        cluster: { nodes: { count: 3 }, versions: { mode: last_write_wins }, anti_entropy: { every: 1s } }
        workload:
          script:
            - { at: 100ms, id: w1, client: ann, put: { key: cart, value: milk } }
            - { at: 100ms, id: w2, client: bob, put: { key: cart, value: eggs } }
        assert: [ { id: kept, kind: no_lost_acked_writes } ]
        """);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Only_remedies_that_prevent_the_known_failure_are_searched()
    {
        var results = await RunAsync(new HuntOptions { Runs = 8 }, null, Cancellation);

        Assert.Equal(
            [
                ("Dotted version vectors", true, false, 8L), ("Strict quorum", false, true, 1),
                ("Dotted version vectors and strict quorum", true, false, 8), ("W = N", false, true, 1),
            ],
            results.Select(result => (result.Name, result.Survived, result.FailsKnownCase, result.Runs)));
    }

    [Fact]
    public async Task Cancellation_returns_only_the_completed_trials()
    {
        using var stop = new CancellationTokenSource();

        var results = await RunAsync(new HuntOptions(), CancelDuringFirstSearch, stop.Token);

        Assert.Equal(["Strict quorum", "W = N"], results.Select(result => result.Name));

        void CancelDuringFirstSearch(HuntProgress progress)
        {
            if (progress.Runs == 2)
            {
                stop.Cancel();
            }
        }
    }

    [Fact]
    public async Task The_trials_share_the_duration_of_the_hunt()
    {
        var time = new ManualTimeProvider();
        var started = time.GetTimestamp();
        var options = new HuntOptions { Duration = TimeSpan.FromSeconds(20), Time = time };

        var results = await RunAsync(options, _ => time.Advance(TimeSpan.FromSeconds(1)), Cancellation);

        Assert.Equal(options.Duration, time.GetElapsedTime(started));
        Assert.Equal([7L, 7], results.Where(result => result.Survived).Select(result => result.Runs));
    }

    [Theory]
    [InlineData(3, 200, false, 200)]
    [InlineData(3, 50_000, false, 1_000)]
    [InlineData(400, 50_000, false, 4_000)]
    [InlineData(4_000, 1_000, true, 40_000)]
    public void The_budget_grows_with_the_rarity_of_the_failure(long failingRun, long runs, bool isTimed, long budget)
    {
        var options = new HuntOptions { Runs = runs, Duration = isTimed ? TimeSpan.FromMinutes(1) : null };

        Assert.Equal(budget, RemedyTrials.GetRunBudget(failingRun, options));
    }

    [Theory]
    [InlineData(100, 0, true, "survived 100 runs.")]
    [InlineData(100, 50, true, "survived 100 runs, but the verdict was unknown in 50 of them.")]
    [InlineData(100, 51, false, "inconclusive, because the verdict was unknown in 51 of 100 runs.")]
    [InlineData(9, 0, false, "inconclusive, because time ran out after 9 runs.")]
    public void A_remedy_survives_only_with_enough_verdicts(long runs, long unknownRuns, bool survives, string text)
    {
        var trial = new SearchResult(CreateCoverage(runs, unknownRuns), null, WasCanceled: false);

        var result = RemedyTrials.Evaluate(RemedyChanges.StrictQuorum, trial, runsToFailure: 10);

        Assert.Equal((survives, !survives), (result.Survived, result.IsInconclusive));
        Assert.EndsWith($"): {text}", HuntSummary.DescribeRemedy(result), StringComparison.Ordinal);
    }

    private static Task<ImmutableArray<RemedyResult>> RunAsync(
        HuntOptions options, Action<HuntProgress>? progress, CancellationToken cancellationToken)
    {
        var failure = new HuntFailure(LosesWrite, ScenarioRunner.RunToEnd(LosesWrite, LosesWrite.Seed).Verdicts[0]);
        return RemedyTrials.RunAsync(
            LosesWrite, failure, failure, CreateCoverage(1, 0), options, progress, cancellationToken);
    }

    private static HuntCoverage CreateCoverage(long runs, long unknownRuns) => new(
        LosesWrite.Seed, runs, 0, TimeSpan.Zero, ImmutableSortedDictionary<HuntFaultKind, long>.Empty,
        [("kept", "no_lost_acked_writes", unknownRuns)]);
}
