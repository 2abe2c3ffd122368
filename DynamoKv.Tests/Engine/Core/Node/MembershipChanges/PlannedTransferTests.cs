using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Node.MembershipChanges;

/// <summary>Compares the moves of a plan that is made during a change with the transfers after its commit.</summary>
/// <remarks>Each test pauses the transfers on one node, so that the change stays in progress.</remarks>
public sealed class PlannedTransferTests
{
    private const int KeyCount = 300;

    private static readonly NodeId A = new("A"), B = new("B"), F = new("F"), G = new("G");
    private static readonly NodeCommand.CommitPlan Commit = new(0);

    [Theory]
    [InlineData(PartitionStrategy.RandomTokens)]
    [InlineData(PartitionStrategy.EqualPartitionsEqualTokens)]
    public void Canceling_a_join_moves_the_keys_that_the_plan_says(PartitionStrategy strategy)
    {
        using var run = StartJoin(strategy, F);
        run.PutNumberedKeys(KeyCount); // New writes reach the joining node, so it has all of its keys.
        var earlierTransfers = run.GetEvents<TraceEvent.TransferCompleted>().Count();

        var plan = StageLeave(run, F);

        AssertCommitStartsMoves(run, plan, F);
        Send(run, F, new NodeCommand.ResumeTransfers(0));
        run.RunFor(5000);
        Assert.Null(run.Inspect(A)!.Placement!.Next);
        var moved = run.GetEvents<TraceEvent.TransferCompleted>().Skip(earlierTransfers).Sum(one => one.KeysDone);
        Assert.InRange(moved / (plan.Moves.Sum(move => move.RingShare) * KeyCount), 0.75, 1.25);
    }

    [Theory]
    [InlineData(PartitionStrategy.RandomTokens)]
    [InlineData(PartitionStrategy.EqualPartitionsEqualTokens)]
    public void An_amendment_that_drops_a_lost_joining_node_starts_the_planned_moves(PartitionStrategy strategy)
    {
        using var run = StartJoin(strategy, G, neverStarted: F);

        AssertCommitStartsMoves(run, StageLeave(run, F), G);
    }

    [Fact]
    public void A_plan_that_waits_for_a_change_lists_only_its_own_moves()
    {
        using var run = StartJoin(PartitionStrategy.RandomTokens, F);

        var plan = StageLeave(run, B);

        Assert.IsType<CommandAnswer.Refused>(Send(run, A, Commit));
        Send(run, F, new NodeCommand.ResumeTransfers(0));
        run.RunFor(5000);
        Send(run, B, new NodeCommand.PauseTransfers(0));
        AssertCommitStartsMoves(run, plan, F);
    }

    private static SimulationRun StartJoin(PartitionStrategy strategy, NodeId paused, NodeId? neverStarted = null)
    {
        var run = StartRun(FiveNodeScenario with
        {
            Ring = new RingOptions(strategy),
            Node = new NodeOptions
            {
                Gossip = new GossipOptions { Every = Ms(100), DownAfter = Ms(1000) },
                Transfers = new TransferOptions { RetryAfter = Ms(300) },
            },
        });
        run.Apply(new StartNodeAction(paused));
        run.RunFor(1000);
        Send(run, paused, new NodeCommand.PauseTransfers(0));
        Send(run, A, new NodeCommand.StageJoin(0, paused, "", 8, null));
        if (neverStarted is { } lost)
        {
            Send(run, A, new NodeCommand.StageJoin(0, lost, "", 8, null));
        }

        Assert.IsType<CommandAnswer.Done>(Send(run, A, Commit));
        run.RunFor(2000);
        return run;
    }

    private static MembershipPlan StageLeave(SimulationRun run, NodeId node) =>
        Assert.IsType<CommandAnswer.PlanShown>(Send(run, A, new NodeCommand.StageLeave(0, node))).Plan!;

    private static void AssertCommitStartsMoves(SimulationRun run, MembershipPlan plan, NodeId newcomer)
    {
        Assert.IsType<CommandAnswer.Done>(Send(run, A, Commit));
        run.RunFor(1500);

        var observed = (
            from node in FiveNodeScenario.Members.Select(member => member.Id).Append(newcomer)
            from transfer in run.Inspect(node)!.Transfers.Transfers
            where transfer.Target == node && transfer.InsteadOf is null
            select $"{transfer.Source} to {transfer.Target}").ToHashSet();
        Assert.NotEmpty(observed);
        Assert.Equal(observed, plan.Moves.Select(move => $"{move.From} to {move.To}").ToHashSet());
    }

    private static CommandAnswer Send(SimulationRun run, NodeId node, NodeCommand command)
    {
        run.Apply(new CommandAction(node, command with { Number = run.NextCommand }));
        run.RunFor(5);
        return Assert.Single(run.TakeCommandAnswers());
    }
}
