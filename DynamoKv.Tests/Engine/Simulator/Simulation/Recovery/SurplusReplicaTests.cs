namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Tests a leave that also reduces the number of replicas, so that no member takes the place of C.</summary>
public sealed class SurplusReplicaTests : IDisposable
{
    private static readonly NodeId A = new("A"), C = new("C"), D = new("D");
    private static readonly RequestOptions Strict = new(IsSloppy: false);

    private readonly MemoryStoreFactory _stores = new();

    public void Dispose() => _stores.Dispose();

    [Theory]
    [InlineData(3, false)]
    [InlineData(3, true)]
    [InlineData(4, false)]
    public void Leave_that_lowers_n_keeps_the_writes_of_the_leaving_member(int size, bool hasTraffic)
    {
        using var run = Start(size);
        var keys = WriteOnlyToC(run);

        Send(run, new NodeCommand.StageQuorum(default, new(2, 1, 1)));
        Send(run, new NodeCommand.StageLeave(default, C));
        Send(run, new NodeCommand.CommitPlan(default));

        AssertKeptAfterLeave(run, keys, hasTraffic);
    }

    [Fact]
    public void Leave_keeps_its_writes_if_their_new_owner_is_forgotten_and_too_few_members_remain()
    {
        using var run = Start(size: 4);
        var keys = WriteOnlyToC(run);
        run.Apply(new CrashAction(D, CrashLoss.Disk));

        Send(run, new NodeCommand.StageLeave(default, C));
        Send(run, new NodeCommand.CommitPlan(default));
        run.RunFor(2_000);
        Send(run, new NodeCommand.ForgetMember(default, D, By: null));

        AssertKeptAfterLeave(run, keys, hasTraffic: false);
    }

    private SimulationRun Start(int size)
    {
        var scenario = RecoveryTrial.CreateScenario(size, new(3, 1, 1), seed: 4);
        var rare = new AntiEntropyOptions { Every = TimeSpan.FromMinutes(10), Leaves = 64 };
        var run = new SimulationRun(scenario with { Node = scenario.Node with { AntiEntropy = rare } }, _stores);
        run.RunFor(1_000);
        return run;
    }

    private static List<Key> WriteOnlyToC(SimulationRun run)
    {
        var keys = Enumerable.Range(0, 200).Select(number => Key.Of($"k{number}"))
            .Where(key => run.Ring.PreferenceListOf(key, 3).Contains(C)).Take(20).ToList();
        run.Apply(new PartitionAction("gap", [[C], run.Nodes.Remove(C)]));
        run.RunFor(1_500);
        keys.ForEach(key => Put(run, key, "tea"));
        run.RunFor(1_000);
        Assert.Equal(keys.Count, run.TakeResponses().OfType<ClientResponse.Stored>().Count());
        run.Apply(new HealAction("gap"));
        run.RunFor(1_000);
        Assert.DoesNotContain(keys, key => IsKept(run, key));
        return keys;
    }

    // The traffic keeps changing the rows that C offers. It can replace a value only after A has received it.
    private static void AssertKeptAfterLeave(SimulationRun run, List<Key> keys, bool hasTraffic)
    {
        var original = keys.ToDictionary(key => key, key => run.ReadRow(C, key));
        var deadline = run.Now + TimeSpan.FromSeconds(10);
        while (run.Inspect(A)!.Placement!.HasMember(C) && run.Now < deadline)
        {
            foreach (var key in hasTraffic ? keys.Take(3) : [])
            {
                var put = new ClientRequest.Put(
                    run.NextOperation(A), key, Strict, WriteContent.Text("milk"), null, false);
                run.Apply(new RequestAction(A, put));
            }

            run.RunFor(hasTraffic ? 2 : 20);
        }

        Assert.False(run.Inspect(A)!.Placement!.HasMember(C));
        run.Apply(new CrashAction(C, CrashLoss.Disk));
        var rules = VersionRules.For(run.Scenario.Node.VersionMode);
        Assert.DoesNotContain(keys, key => !GetStaying(run).Select(node => run.ReadRow(node, key))
            .Any(row => rules.Merge(row, original[key]).Equals(row)));
    }

    private static bool IsKept(SimulationRun run, Key key) =>
        GetStaying(run).Any(node => run.ReadRow(node, key).HasLiveValue);

    private static IEnumerable<NodeId> GetStaying(SimulationRun run) => run.Nodes.Remove(C).Where(run.IsUp);

    private static void Put(SimulationRun run, Key key, string text) => run.Apply(new RequestAction(
        C, new ClientRequest.Put(run.NextOperation(C), key, Strict, WriteContent.Text(text), null, false)));

    private static void Send(SimulationRun run, NodeCommand command) =>
        Assert.Null((run.ExecuteCommand(A, command, 0) as CommandAnswer.Refused)?.Reason);
}
