// Tests scenarios that run in an interactive session.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Sessions.Simulation;

public sealed class ScenarioSessionTests
{
    private static readonly ScenarioFile SmallScenario = ScenarioReader.Require("""
        dynamokv: 1
        name: small
        seed: 5
        until: 6s
        settle: 3s
        workload: { clients: 2, rate: { open: 20/s }, keys: { count: 5 } }
        faults:
          - { id: p1, at: 2s, for: 2s, partition: { groups: [[A, B], [C, D, E]] } }
        assert:
          - { id: a1, kind: no_lost_acked_writes }
          - { id: a2, kind: converged, within: 3s }
          - { id: a3, kind: siblings, max: 0, expect: fail }
          - { id: a4, kind: hints_drained, by: 8500ms }
        """);

    [Fact]
    public void Interactive_run_produces_the_same_verdicts_as_a_headless_run()
    {
        using var bench = new SessionTestHarness();
        var session = bench.Runs.Create(SmallScenario, seed: 11);
        using var hold = session.KeepAwake();

        bench.Time.Advance(TimeSpan.FromSeconds(30));

        var headless = ScenarioRunner.RunToEnd(SmallScenario, 11);
        Assert.Equal(Instant.After(TimeSpan.FromSeconds(9)), session.Current.Playback.Now);
        Assert.Contains("ended after 9 s", session.Current.Playback.StopReason, StringComparison.Ordinal);
        Assert.True(session.Current.Playback.HasReachedEnd); // The scenario ended normally, without an error.
        Assert.Equal(headless.Lines, session.LastEvent);
        Assert.Equal(headless.Verdicts.Select(verdict => verdict.ToString()), session.Verdicts.Select(verdict => verdict.ToString()));
        Assert.Equal(headless.Faults.Select(window => (window.What, window.From, window.Until, window.Line)),
            session.FaultWindows.Select(window => (window.What, window.From, window.Until, window.Line)));
        Assert.Same(SmallScenario, session.Scenario);
        Assert.Equal(11UL, session.Seed);
    }

    [Fact]
    public void Only_interim_verdicts_are_available_before_the_run_ends()
    {
        using var bench = new SessionTestHarness();
        var session = bench.Runs.Create(SmallScenario, seed: null);
        using var hold = session.KeepAwake();
        bench.Time.Advance(TimeSpan.FromSeconds(3));

        Assert.Empty(session.Verdicts);
        var soFar = session.CheckAssertions();

        Assert.Equal(4, soFar.Length);
        Assert.Equal(VerdictOutcome.Unknown, soFar[1].Outcome); // The partition is still active.
        Assert.Equal(VerdictOutcome.Unknown, soFar[3].Outcome); // The assertion's deadline has not passed yet.
        Assert.Equal(soFar, session.CheckAssertions());
        Assert.Equal(5UL, session.Seed);
    }

    [Fact]
    public async Task Canceling_verdict_evaluation_does_not_affect_the_next_caller()
    {
        using var bench = new SessionTestHarness();
        var session = bench.Runs.Create(SmallScenario, seed: null);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => session.CheckAssertionsAsync(progress: null, new CancellationToken(canceled: true)));
        Assert.Equal(4, (await session.CheckAssertionsAsync(progress: null, TestContext.Current.CancellationToken)).Length);
    }

    [Fact]
    public void Single_stepped_run_produces_the_same_verdicts_as_a_headless_run()
    {
        using var bench = new SessionTestHarness();
        var session = bench.Runs.Create(SmallScenario, seed: 11);

        while (session.Current.Playback.StopReason is null)
        {
            session.Controls!.StepForward();
        }

        Assert.Equal(ScenarioRunner.RunToEnd(SmallScenario, 11).Verdicts.Select(verdict => verdict.ToString()), session.Verdicts.Select(verdict => verdict.ToString()));
    }

    [Fact]
    public void Fault_windows_include_both_scheduled_and_manual_faults()
    {
        using var bench = new SessionTestHarness();
        var session = bench.Runs.Create(SmallScenario, seed: null);
        using var hold = session.KeepAwake();
        bench.Time.Advance(TimeSpan.FromSeconds(2.5));

        session.Controls!.Apply(new CrashAction(new NodeId("E"), CrashLoss.Memory));

        var windows = session.FaultWindows;
        Assert.Equal(2, windows.Length);
        Assert.Matches("^p1: .*partition between A, B and C, D, E", windows[0].What);
        Assert.Equal((Instant.After(TimeSpan.FromSeconds(2)), true), (windows[0].From, windows[0].IsOpen));
        Assert.Equal("E is down", windows[1].What);
        Assert.Equal(session.ReadLog(windows[1].Line, 1)[0].At, windows[1].From);
    }

    [Fact]
    public void Forked_scenario_has_its_own_verdicts_and_fault_windows()
    {
        using var bench = new SessionTestHarness();
        var session = bench.Runs.Create(SmallScenario, seed: 11);
        using var hold = session.KeepAwake();
        bench.Time.Advance(TimeSpan.FromSeconds(30));

        var fork = session.Controls!.Fork(session.EventAt(Instant.After(TimeSpan.FromSeconds(3))));
        fork.Controls!.Apply(new HealAction("p1"));
        using var forkHold = fork.KeepAwake();
        bench.Time.Advance(TimeSpan.FromSeconds(30));

        Assert.Equal(4, fork.Verdicts.Length);
        Assert.True(fork.FaultWindows[0].Until < session.FaultWindows[0].Until);
        Assert.Equal("small", fork.Title);
    }

    [Fact]
    [Limit("DynamoKv:Simulation:MaxNodes")]
    public void Rejects_a_scenario_that_exceeds_the_node_limit()
    {
        using var bench = new SessionTestHarness(new SimulationOptions { MaxNodes = 4 });

        var refused = Assert.Throws<RunLimitException>(() => bench.Runs.Create(SmallScenario, seed: null));

        Assert.Contains("5 nodes", refused.Message, StringComparison.Ordinal);
        Assert.Single(bench.Runs.All);
    }
}
