using DynamoKv.Engine.Node.MembershipChanges;

namespace DynamoKv.Tests.Node.MembershipChanges;

/// <summary>Tests the English summary of a cluster change plan.</summary>
public sealed class MembershipPlanFormatterTests
{
    private static readonly NodeId A = new("a");
    private static readonly NodeId B = new("b");

    [Fact]
    public void Summary_uses_singular_for_one_node_and_plural_for_several() => Assert.Equal(
        "Node a will join the cluster. Nodes a, b will leave the cluster.", MembershipPlanFormatter.FormatSummary([A], [A, B], null, 3));

    [Fact]
    public void Summary_includes_the_new_quorum_and_its_risks() => Assert.Equal(
        "Nodes a, b will join the cluster. The cluster will use N = 3, R = 1 and W = 1. "
        + "Reads may miss the latest write, and a single disk failure can lose an acknowledged write.",
        MembershipPlanFormatter.FormatSummary([A, B], [], new Quorum(3, 1, 1), 3));

    [Theory]
    [InlineData(3, 2, "reads")]
    [InlineData(2, 3, "writes")]
    [InlineData(3, 3, "reads and writes")]
    public void Warns_about_operations_that_need_every_member(int read, int write, string failing) => Assert.Matches(
        $"3 members .* so {failing} will fail", Assert.Single(MembershipPlanFormatter.GetQuorumWarnings(new Quorum(3, read, write), members: 3)));
}
