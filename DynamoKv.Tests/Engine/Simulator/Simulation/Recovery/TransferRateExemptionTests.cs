namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Tests the copies that must not wait for the transfers of a membership change.</summary>
/// <remarks>Each node transfers one key per second, so the change is still pending when a test ends.</remarks>
public sealed class TransferRateExemptionTests
{
    private const string Fault = "fault";

    private static readonly NodeId J1 = new("J1"), J3 = new("J3"), S1 = new("S1"), S2 = new("S2"), S3 = new("S3");
    private static readonly ImmutableArray<Key> NewKeys = PacedChange.CreateKeys("new", 200);

    [Fact]
    public void Client_writes_reach_a_future_replica_at_once()
    {
        using var change = StartSlowChange(ChangeProcedure.JoinOne);

        change.Put(NewKeys, S1);

        AssertReceivesKeys(change, J1, NewKeys, seconds: 0);
    }

    [Fact]
    public void Hints_reach_a_future_replica()
    {
        using var change = StartSlowChange(ChangeProcedure.JoinOne);
        PutWhileCutOff(change, J1, isStrict: false);
        Assert.Contains(change.OldMembers.SelectMany(change.Run.Hints), hint => hint.Target == J1);

        change.Run.Apply(new HealAction(Fault));

        var hinted = change.OldMembers.SelectMany(change.Run.Hints).Where(hint => hint.Target == J1);
        AssertReceivesKeys(change, J1, [.. hinted.Select(hint => hint.Key)], seconds: 3);
    }

    [Fact]
    public void Anti_entropy_repairs_a_current_replica()
    {
        using var change = StartSlowChange(ChangeProcedure.JoinOne);
        PutWhileCutOff(change, S2, isStrict: true);
        Assert.Empty(change.OldMembers.SelectMany(change.Run.Hints));

        change.Run.Apply(new HealAction(Fault));

        AssertReceivesKeys(change, S2, NewKeys, seconds: 3);
    }

    [Fact]
    public void Current_replica_pulls_a_row_that_only_a_future_replica_has()
    {
        using var change = StartSlowChange(ChangeProcedure.JoinOne, n: 1);
        change.Put(NewKeys, S1);
        var key = NewKeys.First(key => change.Stores(J1, key));
        var owner = change.OldMembers.Single(node => change.IsOldReplica(node, key));

        change.Run.Apply(new BitFlipAction(owner, key));
        Assert.False(change.Stores(owner, key));

        change.RunUntil(() => change.Stores(owner, key), seconds: 5);
        Assert.False(change.HasFinished);
    }

    [Fact]
    public void Future_replica_pulls_missed_writes_once_its_transfers_have_finished()
    {
        using var change = new PacedChange(ChangeProcedure.JoinThree, n: 3, keyCount: 40);
        change.Commit();
        change.Run.Apply(new CrashAction(J3, CrashLoss.Unsynced)); // The change now cannot finish.
        change.Run.RunFor(5_000);
        var keys = NewKeys.RemoveAll(key => IsReplica(change, J3, key));
        PutWhileCutOff(change, J1, isStrict: true, keys);

        change.Run.Apply(new HealAction(Fault));

        AssertReceivesKeys(change, J1, keys, seconds: 5);
    }

    // The change may complete because of transfers to the lost disk, and then the leaving member is gone.
    [Fact]
    public void Rebuild_copies_the_future_ranges_of_a_member_too()
    {
        using var change = StartSlowChange(ChangeProcedure.LeaveOne);
        change.Run.Apply(new CrashAction(S3, CrashLoss.Disk));
        change.Run.Apply(new RestartAction(S3));
        change.RunUntil(() => change.Run.Inspect(S3) is { IsRebuilding: true });

        change.RunUntil(() => change.Run.Inspect(S3) is { IsRebuilding: false }, seconds: 5);

        AssertReceivesKeys(change, S3, GetLiveKeys(change), seconds: 0);
    }

    [Fact]
    public void Restarted_member_has_not_caught_up_while_it_lacks_its_future_ranges()
    {
        using var change = new PacedChange(ChangeProcedure.LeaveOne, n: 3, keyCount: 400);
        change.Commit();
        change.Run.RunFor(500);
        change.Run.Apply(new CrashAction(S3, CrashLoss.Unsynced));
        change.Run.Apply(new RestartAction(S3));
        change.Run.RunFor(100);

        change.RunUntil(() => change.Run.Inspect(S3)!.AntiEntropy!.CatchingUpWith is []);

        Assert.All(GetLiveKeys(change), key => Assert.True(change.Stores(S3, key)));
    }

    [Fact]
    public void Manual_exchange_fills_a_future_replica()
    {
        using var change = StartSlowChange(ChangeProcedure.JoinOne);

        change.Run.ExecuteCommand(S1, new NodeCommand.ExchangeWith(default, J1), 500);

        AssertReceivesKeys(change, J1, GetLiveKeys(change).RemoveAll(key => !change.Stores(S1, key)), seconds: 0);
    }

    private static PacedChange StartSlowChange(ChangeProcedure procedure, int n = 3)
    {
        var change = new PacedChange(procedure, n, keyCount: 200, configure: scenario => scenario with
        {
            Node = scenario.Node with
            {
                Transfers = scenario.Node.Transfers with { KeysPerSecond = 1 },
                AntiEntropy = scenario.Node.AntiEntropy! with { ScrubEvery = TimeSpan.FromSeconds(1) },
            },
        });
        change.Commit();
        change.Run.RunFor(1_000);
        return change;
    }

    private static void PutWhileCutOff(PacedChange change, NodeId node, bool isStrict, IEnumerable<Key>? keys = null)
    {
        change.Run.Apply(new PartitionAction(Fault, [[node], change.Run.Nodes.Remove(node)]));
        change.Run.RunFor(1_500);
        change.Put(keys ?? NewKeys, S1, isStrict);
        change.Run.RunFor(500);
        Assert.DoesNotContain(NewKeys, key => change.Stores(node, key));
    }

    private static void AssertReceivesKeys(PacedChange change, NodeId node, ImmutableArray<Key> keys, double seconds)
    {
        var owned = keys.RemoveAll(key => !IsReplica(change, node, key));
        Assert.True(owned.Length >= 20, $"Only {owned.Length} keys belong on {node}.");
        change.RunUntil(() => owned.All(key => change.Stores(node, key)), seconds);
        Assert.False(change.HasFinished);
    }

    private static bool IsReplica(PacedChange change, NodeId node, Key key) =>
        change.Run.Inspect(S1)!.Placement!.IsReplica(node, RingPosition.OfKey(key));

    private static ImmutableArray<Key> GetLiveKeys(PacedChange change) => change.Keys[(change.Keys.Length / 10)..];
}
