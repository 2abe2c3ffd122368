using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Node.Gossiping;

/// <summary>Tests that a node commits a plan by ID only if the plan has not changed.</summary>
public sealed class PlanIdTests : IDisposable
{
    private static readonly NodeId Holder = new("A"), Leaver = new("E");
    private static readonly NodeCommand.StageJoin Join = new(0, new NodeId("F"), "", 8, null);

    private readonly SimulationRun _run = StartRun(FiveNodeScenario with
    {
        Node = new NodeOptions { Gossip = new GossipOptions { Every = Ms(200) }, Transfers = new TransferOptions() },
    });

    public PlanIdTests() => _run.RunFor(2000);

    private NodeSnapshot Status => _run.Inspect(Holder)!;

    public void Dispose() => _run.Dispose();

    [Fact]
    public void Plan_with_an_added_change_is_refused_and_kept()
    {
        var reviewed = Stage(new NodeCommand.StageLeave(0, Leaver));
        var changed = Stage(new NodeCommand.StageQuorum(0, new Quorum(3, 3, 1)));

        Assert.IsType<CommandAnswer.Refused>(Commit(reviewed));

        Assert.Null(Status.Placement!.Next);
        Assert.IsType<CommandAnswer.Done>(Commit(changed));
    }

    [Fact]
    public void Every_detail_of_a_change_affects_the_id()
    {
        NodeCommand[] changes =
        [
            Join, Join with { Node = new NodeId("G") }, Join with { Address = "sim:F" }, Join with { Tokens = 9 },
            Join with { Rack = "west" }, new NodeCommand.StageLeave(0, Leaver), new NodeCommand.StageLeave(0, Holder),
            new NodeCommand.StageQuorum(0, new Quorum(3, 3, 2)), new NodeCommand.StageQuorum(0, new Quorum(3, 3, 2, 1)),
        ];
        var ids = new List<string>();
        foreach (var change in changes)
        {
            ids.Add(Stage(change));
            Send(Holder, new NodeCommand.ClearPlan(0));
        }

        Assert.Distinct(ids);
    }

    [Fact]
    public void Id_stays_the_same_if_the_same_change_is_staged_later()
    {
        var first = Stage(Join);
        Send(Holder, new NodeCommand.ClearPlan(0));
        _run.RunFor(1000);

        Assert.Equal(first, Stage(Join));
    }

    [Fact]
    public void Plan_is_refused_after_another_member_has_committed_a_leave()
    {
        var reviewed = Stage(Join);
        Send(Leaver, new NodeCommand.StageLeave(0, Leaver));
        Send(Leaver, new NodeCommand.CommitPlan(0));
        _run.RunFor(10_000);

        Assert.Equal((4, null), (Status.Placement!.Current.Members.Length, Status.Placement.Next));
        Assert.IsType<CommandAnswer.Refused>(Commit(reviewed));
        Assert.IsType<CommandAnswer.Done>(Commit(Status.Membership.Plan!.Id));
    }

    private string Stage(NodeCommand change) => Assert.IsType<CommandAnswer.PlanShown>(Send(Holder, change)).Plan!.Id;

    private CommandAnswer Commit(string id) => Send(Holder, new NodeCommand.CommitPlan(0) { PlanId = id });

    private CommandAnswer Send(NodeId node, NodeCommand command)
    {
        _run.Apply(new CommandAction(node, command with { Number = _run.NextCommand }));
        _run.RunFor(5);
        return Assert.Single(_run.TakeCommandAnswers());
    }
}
