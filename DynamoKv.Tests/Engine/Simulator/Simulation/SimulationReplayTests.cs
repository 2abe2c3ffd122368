// Tests replaying, copying and forking simulation runs.
using DynamoKv.Engine.Simulation.Logging;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class SimulationReplayTests
{
    [Fact]
    public void Replay_with_manual_actions_produces_the_same_log()
    {
        using var run = CreateRunWithManualActions();
        using var replay = SimulationRun.Replay(run.Scenario, run.Interventions, run.Steps, new MemoryStoreFactory());

        Assert.Equal(run.LogHash(), replay.LogHash());
        Assert.Equal(run.Interventions, replay.Interventions);
    }

    [Fact]
    public void Partial_replay_produces_a_prefix_of_the_log()
    {
        using var run = CreateRunWithManualActions();
        for (var step = 0L; step <= run.Steps; step += 7)
        {
            using var part = SimulationRun.Replay(run.Scenario, run.Interventions, step, new MemoryStoreFactory());
            Assert.Equal(FormatLogLines(run, part.Log.Count), FormatLogLines(part, part.Log.Count));
        }
    }

    [Fact]
    public void Fork_at_any_event_contains_the_log_up_to_that_event()
    {
        using var run = CreateRunWithManualActions();
        for (var number = 0; number <= run.Log.Count; number += 5)
        {
            using var fork = run.ForkAt(number, new MemoryStoreFactory());
            Assert.InRange(fork.Log.Count, number, run.Log.Count);
            Assert.Equal(FormatLogLines(run, fork.Log.Count), FormatLogLines(fork, fork.Log.Count));
        }
    }

    [Fact]
    public void Copy_of_a_run_has_the_same_log_hash_as_a_fork()
    {
        using var run = CreateRunWithManualActions();
        for (var number = 0; number <= run.Log.Count; number += 25)
        {
            using var fork = run.ForkAt(number, new MemoryStoreFactory());
            using var copy = ReplayCopy(run.CopyAt(number));
            Assert.Equal(fork.LogHash(), copy.LogHash());
            fork.RunFor(500);
            copy.RunFor(500);
            Assert.Equal(fork.LogHash(), copy.LogHash());
        }
    }

    [Fact]
    public void Copy_of_a_long_run_has_the_correct_log_hash()
    {
        using var run = new SimulationRun(DemoScenario.Create(), new MemoryStoreFactory());
        while (run.Log.Count < 40_000)
        {
            run.RunFor(10_000);
        }

        run.LogHash();

        using var copy = ReplayCopy(run.CopyAt(35_000));
        using var fork = run.ForkAt(35_000, new MemoryStoreFactory());

        Assert.Equal(fork.LogHash(), copy.LogHash());
        copy.RunUntil(run.Now);
        Assert.Equal(run.LogHash(), copy.LogHash());
    }

    [Fact]
    public void Fork_without_new_actions_matches_its_parent()
    {
        using var run = CreateRunWithManualActions();
        using var fork = run.ForkAt(run.Log.Count, new MemoryStoreFactory());
        run.RunFor(1000);
        fork.RunUntil(run.Now);

        Assert.Equal(run.LogHash(), fork.LogHash());
    }

    [Fact]
    public void Fork_diverges_from_its_parent_after_a_new_action()
    {
        using var run = CreateRunWithManualActions();
        using var fork = run.ForkAt(40, new MemoryStoreFactory());
        var shared = fork.Log.Count;
        fork.PutCart(run.GetCartReplicas()[0], "bread");
        fork.RunUntil(run.Now);

        Assert.Equal(FormatLogLines(run, shared), FormatLogLines(fork, shared));
        Assert.NotEqual(run.LogHash(), fork.LogHash());
    }

    [Fact]
    public void ForkAt_rejects_an_event_number_past_the_end_of_the_log()
    {
        using var run = CreateRunWithManualActions();

        Assert.Throws<ArgumentOutOfRangeException>(() => run.ForkAt(run.Log.Count + 1, new MemoryStoreFactory()));
    }

    [Fact]
    public void Peeking_at_the_next_operation_id_does_not_affect_replay()
    {
        using var run = StartRun(DemoScenario.Create());
        run.NextOperation(run.GetCartReplicas()[0]);
        run.RunFor(5000);
        using var replay = SimulationRun.Replay(run.Scenario, run.Interventions, run.Steps, new MemoryStoreFactory());

        Assert.Equal(run.LogHash(), replay.LogHash());
    }

    private static SimulationRun ReplayCopy(RunCopy copy)
    {
        var run = copy.Begin(new MemoryStoreFactory());
        Assert.Equal(copy.Steps, copy.DoAgain(run).LastOrDefault());
        return run;
    }

    private static SimulationRun CreateRunWithManualActions()
    {
        var run = StartRun(DemoScenario.Create());
        run.RunFor(500);
        var first = run.GetCartReplicas()[0];
        run.PutCart(first);
        run.Apply(new CrashAction(run.GetCartReplicas()[1], CrashLoss.Memory));
        run.RunFor(700.5);
        run.GetCart(first);
        run.Apply(new RestartAction(run.GetCartReplicas()[1]));
        run.RunFor(300);
        return run;
    }

    private static string[] FormatLogLines(SimulationRun run, int count) => [.. run.Log.Take(count).Select(LogLine.Format)];
}
