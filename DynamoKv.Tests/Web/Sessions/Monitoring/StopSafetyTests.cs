// Tests the rule for stopping the next member, on status that has passed through the format between members.
using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Engine.Node.Rollback;
using DynamoKv.Tests.Simulation;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Serialization;
using static DynamoKv.Tests.Simulation.AntiEntropyTestCluster;

namespace DynamoKv.Tests.Sessions.Monitoring;

public sealed class StopSafetyTests : IDisposable
{
    private readonly SimulationRun _run = SimulationTestHelpers.StartRun(ManualExchangeScenario with
    {
        Profile = ProtocolProfile.Production,
        Node = ManualExchangeScenario.Node with { Gossip = new GossipOptions(), Quorum = new Quorum(2, 1, 1) },
    });

    public StopSafetyTests() => _run.RunFor(5000);

    private NodeSnapshot Status => _run.Inspect(C)!;

    public void Dispose() => _run.Dispose();

    [Fact]
    public void Settled_cluster_has_no_blockers() => Assert.Empty(FindBlockers(Status));

    [Fact]
    public void Member_without_a_status_blocks() => AssertBlocks(null, StopBlockerKind.NotResponding);

    [Fact]
    public void Host_error_blocks() =>
        AssertBlocks(Status with { HostError = "The disk is full." }, StopBlockerKind.NotOperational);

    [Fact]
    public void Broken_link_blocks() => AssertBlocks(Status with { Suspects = [A] }, StopBlockerKind.Disconnected, A);

    [Theory]
    [InlineData("AC", "", "C")]
    [InlineData("AC", "A", "C")]
    [InlineData("AC", "B", "C")]
    [InlineData("AC BC", "C", "")]
    [InlineData("AC BC CA CB", "C", "")]
    [InlineData("CA CB", "A", "B")]
    public void Slow_link_blocks_every_stop_but_that_of_the_slow_member(string links, string stop, string blocked)
    {
        var statuses = new[] { A, B, C }.ToDictionary(node => node, node => _run.Inspect(node));
        SlowLink[] slow =
            [.. links.Split(' ').Select(ends => new SlowLink(new(ends[..1]), new(ends[1..]), TimeSpan.FromSeconds(5)))];

        var blockers = StopSafety.FindBlockers(statuses, _run.Now, stop == "" ? [] : [new NodeId(stop)], slow);

        Assert.Equal(blocked, string.Concat(blockers.Select(blocker => blocker.Node.Value)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Slow_link_is_named_instead_of_the_suspicions_and_timeouts_that_it_causes(bool isResponding)
    {
        Dictionary<NodeId, NodeSnapshot?> statuses = new()
        {
            [A] = _run.Inspect(A)! with { Suspects = [C] },
            [B] = _run.Inspect(B),
            [C] = isResponding ? Status with { Suspects = [A] } : null,
        };

        var blockers = StopSafety.FindBlockers(statuses, _run.Now, slowLinks: [new(A, C, TimeSpan.FromSeconds(12))]);

        Assert.Equal("The link from A to C is slow (12 s behind).", Assert.Single(blockers).Message);
    }

    [Theory]
    [InlineData(4900, false)]
    [InlineData(1000, true)]
    public void Only_hints_that_have_waited_block_on_behalf_of_their_target(int storedAt, bool blocks)
    {
        var hints = new HintTargetView(A, 5, 500, SimulationTestHelpers.AtMs(storedAt), true, 0);

        var blockers = FindBlockers(Status with { Handoff = new HandoffSnapshot([hints], 0, 0) });

        Assert.Equal(blocks, blockers is [{ Kind: StopBlockerKind.CatchingUp } only] && only.Node == A);
    }

    [Fact]
    public void Audit_blocks_and_names_the_awaited_members()
    {
        var auditing = Status with { Audit = new AuditStatus([B], 3) };

        AssertBlocks(auditing, StopBlockerKind.Auditing, B);
        Assert.Matches("waiting for B", NodeHealthSummary.FormatRecoveryWarning(Transmit(auditing)));
    }

    [Fact]
    public void Members_share_a_recovery_warning_only_if_they_wait_for_the_same_peers()
    {
        var catchingUp = Status with { AntiEntropy = Status.AntiEntropy! with { CatchingUpWith = [B] } };
        var auditing = Status with { Audit = new AuditStatus([B], 3) };

        Assert.Collection(
            StopBlocker.DescribeRecoveries(
            [
                catchingUp with { Self = A }, catchingUp, auditing with { Self = A }, auditing,
                auditing with { Self = B, Audit = new AuditStatus([A], 3) },
            ]),
            warning => Assert.Matches("^A, C are catching up with B ", warning),
            warning => Assert.Matches("^A, C are checking their data .* waiting for B", warning),
            warning => Assert.Matches("^B is checking its data .* waiting for A", warning));
    }

    [Theory]
    [InlineData(CrashLoss.Memory)]
    [InlineData(CrashLoss.Disk)]
    public void Restarted_member_blocks_until_it_has_its_data(CrashLoss loss)
    {
        _run.Apply(new CrashAction(C, loss));
        _run.Apply(new RestartAction(C));
        _run.RunFor(0.01);
        AssertBlocks(Status, loss == CrashLoss.Disk ? StopBlockerKind.Rebuilding : StopBlockerKind.CatchingUp, A, B);

        _run.RunFor(3000);
        Assert.Empty(FindBlockers(Status));
    }

    [Fact]
    public void Membership_change_blocks_but_a_former_member_does_not()
    {
        _run.Apply(new LeaveAction(C));
        _run.RunFor(1);
        Assert.Equal([StopBlockerKind.Transferring], FindBlockers(Status).Select(blocker => blocker.Kind).Distinct());

        _run.RunFor(30_000);
        Assert.Empty(FindBlockers(null));
    }

    [Fact]
    public void Named_node_blocks_only_while_it_runs_and_another_member_needs_its_data()
    {
        var catchingUp = Status with { AntiEntropy = Status.AntiEntropy! with { CatchingUpWith = [B] } };

        Assert.Empty(FindBlockersOfStop(C, _run.Inspect(B), catchingUp));
        Assert.Empty(FindBlockersOfStop(B, null, catchingUp));
        Assert.Equal(C, Assert.Single(FindBlockersOfStop(B, _run.Inspect(B), catchingUp)).Node);

        IReadOnlyList<StopBlocker> FindBlockersOfStop(NodeId node, NodeSnapshot? second, NodeSnapshot third) =>
            StopSafety.FindBlockers(
                new Dictionary<NodeId, NodeSnapshot?> { [A] = _run.Inspect(A), [B] = second, [C] = third }, _run.Now,
                [node]);
    }

    [Fact]
    public void Full_disk_reaches_the_other_members()
    {
        _run.Apply(new FullDiskAction("full", C));

        Assert.Equal((false, true), (Transmit(_run.Inspect(A)!).IsDiskFull, Transmit(Status).IsDiskFull));
    }

    private static NodeSnapshot Transmit(NodeSnapshot status)
    {
        var json = LiveJson.Serialize(MemberReport.FromSnapshot(status, Instant.Zero, status.HostError));
        return LiveJson.Deserialize<MemberReport>(json).ToSnapshot(new RingCache());
    }

    private IReadOnlyList<StopBlocker> FindBlockers(NodeSnapshot? third) => StopSafety.FindBlockers(
        new[] { _run.Inspect(A), _run.Inspect(B), third }.OfType<NodeSnapshot>()
            .ToDictionary(status => status.Self, NodeSnapshot? (status) => Transmit(status)),
        _run.Now);

    private void AssertBlocks(NodeSnapshot? status, StopBlockerKind kind, params NodeId[] waitingFor)
    {
        var blocker = Assert.Single(FindBlockers(status));
        Assert.Equal((C, kind), (blocker.Node, blocker.Kind));
        Assert.Equal(waitingFor, blocker.WaitingFor);
    }
}
