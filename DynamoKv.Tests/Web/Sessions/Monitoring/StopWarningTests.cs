using DynamoKv.Web.Sessions.Monitoring;
using static DynamoKv.Tests.Sessions.Monitoring.NodeSnapshotFactory;

namespace DynamoKv.Tests.Sessions.Monitoring;

/// <summary>Tests the advice on stopping any member, or the named ones.</summary>
public sealed class StopWarningTests
{
    [Theory]
    [InlineData(3, 3, 2, 3, 0, true, "writes")]
    [InlineData(3, 3, 3, 2, 0, true, "reads")]
    [InlineData(3, 1, 1, 1, 0, true, "reads")]
    [InlineData(2, 3, 2, 2, 0, true, "reads and writes")]
    [InlineData(1, 3, 2, 2, 0, true, "reads and writes")]
    [InlineData(5, 3, 2, 3, 0, false, "writes")]
    [InlineData(5, 3, 2, 3, 3, true, "writes")]
    public void Warning_names_the_requests_that_would_fail(
        int members, int n, int r, int w, int pw, bool isSloppy, string failing) =>
        Assert.Contains(
            $"unavailable for {failing}, because", FindWarning(members, new Quorum(n, r, w, 0, pw), isSloppy),
            StringComparison.Ordinal);

    [Theory]
    [InlineData(3, 2, true)]
    [InlineData(3, 2, false)]
    [InlineData(5, 3, true)]
    public void Quorums_that_tolerate_a_stop_cause_no_warning(int members, int w, bool isSloppy) =>
        Assert.Null(FindWarning(members, new Quorum(3, 2, w), isSloppy));

    [Fact]
    public void Full_disk_makes_it_unsafe_to_stop_the_other_members()
    {
        var forecast = Create(3, Quorum.Default, status => status with { IsDiskFull = status.Self.Value == "n3" });

        Assert.Equal(
            "It is not safe to stop n1 or n2. Without n1, no key can be written, because the disk of n3 is full.",
            forecast.FindWarning()?.Message);
        Assert.Equal((StopVerdict.NotYet, StopVerdict.Safe), (Check(forecast, "n2"), Check(forecast, "n3")));
        Assert.Equal(new NodeId("n3"), Assert.Single(forecast.FindUnwritableMembers()));
    }

    [Theory]
    [InlineData(3, "n1,n2", StopVerdict.Never)]
    [InlineData(5, "n1,n2", StopVerdict.Safe)]
    [InlineData(5, "n1,n2,n3", StopVerdict.Never)]
    public void Several_members_can_stop_while_every_key_keeps_a_replica_and_a_quorum(
        int members, string names, object verdict) =>
        Assert.Equal(verdict, Check(Create(members, Quorum.Default, status => status), names));

    private static StopVerdict Check(StopForecast forecast, string names) =>
        forecast.Check([.. names.Split(',').Select(name => new NodeId(name))], []).Verdict;

    private static string? FindWarning(int members, Quorum quorum, bool isSloppy) =>
        Create(members, quorum, status => status, isSloppy).FindWarning()?.Message;

    private static StopForecast Create(
        int members, Quorum quorum, Func<NodeSnapshot, NodeSnapshot> change, bool isSloppy = true)
    {
        var ring = HashRing.Build(
            Enumerable.Range(1, members).Select(number => new RingMember(new NodeId($"n{number}"), 64)),
            new RingOptions());
        var status = CreateSnapshot() with { Placement = new Placement(ring, null, 1) { Quorum = quorum } };
        return new StopForecast(
            new(new NodeOptions { Handoff = new HandoffOptions { IsSloppy = isSloppy } }, ProtocolProfile.Production),
            ring.Members.ToDictionary(one => one.Id, NodeSnapshot? (one) => change(status with { Self = one.Id })), []);
    }
}
