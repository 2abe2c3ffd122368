// Provides a fully replicated three-node cluster and helper methods for anti-entropy tests.
using DynamoKv.Engine.Node.Exchanges;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Simulation.Logging;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

internal static class AntiEntropyTestCluster
{
    public static NodeId A { get; } = new("A");

    public static NodeId B { get; } = new("B");

    public static NodeId C { get; } = new("C");

    /// <summary>A scenario in which replicas are repaired only by manually triggered anti-entropy.</summary>
    public static Scenario ManualExchangeScenario { get; } = CreateScenario(new AntiEntropyOptions { Every = TimeSpan.FromHours(1), Leaves = 256 });

    /// <summary>A scenario that runs anti-entropy every second and scrubs rows every two seconds.</summary>
    public static Scenario PeriodicExchangeScenario { get; } =
        CreateScenario(new AntiEntropyOptions { Every = Ms(1000), ScrubEvery = Ms(2000), Leaves = 256 });

    public static Scenario CreateScenario(AntiEntropyOptions options) => FiveNodeScenario with
    {
        Name = "three",
        Members = [.. FiveNodeScenario.Members.Take(3)],
        Node = new NodeOptions { AntiEntropy = options, ReadRepair = ReadRepairMode.Off },
    };

    public static void PutKey(this SimulationRun run, NodeId via, string key, string value = "milk") =>
        run.Apply(new RequestAction(via, new ClientRequest.Put(
            run.NextOperation(via), Key.Of(key), RequestOptions.None, WriteContent.Text(value), null, false)));

    /// <summary>Crashes a node, writes the keys so that the node misses them, and then restarts the node.</summary>
    public static void PutWhileNodeIsDown(this SimulationRun run, NodeId node, NodeId via, params string[] keys)
    {
        run.Apply(new CrashAction(node, CrashLoss.Memory));
        foreach (var key in keys)
        {
            run.PutKey(via, key);
            run.RunFor(20);
        }

        run.Apply(new RestartAction(node));
        run.RunFor(3000); // Wait until the peers detect that the node is up again.
        run.TakeResponses();
    }

    public static CommandAnswer ExecuteCommand(this SimulationRun run, NodeId node, NodeCommand command, double milliseconds = 5000)
    {
        run.Apply(new CommandAction(node, command with { Number = run.NextCommand }));
        run.RunFor(milliseconds);
        return Assert.Single(run.TakeCommandAnswers());
    }

    public static Comparison RunExchange(this SimulationRun run, NodeId source, NodeId target, bool isDryRun = false, SyncMode mode = SyncMode.Both) =>
        Assert.IsType<CommandAnswer.Compared>(run.ExecuteCommand(source, new NodeCommand.ExchangeWith(default, target, isDryRun, mode))).Comparison;

    public static string GetExchangeRejection(this SimulationRun run, NodeId source, NodeId target) =>
        Assert.IsType<CommandAnswer.Refused>(run.ExecuteCommand(source, new NodeCommand.ExchangeWith(default, target))).Reason;

    public static AntiEntropySnapshot GetAntiEntropyState(this SimulationRun run, NodeId node) => run.Inspect(node)!.AntiEntropy!;

    public static string[] GetMerkleRoots(this SimulationRun run, NodeId node) =>
        [.. run.GetAntiEntropyState(node).Trees.Select(tree => tree.Root)];

    public static void AssertReplicasEqual(this SimulationRun run)
    {
        var first = run.Scenario.Members[0].Id;
        foreach (var member in run.Scenario.Members.Skip(1))
        {
            Assert.Equal(run.Rows(first), run.Rows(member.Id));
            Assert.Equal(run.GetMerkleRoots(first), run.GetMerkleRoots(member.Id));
        }
    }

    /// <summary>
    /// Returns the captions that the UI shows for the run. Also asserts that every log entry can be formatted.
    /// </summary>
    public static IEnumerable<string> GetCaptions(this SimulationRun run)
    {
        Assert.All(run.Log, entry => Assert.NotEmpty(LogLine.Format(entry)));
        var snapshot = ClusterSnapshot.Before(run.Scenario.Members.Select(member => member.Id));
        foreach (var entry in run.Log)
        {
            if (Narration.Of(entry, snapshot) is { } caption)
            {
                yield return $"{caption.At} {caption.Tone}: {caption.Text}";
            }

            snapshot = snapshot.Apply(entry);
        }
    }
}
