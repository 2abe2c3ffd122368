// Tests the Membership tab's claims about a plan against what the cluster does after the commit.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Live;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Cluster;
using DynamoKv.Web.UI.Player.Health;
using DynamoKv.Web.UI.Player.Membership;
using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Tests.UI.Player.Membership;

public sealed class MembershipModelTests : IDisposable
{
    private const int SampleCount = 1 << 15;

    private static readonly NodeId A = new("A");
    private static readonly NodeId F = new("F");

    private readonly SessionTestHarness _harness = new();
    private readonly MembershipModel _model = new();
    private IClusterSession _session = null!;

    public void Dispose() => _harness.Dispose();

    [Fact]
    public void A_plan_names_the_stopped_member_that_it_will_wait_for()
    {
        Start();
        Send(new NodeCommand.StageLeave(default, new NodeId("C")));
        Assert.Empty(_model.ReviewChange().Warning);

        _session.Controls!.Apply(new CrashAction(new NodeId("B"), CrashLoss.Memory));
        Advance(12);

        Assert.Matches("^Node B is down.*\n.*will wait for B", _model.ReviewChange().Warning);
        Assert.Matches("Removing B gives up.*\n.*the change can finish", _model.DescribeRemoval(new NodeId("B")));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_plan_warns_about_a_silent_member_that_the_failure_detector_considers_up(bool isRunning)
    {
        var silent = new NodeId("B");
        Start(configure: node => node with
        {
            AntiEntropy = null,
            Gossip = node.Gossip! with { DownAfter = TimeSpan.FromMinutes(1) },
        });
        _session.Controls!.Apply(isRunning
            ? new PartitionAction("cut", [[silent], [A, new("C"), new("D"), new("E")]])
            : new CrashAction(silent, CrashLoss.Memory));
        Advance(15);

        Send(new NodeCommand.StageLeave(default, silent));

        var members = _model.Planner!.Membership.Members;
        Assert.Equal(PeerStatus.Up, members.Single(member => member.Record.Id == silent).Status);
        Assert.Matches("^Node B is down.*\nRemoving B gives up the hints", _model.ReviewChange().Warning);
        Assert.Matches("will wait for .*B", _model.DescribeRemoval(new NodeId("C")));
    }

    [Fact]
    public void A_joining_node_is_not_reported_as_down_before_its_first_heartbeat()
    {
        Start();
        Advance(15);
        _session.Controls!.Apply(new StartNodeAction(F));
        _session.Controls.Apply(new PartitionAction("cut", [[F], [A, new("B"), new("C"), new("D"), new("E")]]));
        Send(new NodeCommand.StageJoin(default, F, "", 8, null));

        Send(new NodeCommand.CommitPlan(default));

        Assert.Contains(F, _model.Planner!.Membership.Wait!.Silent);
        Assert.Empty(_model.ReviewChange().Warning);
    }

    [Slow]
    [Theory]
    [InlineData(1, 8, true, false, "^F takes ")]
    [InlineData(1, 8, false, true, "^C gives up ")]
    [InlineData(1, 150, true, false, "^F takes ")]
    [InlineData(1, 150, false, true, "^C gives up ")]
    [InlineData(1, 400, true, true, " gets a new owner")]
    [InlineData(2, 8, true, false, "^F takes ")]
    [InlineData(3, 8, true, true, " gets a new owner")]
    public void The_preview_shows_the_ring_that_the_commit_produces(
        int strategy, int tokens, bool joins, bool leaves, string claim)
    {
        Start((PartitionStrategy)strategy, tokens);
        if (joins)
        {
            _session.Controls!.Apply(new StartNodeAction(F));
            Send(new NodeCommand.StageJoin(default, F, "", tokens, null));
        }

        if (leaves)
        {
            Send(new NodeCommand.StageLeave(default, new NodeId("C")));
        }

        var (before, preview) = (_session.Ring, _model.Rings);
        Send(new NodeCommand.CommitPlan(default) { PlanId = _model.Plan!.Id });
        Assert.Equal(preview.Arcs, _model.Rings.Arcs);
        Advance(30);

        var after = _session.Ring;
        Assert.False(_model.HasChange);
        Assert.Equal<Token>(after.Tokens, preview.After.Tokens);
        Assert.Equal(SampleChangedShare(before, after), preview.ChangedShare, 0.003);
        Assert.Matches(claim, MembershipSentences.DescribeRings(preview));
        Assert.InRange(preview.Arcs.Count, 2, RingBands.SegmentCount);
        Assert.Equal(RingPosition.Count, preview.Arcs.Sum(arc => arc.Range.Length));
        Assert.All(preview.Arcs, arc => Assert.Equal(
            (GetOwner(before, arc.Range.End), GetOwner(after, arc.Range.End)), (arc.OldOwner, arc.NewOwner)));
    }

    [Fact]
    public void A_quorum_change_keeps_every_owner()
    {
        Start();
        Send(new NodeCommand.StageQuorum(default, new Quorum(4, 2, 3)));

        Assert.Equal(MembershipText.OwnersStay, MembershipSentences.DescribeRings(_model.Rings));
        Assert.Matches("^Planned: .*N = 4, R = 2 and W = 3", MembershipSentences.DescribeCluster(_model).Text);
    }

    [Fact]
    public void A_stuck_join_names_the_awaited_node_and_can_be_canceled()
    {
        Start();
        _session.Controls!.Apply(new StartNodeAction(F));
        Send(new NodeCommand.StageJoin(default, F, "", 8, null));
        _session.Controls.Apply(new CrashAction(F, CrashLoss.Memory));
        Send(new NodeCommand.CommitPlan(default));
        Advance(10);
        Assert.True(_model.Rows.Single(row => row.Id == F).CanLeave);

        Send(new NodeCommand.StageLeave(default, F));
        Assert.Equal(
            "In progress: F joins. The change is waiting for F. Planned: F leaves.",
            MembershipSentences.DescribeCluster(_model).Text);
        Assert.Equal(0, _model.Rings.ChangedShare);

        Send(new NodeCommand.CommitPlan(default));
        Assert.False(_model.Rows.Single(row => row.Id == F).CanLeave);
    }

    [Theory]
    [InlineData(PartitionStrategy.RandomTokens)]
    [InlineData(PartitionStrategy.EqualPartitionsEqualTokens)]
    public void A_corrected_address_keeps_the_next_ring(PartitionStrategy strategy)
    {
        var (joining, leaving) = (new NodeId("B2"), new NodeId("E")); // At the same time, B2's change comes first.
        Start(strategy);
        Send(new NodeCommand.StageJoin(default, joining, "http://wrong", 8, null));
        Send(new NodeCommand.StageLeave(default, leaving));
        Send(new NodeCommand.CommitPlan(default));
        Advance(12);
        var next = _model.Rings.After;

        Send(new NodeCommand.StageJoin(default, joining, "http://right", 9, null));
        Assert.Null(_model.Plan);
        Send(new NodeCommand.StageJoin(default, joining, "http://right", 8, null));
        Assert.Equal(0, SampleChangedShare(next, _model.Rings.After));
        Send(new NodeCommand.CommitPlan(default));
        _session.Controls!.Apply(new StartNodeAction(joining));
        Advance(30);

        Assert.False(_model.HasChange);
        Assert.Equal("http://right", _model.Rows.Single(row => row.Id == joining).Committed!.Address);
        Assert.Equal(0, SampleChangedShare(next, _model.Placement.Current));
    }

    [Fact]
    public async Task The_banner_is_neutral_before_the_first_poll()
    {
        await using var cluster = new LiveClusterHarness();
        var session = cluster[LiveClusterHarness.N1];

        _model.Update(session, session.Current.Head);

        Assert.Equal((HealthLevel.Neutral, HealthText.Waiting), MembershipSentences.DescribeCluster(_model));
    }

    [Fact]
    public void The_banner_warns_about_a_member_that_is_down()
    {
        Start();
        Assert.Equal(HealthLevel.Good, MembershipSentences.DescribeCluster(_model).Level);

        _session.Controls!.Apply(new CrashAction(new NodeId("B"), CrashLoss.Memory));
        Advance(1);

        var (level, text) = MembershipSentences.DescribeCluster(_model);
        Assert.Equal(HealthLevel.Warning, level);
        Assert.StartsWith("B is down.", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Both_banners_warn_about_fewer_members_than_replicas()
    {
        Start();
        Send(new NodeCommand.StageQuorum(default, new Quorum(6, 2, 2)));
        Send(new NodeCommand.CommitPlan(default));
        Advance(60);
        var dashboard = new DashboardModel(_session);
        dashboard.Update(_session.Current);

        Assert.All([MembershipSentences.DescribeCluster(_model), dashboard.Health], banner =>
        {
            Assert.Equal(HealthLevel.Warning, banner.Level);
            Assert.Contains("Each key has only 5 replicas.", banner.Text, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void Membership_changes_are_unavailable_without_gossip()
    {
        Start(configure: node => node with { Gossip = null });

        Assert.Equal(MembershipText.MembersFixed, _model.UnavailableReason);
    }

    private static NodeId GetOwner(HashRing ring, RingPosition position) => ring.PreferenceList(position, 1)[0];

    private static double SampleChangedShare(HashRing before, HashRing after) => Enumerable.Range(0, SampleCount)
        .Select(sample => new RingPosition((uint)(sample * RingPosition.Count / SampleCount)))
        .Average(position => GetOwner(before, position) == GetOwner(after, position) ? 0 : 1);

    private void Start(
        PartitionStrategy strategy = PartitionStrategy.RandomTokens, int tokens = 8,
        Func<NodeOptions, NodeOptions>? configure = null)
    {
        var demo = DemoFile.Create(DemoScenario.DefaultSeed, Quorum.Default);
        var node = configure?.Invoke(demo.Cluster.Node) ?? demo.Cluster.Node;
        var cluster = demo.Cluster with { Tokens = tokens, Ring = new RingOptions(strategy), Node = node };
        _session = _harness.Runs.Create(
            demo with { Cluster = cluster, Background = null, ManualActions = [] }, seed: null);
        Advance(3);
    }

    private void Send(NodeCommand command)
    {
        _ = _session.SendCommandAsync(A, command, TestContext.Current.CancellationToken);
        Advance(0.1);
    }

    private void Advance(double seconds)
    {
        var until = _session.Now + TimeSpan.FromSeconds(seconds);
        _session.Controls!.AdvanceTo(until, TestContext.Current.CancellationToken);
        _model.Update(_session, _session.Current.Head);
    }
}
