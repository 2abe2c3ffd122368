// Tests the side-by-side comparison of two runs.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Scenarios.Reports;

public sealed class RunComparisonTests
{
    private static readonly ScenarioFile SmallScenario = SampleScenarios.Parse("""
        dynamokv: 1
        name: small
        until: 4s
        settle: 2s
        workload: { clients: 2, rate: { open: 20/s }, keys: { count: 5 } }
        assert:
          - { id: a1, kind: availability, min: 100% }
        """);

    [Fact]
    public void Runs_diverge_at_the_first_differing_event()
    {
        var manualCrash = new ManualAction(Instant.After(TimeSpan.FromSeconds(2)), null, new CrashAction(new NodeId("A"), CrashLoss.Memory));
        var (left, right) = (RunScenario(SmallScenario, 5), RunScenario(SmallScenario with { ManualActions = [manualCrash] }, 5));

        var compared = RunComparison.Of(left, right);

        Assert.IsType<WorldEvent.NodeCrashed>(compared.Right!.What);
        Assert.Equal(compared.PartAt, compared.Right.Number);
        Assert.Equal(compared.PartAt - 1, compared.SharedEvents);
        Assert.True(compared.Left!.At >= Instant.After(TimeSpan.FromSeconds(2)));
        Assert.Equal(left.Figures!.Done, compared.Figures.Single(metric => metric.Name == "done").Left);
        Assert.Equal(right.Figures!.Done - (double)left.Figures.Done, compared.Figures.Single(metric => metric.Name == "done").Difference);
        Assert.Equal("a1", Assert.Single(compared.Verdicts).Id);
    }

    [Fact]
    public void Identical_runs_do_not_diverge()
    {
        var compared = RunComparison.Of(RunScenario(SmallScenario, 5), RunScenario(SmallScenario, 5));

        Assert.Null(compared.PartAt);
        Assert.True(compared.SharedEvents > 100);
        Assert.All(compared.Figures, metric => Assert.Equal(metric.Left, metric.Right));
        Assert.False(compared.Verdicts.Single().Differs);
    }

    [Fact]
    public void Run_that_is_a_prefix_of_another_does_not_diverge_from_it()
    {
        var whole = RunScenario(SmallScenario, 5);

        var compared = RunComparison.Of(whole with { Log = [.. whole.Log.Take(50)] }, whole);

        Assert.Equal((null, 50L, false), (compared.PartAt, compared.SharedEvents, compared.IsCut));
        Assert.Null(compared.Left);
        Assert.Equal(51, compared.Right!.Number);
    }

    [Fact]
    [Limit("Events compared between two runs")]
    public void Comparison_is_truncated_at_the_event_limit()
    {
        var (one, other) = (RunScenario(SmallScenario, 5), RunScenario(SmallScenario, 6));
        var divergesAt = RunComparison.Of(one, other).PartAt!.Value;

        Assert.True(RunComparison.Of(one, other, (int)divergesAt - 1) is { PartAt: null, IsCut: true, Left: null } cut && cut.SharedEvents == divergesAt - 1);
        Assert.True(RunComparison.Of(one, other, (int)divergesAt) is { IsCut: false } whole && whole.PartAt == divergesAt);
    }

    [Fact]
    public void Runs_with_different_seeds_diverge()
    {
        var compared = RunComparison.Of(RunScenario(SmallScenario, 5), RunScenario(SmallScenario, 6) with { Figures = null, Verdicts = [] });

        Assert.NotNull(compared.PartAt);
        Assert.All(compared.Figures, metric => Assert.Null(metric.Difference));
        Assert.Null(compared.Verdicts.Single().Right);
    }

    private static ComparedRun RunScenario(ScenarioFile file, ulong seed)
    {
        using var runner = new ScenarioRunner(file, seed, new MemoryStoreFactory());
        runner.Advance(runner.End.SinceStart);
        var outcome = runner.Evaluate();
        return new ComparedRun([.. runner.Run.Log], RunMetrics.Of(outcome.History), outcome.Verdicts);
    }
}
