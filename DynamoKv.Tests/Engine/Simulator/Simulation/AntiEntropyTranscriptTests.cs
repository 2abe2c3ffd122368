// Golden-file tests with readable transcripts of anti-entropy (Dynamo paper, section 4.7).
using DynamoKv.Engine.Simulation.Logging;
using static DynamoKv.Tests.Simulation.AntiEntropyTestCluster;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class AntiEntropyTranscriptTests
{
    [Fact]
    public void Anti_entropy_repairs_a_missed_write_without_any_read()
    {
        using var run = StartRun(PeriodicExchangeScenario);
        run.RunFor(10);
        run.PutWhileNodeIsDown(C, A, "cart:alice");
        run.RunFor(3000);

        Assert.Equal(["milk"], run.GetCartValues(C));
        run.AssertReplicasEqual();
        GoldenFile.AssertMatches("anti-entropy-missed-write", run.GetCaptions());
    }

    [Fact]
    public void Identical_replicas_compare_only_one_hash()
    {
        using var run = StartRun(ManualExchangeScenario);
        run.RunFor(10);
        foreach (var number in Enumerable.Range(1, 5))
        {
            run.PutKey(A, $"key-{number}");
            run.RunFor(20);
        }

        var comparison = run.RunExchange(A, B);

        Assert.Equal((1, 0), (comparison.Counts.Hashes, comparison.Counts.Differing));
        GoldenFile.AssertMatches("anti-entropy-equal-replicas", run.Log.Where(entry => entry.Number > GetLastEventBeforeExchange(run)).Select(LogLine.Format));
    }

    [Fact]
    public void Dry_run_comparison_reports_differences_without_changing_data()
    {
        using var run = StartRun(ManualExchangeScenario);
        run.RunFor(10);
        run.PutWhileNodeIsDown(C, A, "cart:alice", "cart:bob");
        var before = run.Rows(C);

        var comparison = Assert.IsType<CommandAnswer.Compared>(run.ExecuteCommand(C, new NodeCommand.Compare(default, A))).Comparison;

        Assert.True(comparison.IsDryRun);
        Assert.Equal(["cart:alice", "cart:bob"], comparison.KeysThatAre(KeyDifference.Missing).Select(key => key.Text).Order());
        Assert.Equal(before, run.Rows(C));
        Assert.DoesNotContain(run.GetEvents<TraceEvent.VersionsStored>(), stored => stored.Reason == StoreReason.Exchanged);
        GoldenFile.AssertMatches("anti-entropy-preview", run.GetCaptions());
    }

    [Fact]
    public void Corrupted_row_is_detected_and_repaired_from_other_replicas()
    {
        using var run = StartRun(PeriodicExchangeScenario);
        run.RunFor(10);
        run.PutKey(A, "cart:alice");
        run.RunFor(990);
        run.Apply(new BitFlipAction(B, CartKey));
        Assert.Empty(run.GetCartValues(B));
        run.RunFor(3000);

        Assert.Equal(["milk"], run.GetCartValues(B));
        Assert.Single(run.GetEvents<TraceEvent.RowDamaged>());
        run.AssertReplicasEqual();
        GoldenFile.AssertMatches("anti-entropy-damaged-row", run.GetCaptions());
    }

    [Fact]
    public void Paused_anti_entropy_repairs_nothing_until_it_is_resumed()
    {
        using var run = StartRun(PeriodicExchangeScenario);
        run.RunFor(10);
        run.Apply(new CrashAction(C, CrashLoss.Memory));
        run.PutKey(A, "cart:alice");
        run.RunFor(20);
        run.Apply(new RestartAction(C));
        run.Apply(new CommandAction(C, new NodeCommand.PauseAntiEntropy(run.NextCommand)));
        run.RunFor(6000);
        Assert.Empty(run.GetCartValues(C));
        Assert.True(run.GetAntiEntropyState(C).IsPaused);

        run.Apply(new CommandAction(C, new NodeCommand.ResumeAntiEntropy(run.NextCommand)));
        run.RunFor(3000);

        Assert.Equal(["milk"], run.GetCartValues(C));
        GoldenFile.AssertMatches("anti-entropy-paused", run.GetCaptions());
    }

    private static long GetLastEventBeforeExchange(SimulationRun run) =>
        run.Log.First(entry => entry.What is TraceEvent.ExchangeStarted).Number - 1;
}
