// Tests that a run saved as a scenario file replays identically.
using System.Reflection;
using CsCheck;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Logging;

namespace DynamoKv.Tests.Scenarios;

public sealed class SavedScenarioTests
{
    private static readonly ScenarioFile SmallScenario = SampleScenarios.Parse("""
        dynamokv: 1
        name: small
        until: 30s
        cluster: { gossip: { every: 500ms }, anti_entropy: { every: 1s } }
        network: { latency: { dist: exponential, mean: 4ms }, loss: 1% }
        workload: { clients: 2, rate: { open: 40/s }, keys: { count: 4 } }
        faults:
          - { id: p1, at: 1s, for: 1s, partition: { shape: halves } }
          - { id: n1, every: { dist: exponential, mean: 1s }, between: [0s, 5s], for: 300ms, pause: { node: "random(1)" } }
        """);

    [Slow]
    [Fact]
    public void Saved_run_with_manual_actions_replays_with_the_same_log_hash() =>
        Gen.ULong.ForAll(
            seed =>
            {
                using var run = new SimulationRun(SmallScenario.ToScenario(seed), new MemoryStoreFactory());
                RandomManualActions.ApplyTo(run, seed, attempts: 25);

                var text = ScenarioWriter.Write(SavedScenario.Of(SmallScenario, run));
                var saved = SampleScenarios.Parse(text);
                using var replay = new SimulationRun(saved.ToScenario(), new MemoryStoreFactory());
                replay.RunTo(run.Steps, run.Now);

                Assert.Equal(run.LogHash(), replay.LogHash());
                Assert.Equal(run.Interventions.Select(done => done.ToHand().ToScenarioLine()), replay.Interventions.Select(done => done.ToHand().ToScenarioLine()));
                Assert.Equal(text, ScenarioWriter.Write(saved));
            },
            iter: 15);

    [Fact]
    public void Headless_run_of_a_saved_scenario_reproduces_the_original_events()
    {
        using var run = new SimulationRun(SmallScenario.ToScenario(8), new MemoryStoreFactory());
        RandomManualActions.ApplyTo(run, 8, attempts: 30);

        var saved = SampleScenarios.Parse(ScenarioWriter.Write(SavedScenario.Of(SmallScenario, run)));
        using var runner = new ScenarioRunner(saved, saved.Seed, new MemoryStoreFactory());
        runner.Advance(runner.End.SinceStart);

        Assert.True(runner.Run.Log.Count >= run.Log.Count);
        Assert.Equal(run.Log.Select(LogLine.Format), runner.Run.Log.Take(run.Log.Count).Select(LogLine.Format));
        Assert.True(runner.End - run.Now <= TimeSpan.FromMilliseconds(1));
    }

    [Fact]
    public void Run_saved_before_its_workload_starts_produces_a_valid_file()
    {
        var file = SampleScenarios.Parse("""
            dynamokv: 1
            name: early
            until: 10s
            workload: { clients: 1, start: 5s }
            assert:
              - { id: a3, kind: converged }
            """);
        using var run = new SimulationRun(file.ToScenario(), new MemoryStoreFactory());
        run.RunUntil(Instant.After(TimeSpan.FromSeconds(1)));

        var saved = SampleScenarios.Parse(ScenarioWriter.Write(SavedScenario.Of(file, run)));

        Assert.Single(saved.Assertions);
        Assert.Equal((TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(10)), (saved.Workload!.Start, saved.Workload.Stop));
    }

    [Slow]
    [Fact]
    public void Every_library_scenario_can_be_saved_mid_run()
    {
        foreach (var path in Directory.EnumerateFiles(Repository.GetPath("scenarios"), "*.yaml"))
        {
            var file = SampleScenarios.Parse(File.ReadAllText(path));
            using var run = new SimulationRun(file.ToScenario(), new MemoryStoreFactory());
            foreach (var at in new[] { 1, 300, 1000, 2500 })
            {
                run.RunUntil(Instant.After(TimeSpan.FromMilliseconds(at)));

                Assert.Equal(file.Name, SampleScenarios.Parse(ScenarioWriter.Write(SavedScenario.Of(file, run))).Name);
            }
        }
    }

    [Fact]
    public void Saved_scenario_omits_faults_that_have_not_started()
    {
        var file = SampleScenarios.Parse("""
            dynamokv: 1
            name: early
            until: 30s
            faults:
              - { id: roll, at: 1s, for: 1s, in_turn: 1s, crash: { node: all } }
              - { id: late, at: 9s, for: 1s, crash: { node: B } }
              - { id: later, at: 9s, join: { node: F } }
            assert:
              - { id: a1, kind: recovered, after: late }
              - { id: a2, kind: nobody_suspects, node: F }
              - { id: a3, kind: converged }
            """);
        using var run = new SimulationRun(file.ToScenario(), new MemoryStoreFactory());
        run.RunUntil(Instant.After(TimeSpan.FromSeconds(4)));

        var saved = SampleScenarios.Parse(ScenarioWriter.Write(SavedScenario.Of(file, run)));
        using var replay = new SimulationRun(saved.ToScenario(), new MemoryStoreFactory());
        replay.RunTo(run.Steps, run.Now);

        Assert.Equal(("roll", "a3"), (Assert.Single(saved.Faults).Id, Assert.Single(saved.Assertions).Id));
        Assert.Equal(run.LogHash(), replay.LogHash());
    }

    [Fact]
    public void Fork_of_a_saved_run_produces_the_same_log_hash()
    {
        using var run = new SimulationRun(SmallScenario.ToScenario(3), new MemoryStoreFactory());
        RandomManualActions.ApplyTo(run, 3, attempts: 20);
        var saved = SavedScenario.Of(SmallScenario, run);
        using var replay = new SimulationRun(saved.ToScenario(), new MemoryStoreFactory());
        replay.RunTo(run.Steps, run.Now);

        for (var number = 0; number <= run.Log.Count; number += run.Log.Count / 9)
        {
            using var fork = replay.ForkAt(number, new MemoryStoreFactory());
            Assert.Equal(run.Log.Take(fork.Log.Count).Select(LogLine.Format), fork.Log.Select(LogLine.Format));
            fork.RunTo(run.Steps, run.Now);
            Assert.Equal(run.LogHash(), fork.LogHash());
        }
    }

    [Fact]
    public void Demo_scenario_file_produces_the_same_log_as_the_built_in_demo()
    {
        var file = SampleScenarios.Parse(ScenarioWriter.Write(DemoFile.Create(9, Quorum.Default)));
        using var demo = new SimulationRun(DemoScenario.Create(9), new MemoryStoreFactory());
        using var run = new SimulationRun(file.ToScenario(), new MemoryStoreFactory());

        demo.RunUntil(Instant.After(TimeSpan.FromSeconds(40)));
        run.RunUntil(Instant.After(TimeSpan.FromSeconds(40)));

        Assert.True(demo.Log.Count > 500);
        Assert.Equal(demo.LogHash(), run.LogHash());
    }

    [Fact]
    public void Every_action_and_command_type_round_trips_through_a_scenario_file()
    {
        ScenarioAction[] actions =
        [
            .. RandomManualActions.SampleActions, new LoadAction(2.5), new DisconnectAction("ann", OnResponse: true),
            new SuspendAction(TimeSpan.FromSeconds(3)),
        ];
        var file = SmallScenario with
        {
            Workload = null,
            Background = DemoScenario.Create().Workload,
            ManualActions = [.. actions.Select((action, index) => new ManualAction(new Instant(index), index, action))],
        };

        var read = SampleScenarios.Parse(ScenarioWriter.Write(file));

        Assert.Equal(file.ManualActions.Select(line => line.ToScenarioLine()), read.ManualActions.Select(line => line.ToScenarioLine()));

        // Only a planned fault restores a snapshot, so that action is never among the manual ones.
        Assert.Equal([typeof(RollbackAction)], GetConcreteSubclasses<ScenarioAction>().Except(actions.Select(action => action.GetType())));
        Assert.Empty(GetConcreteSubclasses<NodeCommand>().Except(RandomManualActions.SampleActions.OfType<CommandAction>().Select(action => action.Command.GetType())));
    }

    [Fact]
    public void Replay_skips_a_manual_action_that_is_no_longer_valid()
    {
        ManualAction invalid = new(new Instant(500), null, new RestartAction(new NodeId("A")));
        ManualAction valid = new(new Instant(900), null, new PauseAction(new NodeId("B")));
        var file = SmallScenario with { Faults = [], ManualActions = [invalid, valid] };
        using var run = new SimulationRun(file.ToScenario(), new MemoryStoreFactory());

        run.RunUntil(new Instant(1_000));

        Assert.Equal(valid.Action, Assert.Single(run.Interventions).Action);
        Assert.Equal(2, run.ProcessedManualActionCount);
    }

    [Theory]
    [InlineData("- { at: 2s, crash: { node: A } }\n  - { at: 1s, restart: { node: A } }", 6, "entry 2", "chronological order")]
    [InlineData("- { at: 1s, crash: { node: Z } }", 5, "entry 1", "node 'Z'")]
    [InlineData("- { at: 1s, crahs: { node: A } }", 5, "crash")]
    [InlineData("- { at: 1s, cut: { from: A, to: [B] } }", 5, "'id' field")]
    [InlineData("- { at: 1s, put: { key: a, value: b, via: A, context: nonsense } }", 5, "context is malformed")]
    [InlineData("- { at: 1s, restart: { node: A }, pause: { node: A } }", 5, "exactly one action")]
    public void Reports_the_line_and_reason_for_an_invalid_manual_action(string lines, int line, params string[] parts)
    {
        var reading = ScenarioReader.Read($"dynamokv: 1\nname: wrong\nuntil: 9s\nby_hand:\n  {lines}\n");

        var problem = Assert.Single(reading.Problems);
        Assert.Equal(line, problem.At.Line);
        MessageAssert.ContainsInOrder(problem.Reason, parts);
    }

    private static IEnumerable<Type> GetConcreteSubclasses<T>() => Assembly.GetAssembly(typeof(T))!.GetTypes().Where(type => type.IsSubclassOf(typeof(T)) && !type.IsAbstract);
}
