// Tests the log messages about the status of other members and about the node's own membership.
using DynamoKv.Engine.Node.Reaping;
using DynamoKv.Engine.Node.WallClocks;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Telemetry;
using Microsoft.Extensions.Logging;
using static DynamoKv.Tests.Sessions.Monitoring.NodeSnapshotFactory;

namespace DynamoKv.Tests.Hosting.Telemetry;

public sealed class MemberStatusLogTests : IDisposable
{
    private readonly RecordingLoggerProvider _log = new();
    private readonly AdjustableTimeProvider _time = new();
    private readonly ILoggerFactory _loggerFactory;

    public MemberStatusLogTests() => _loggerFactory = LoggerFactory.Create(builder => builder.AddProvider(_log));

    public void Dispose() => _loggerFactory.Dispose();

    [Fact]
    public void A_down_member_is_logged_only_once()
    {
        var notice = new ClusterHealthLogger(_loggerFactory.CreateLogger<ClusterHealthLogger>(), _time);
        var peerDown = CreateSnapshot((NodeB, PeerStatus.Down, MemberPhase.Joined)) with
        {
            Reaping = new ReapBlockers([NodeB], Instant.Zero),
        };
        notice.Update(peerDown);
        notice.Update(peerDown);
        Assert.Collection(
            _log.Messages,
            line => Assert.StartsWith("Node b is down", line, StringComparison.Ordinal),
            line => Assert.StartsWith("Tombstone reaping is waiting for b", line, StringComparison.Ordinal));

        notice.Update(CreateSnapshot((NodeB, PeerStatus.Up, MemberPhase.Joined)));
        Assert.Equal(4, _log.Messages.Length);
    }

    [Theory]
    [InlineData(2, "will store writes for that node as hints")]
    [InlineData(3, "no hints will be stored")]
    public void Member_down_warning_mentions_hints_only_if_a_fallback_node_exists(int replicas, string expected)
    {
        var snapshot = CreateSnapshot((NodeB, PeerStatus.Up, MemberPhase.Joined), (NodeC, PeerStatus.Down, MemberPhase.Joined));
        var placement = snapshot.Placement! with { Quorum = new Quorum(replicas, 1, 1) };
        new ClusterHealthLogger(_loggerFactory.CreateLogger<ClusterHealthLogger>(), _time).Update(snapshot with { Placement = placement });

        Assert.Contains(expected, Assert.Single(_log.Messages), StringComparison.Ordinal);
    }

    [Fact]
    public void Clock_skew_is_logged_when_it_starts_and_when_it_ends()
    {
        var logger = new ClusterHealthLogger(_loggerFactory.CreateLogger<ClusterHealthLogger>(), _time);
        foreach (var seconds in new[] { 1, -90, -91, 1, 2 })
        {
            var clocks = new ClockStatus([new PeerClock(NodeB, TimeSpan.FromSeconds(seconds))], seconds < 0);
            logger.Update(CreateSnapshot((NodeB, PeerStatus.Up, MemberPhase.Joined)) with { Clocks = clocks });
        }

        Assert.Collection(
            _log.Messages,
            line => Assert.Matches("b is 90 seconds behind.*reaping is suspended", line),
            line => Assert.Contains("no longer detects a clock problem", line, StringComparison.Ordinal));
    }

    [Fact]
    public void Members_that_never_respond_are_logged_after_a_startup_grace_period()
    {
        var settings = new NodeSettings(NodeA, "http://a", 1, null);
        var notice = new UnreachedMemberLogger(_loggerFactory.CreateLogger<UnreachedMemberLogger>(), settings, _time);
        var startedAt = new Instant(AdjustableTimeProvider.StartTime.ToUnixTimeMilliseconds() * 1000);
        NodeSnapshot Seen(PeerStatus b, PeerStatus c) =>
            CreateSnapshot((NodeB, b, MemberPhase.Joined), (NodeC, c, MemberPhase.Joined)) with { StartedAt = startedAt };

        notice.Update(Seen(PeerStatus.Unknown, PeerStatus.Unknown));
        Assert.Empty(_log.Messages);

        _time.Advance(TimeSpan.FromSeconds(30));
        notice.Update(Seen(PeerStatus.Unknown, PeerStatus.Unknown));
        notice.Update(Seen(PeerStatus.Unknown, PeerStatus.Unknown));
        notice.Update(Seen(PeerStatus.Up, PeerStatus.Unknown));
        notice.Update(Seen(PeerStatus.Up, PeerStatus.Up));
        Assert.Collection(
            _log.Messages,
            line => Assert.Contains("any other member (b, c)", line, StringComparison.Ordinal),
            line => Assert.Contains("has not heard from c ", line, StringComparison.Ordinal),
            line => Assert.Contains("heard from all members", line, StringComparison.Ordinal));
    }

    [Fact]
    public void Node_logs_once_when_it_is_removed_and_once_when_it_rejoins()
    {
        var notice = new FormerMemberLogger(_loggerFactory.CreateLogger("node"), NodeA);
        var member = MemberRecord.Founder(new RingMember(NodeA));
        MemberPhase[] phases = [MemberPhase.Joined, MemberPhase.Leaving, MemberPhase.Removed, MemberPhase.Removed, MemberPhase.Joining];
        foreach (var phase in phases)
        {
            notice.Update([member with { Phase = phase }]);
        }

        Assert.Collection(
            _log.Messages,
            line => Assert.StartsWith("Node a is no longer a member", line, StringComparison.Ordinal),
            line => Assert.StartsWith("Node a is a member", line, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(PeerStatus.Up, MemberPhase.Joined, "^Node b is reachable")]
    [InlineData(PeerStatus.Down, MemberPhase.Removed, "^Node b .*no longer a member")]
    public void Removed_member_is_not_logged_as_reachable_again(PeerStatus status, MemberPhase phase, string pattern)
    {
        var notice = new ClusterHealthLogger(_loggerFactory.CreateLogger<ClusterHealthLogger>(), _time);

        notice.Update(CreateSnapshot((NodeB, PeerStatus.Down, MemberPhase.Joined)));
        notice.Update(CreateSnapshot((NodeB, status, phase)));

        Assert.Matches(pattern, _log.Messages[^1]);
    }
}
