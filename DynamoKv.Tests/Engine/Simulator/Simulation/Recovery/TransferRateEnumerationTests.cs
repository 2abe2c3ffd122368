namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Tries every procedure that adds replicas under a transfer rate, while anti-entropy runs.</summary>
public sealed class TransferRateEnumerationTests
{
    private static readonly Dictionary<string, (ChangeProcedure Procedure, int N, bool Restarts)> Cases = (
        from procedure in Enum.GetValues<ChangeProcedure>()
        from n in Enumerable.Range(1, 3)
        where (procedure, n) is not ((ChangeProcedure.LowerN, _) or (ChangeProcedure.LeaveN, < 3))
        where (procedure, n) is not (ChangeProcedure.Forget or ChangeProcedure.Replace, 1)
        from restarts in (bool[])[false, true]
        select (procedure, n, restarts))
        .ToDictionary(one => $"{one.procedure}-N{one.n}{(one.restarts ? "-Restart" : "")}");

    public static TheoryData<string> Names => Cases.Keys.SlowExcept("JoinOne-N2");

    [Theory]
    [MemberData(nameof(Names))]
    public void Future_replicas_receive_old_keys_only_through_transfers_and_within_the_rate(string name)
    {
        var (procedure, n, restarts) = Cases[name];
        for (var seed = 1; seed <= RecoveryEnumerationTests.SeedCount; seed++)
        {
            using var change = new PacedChange(procedure, n, keyCount: 300, (ulong)seed);
            change.Commit();
            change.RunUntil(() => change.Streams.Any(stream => stream.KeysDone > 0));
            if (restarts)
            {
                Restart(change.Run, change.Streams.First(stream => stream.KeysDone > 0).Target);
            }

            change.RunUntil(() => HasFinishedWithinRate(change));
            change.FinishAndCheckData();
        }
    }

    private static void Restart(SimulationRun run, NodeId node)
    {
        run.Apply(new CrashAction(node, CrashLoss.Unsynced));
        run.Apply(new RestartAction(node));
        run.RunFor(100);
    }

    private static bool HasFinishedWithinRate(PacedChange change)
    {
        if (change.HasFinished)
        {
            return true;
        }

        var transferred = change.Streams.ToLookup(stream => stream.Target, stream => stream.KeysDone);
        foreach (var node in change.NewMembers)
        {
            var (copied, reported) = (change.CountCopiedKeys(node), transferred[node].Sum());
            Assert.True(copied <= reported, $"{node} has {copied} keys, but its transfers have sent {reported}.");
        }

        var seconds = (change.Run.Now - change.CommittedAt).TotalSeconds;
        Assert.All(
            change.Streams.GroupBy(stream => stream.Source, stream => stream.KeysDone),
            sent => Assert.InRange(sent.Sum(), 0, (PacedChange.KeysPerSecond * seconds) + PacedChange.BatchKeys));
        return false;
    }
}
