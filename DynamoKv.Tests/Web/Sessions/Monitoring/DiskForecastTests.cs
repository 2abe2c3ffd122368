using DynamoKv.Web.Sessions.Monitoring;
using static DynamoKv.Tests.Sessions.Monitoring.NodeSnapshotFactory;

namespace DynamoKv.Tests.Sessions.Monitoring;

/// <summary>Tests the estimates of disk space for a plan. Sizes are in MiB.</summary>
public sealed class DiskForecastTests
{
    private static readonly NodeId NodeD = new("d"), NodeE = new("e");

    // Node d leaves a cluster of four in which every node has three quarters of the keys.
    private static readonly ImmutableArray<ReplicaGain> Leave =
    [
        new(NodeA, 0.75, 0.25, Stays: true), new(NodeB, 0.75, 0.25, Stays: true), new(NodeC, 0.75, 0.25, Stays: true),
        new(NodeD, 0.75, 0, Stays: false),
    ];

    [Theory]
    [InlineData(500, false)]
    [InlineData(140, false)]
    [InlineData(139, true)] // Less than a tenth of the database would be left.
    [InlineData(60, true)]
    public void A_member_could_fill_if_too_little_space_remains(long free, bool couldFill)
    {
        var forecast = DiskForecast.Create(Leave, node => CreateDisk(data: 300, free: node == NodeB ? free : 500));

        Assert.Equal([NodeA, NodeB, NodeC], forecast.Members.Select(member => member.Node));
        Assert.Equal((free - 100) << 20, forecast.Members[1].FreeBytesAfter);
        Assert.Equal(couldFill, forecast.Members[1].CouldFill);
        Assert.Matches(couldFill ? "^The disk of b could fill. It will receive about 100 MiB" : "^$", forecast.Warning);
    }

    [Fact]
    public void A_member_that_is_rebuilding_does_not_lower_the_estimate()
    {
        var forecast = DiskForecast.Create(Leave, node => CreateDisk(data: node == NodeC ? 0 : 300, free: 500));

        Assert.All(forecast.Members, member => Assert.Equal(100L << 20, member.IncomingBytes));
    }

    [Fact]
    public void The_space_of_a_member_that_reports_none_is_unknown()
    {
        var forecast = DiskForecast.Create(Leave, node => node == NodeB ? null : CreateDisk(data: 300, free: 500));

        Assert.Equal(new DiskEstimate(NodeB, Usage: null, 100L << 20), forecast.Members[1]);
        Assert.Null(forecast.Members[1].CouldFill);
        Assert.StartsWith(
            "It is unknown whether there is enough disk space on b.", forecast.Warning, StringComparison.Ordinal);
        Assert.DoesNotContain("delete keys", forecast.Warning, StringComparison.Ordinal);
    }

    [Fact]
    public void A_join_is_not_estimated_if_no_replica_reports_its_size()
    {
        ImmutableArray<ReplicaGain> join = [new(NodeA, 1, 0, Stays: true), new(NodeB, 0, 1, Stays: true)];

        var forecast = DiskForecast.Create(join, node => node == NodeA ? null : CreateDisk(data: 0, free: 500));

        Assert.Null(forecast.Members[1].FreeBytesAfter);
        Assert.Contains("disk space on b.", forecast.Warning, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(1200, true)]
    [InlineData(500, false)] // The volume cannot hold the data of two members.
    public void Members_that_may_share_a_volume_must_fit_together(long volumeUsed, bool warns)
    {
        var disk = CreateDisk(data: 300, free: 250) with { VolumeUsedBytes = volumeUsed << 20 };

        var forecast = DiskForecast.Create(Leave, _ => disk);

        Assert.All(forecast.Members, member => Assert.False(member.CouldFill));
        Assert.Matches(warns ? "^If a, b, c share a volume, .* about 300 MiB.*\nA full disk" : "^$", forecast.Warning);
    }

    [Fact]
    public void Lost_ranges_do_not_offset_gained_ones()
    {
        var (current, next) = (BuildRing(NodeA, NodeB, NodeC, NodeD), BuildRing(NodeA, NodeB, NodeC, NodeE));
        var change = new Placement(current, next, 1);

        var gain = ReplicaGain.Of(change)[0];

        var (share, moves) = (PlannedShare.Of(current, 3, next, 3)[0], RangeMoves.Of(change));
        var incoming = moves.Where(move => move.Target == NodeA).Sum(move => move.Length);
        Assert.Equal((double)incoming / RingPosition.Count, gain.Gained, 9);
        Assert.Equal(share.CopiesBefore, gain.Held, 9);
        Assert.True(gain.Gained > share.CopiesAfter - share.CopiesBefore + 0.01);
    }

    [Theory]
    [InlineData(3, 1, 3, 0)] // Every replica copies from the others, but gains no range.
    [InlineData(4, 2, 3, 1)] // A new replica copies each range from three sources, and stores it once.
    public void A_quorum_change_counts_each_new_replica_once(int n, int r, int w, double copies)
    {
        var planner = CreateSnapshot(
            [.. new[] { NodeB, NodeC, NodeD }.Select(node => (node, PeerStatus.Up, MemberPhase.Joined))]);

        var gains = ReplicaGain.Of(planner, new MembershipPlan([], [], []) { Quorum = new Quorum(n, r, w) });

        Assert.Equal(copies, gains.Sum(gain => gain.Gained), 9);
    }

    private static HashRing BuildRing(params NodeId[] nodes) =>
        HashRing.Build(nodes.Select(node => new RingMember(node, 64)), new RingOptions());

    /// <summary>Returns a volume that holds only one node's data.</summary>
    private static DiskUsage CreateDisk(long data, long free) =>
        new(data << 20, free << 20, VolumeBytes: 2L << 30, VolumeUsedBytes: data << 20, IsLow: false);
}
