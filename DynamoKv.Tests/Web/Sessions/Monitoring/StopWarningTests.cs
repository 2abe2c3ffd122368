using DynamoKv.Web.Sessions.Monitoring;
using static DynamoKv.Tests.Sessions.Monitoring.NodeSnapshotFactory;

namespace DynamoKv.Tests.Sessions.Monitoring;

/// <summary>Tests the warning that the quorums tolerate no stopped member.</summary>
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

    private static string? FindWarning(int members, Quorum quorum, bool isSloppy)
    {
        var ring = HashRing.Build(
            Enumerable.Range(1, members).Select(number => new RingMember(new NodeId($"n{number}"), 8)),
            new RingOptions());
        var status = CreateSnapshot() with { Placement = new Placement(ring, null, 1) { Quorum = quorum } };
        return StopSafety.FindQuorumWarning(
            new Dictionary<NodeId, NodeSnapshot?> { [NodeA] = status },
            new NodeOptions { Handoff = new HandoffOptions { IsSloppy = isSloppy } });
    }
}
