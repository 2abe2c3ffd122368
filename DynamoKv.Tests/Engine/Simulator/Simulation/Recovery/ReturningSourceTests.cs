using DynamoKv.Engine.Node.Transfers;

namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Tests membership changes whose source returns after other replicas have started to replace it.</summary>
public sealed class ReturningSourceTests(ITestOutputHelper output)
{
    private static readonly Dictionary<string, (ChangeProcedure Procedure, int N, Sequel Sequel)> Cases = (
        from procedure in Enum.GetValues<ChangeProcedure>()
        where procedure < ChangeProcedure.RaiseN // A source cannot be replaced while N changes, or return once lost.
        from n in (int[])[2, 3]
        where (procedure, n) is not (ChangeProcedure.LeaveN, 2)
        from sequel in Enum.GetValues<Sequel>()
        select (procedure, n, sequel)).ToDictionary(one => $"{one.procedure}-N{one.n}-{one.sequel}");

    /// <summary>What happens once the other streams are suspended.</summary>
    private enum Sequel { Nothing, SourceStops, SourceStopsAndTargetRestarts }

    public static TheoryData<string> Names => Cases.Keys.SlowExcept("Move-N2-SourceStops");

    [Theory]
    [MemberData(nameof(Names))]
    public void Other_streams_run_only_while_the_source_delivers_nothing(string name)
    {
        var (procedure, n, sequel) = Cases[name];
        for (var seed = 1; seed <= RecoveryEnumerationTests.SeedCount; seed++)
        {
            using var change = new PacedChange(procedure, n, keyCount: 600, (ulong)seed);
            var transfer = InterruptLargestTransfer(change);
            var suspendedAt = CountReplacementKeys(change, transfer);
            change.Run.RunFor(700);
            Assert.Equal(suspendedAt, CountReplacementKeys(change, transfer));

            if (sequel != Sequel.Nothing)
            {
                StopSourceAgain(change, transfer, restartsTarget: sequel == Sequel.SourceStopsAndTargetRestarts);
            }

            change.FinishAndCheckData();
        }
    }

    [Slow]
    [Fact]
    public void Pause_of_a_source_delays_a_move_by_little_more_than_the_pause()
    {
        var (undisturbed, paused) = (MeasureMove(0, isSinglePath: true), MeasureMove(15, isSinglePath: true));
        var (undisturbedWithout, pausedWithout) = (MeasureMove(0, false), MeasureMove(15, false));
        output.WriteLine($"With suspension, the move takes {undisturbed:F1} s, and {paused:F1} s after a pause.");
        output.WriteLine($"Without it, the move takes {undisturbedWithout:F1} s and {pausedWithout:F1} s.");

        Assert.InRange(paused - undisturbed, 10, 25);
        Assert.InRange(pausedWithout - undisturbedWithout, 40, double.MaxValue);
    }

    // Returns the simulated seconds in which three nodes hand all their keys to three others, with default timeouts.
    private static double MeasureMove(int pauseSeconds, bool isSinglePath)
    {
        using var change = new PacedChange(ChangeProcedure.Move, n: 3, keyCount: 2_000, configure: scenario =>
            (isSinglePath ? scenario : PacedChange.WithoutSinglePath(scenario)) with
            {
                Node = NodeOptions.AllFeatures with
                {
                    Gossip = new() { Seeds = scenario.Node.Gossip!.Seeds },
                    Transfers = new() { KeysPerSecond = PacedChange.KeysPerSecond },
                },
            });
        change.Commit();
        change.Run.RunFor(5_000);
        change.Run.Apply(new PauseAction(change.Plan.Leaving[^1]));
        change.Run.RunFor(pauseSeconds * 1_000);
        change.Run.Apply(new ResumeAction(change.Plan.Leaving[^1]));
        change.RunUntil(() => change.HasFinished, seconds: 600);
        return (change.Run.Now - change.CommittedAt).TotalSeconds;
    }

    // Pauses a source until another replica sends its keys, and then lets it deliver again.
    private static TransferView InterruptLargestTransfer(PacedChange change)
    {
        change.Commit();
        change.RunUntil(() => change.Streams.Any() && change.Streams.All(stream => stream.KeysTotal is not null));
        var transfer = change.Streams.MaxBy(stream => stream.KeysTotal)!;
        change.Run.Apply(new PauseAction(transfer.Source));
        change.RunUntil(() => CountReplacementKeys(change, transfer) > 0);
        var delivered = CountSourceKeys(change, transfer);
        change.Run.Apply(new ResumeAction(transfer.Source));
        change.RunUntil(() => CountSourceKeys(change, transfer) > delivered);
        change.Run.RunFor(1_000); // The requests that were in flight are still served.
        return transfer;
    }

    private static void StopSourceAgain(PacedChange change, TransferView transfer, bool restartsTarget)
    {
        var suspendedAt = CountReplacementKeys(change, transfer);
        change.Run.Apply(new CrashAction(transfer.Source, CrashLoss.Unsynced));
        if (restartsTarget)
        {
            change.Run.Apply(new CrashAction(transfer.Target, CrashLoss.Unsynced));
            change.Run.Apply(new RestartAction(transfer.Target));
        }

        change.Run.RunFor(100);
        Assert.Equal(suspendedAt, CountReplacementKeys(change, transfer));
        change.RunUntil(() => CountReplacementKeys(change, transfer) > suspendedAt, seconds: 3);
        change.Run.Apply(new RestartAction(transfer.Source));
    }

    private static long CountSourceKeys(PacedChange change, TransferView transfer) => change.Streams
        .Single(stream => (stream.Source, stream.InsteadOf, stream.Target) == (transfer.Source, null, transfer.Target))
        .KeysDone;

    private static long CountReplacementKeys(PacedChange change, TransferView transfer) => change.Streams
        .Where(stream => stream.InsteadOf == transfer.Source && stream.Target == transfer.Target)
        .Sum(stream => stream.KeysDone);
}
