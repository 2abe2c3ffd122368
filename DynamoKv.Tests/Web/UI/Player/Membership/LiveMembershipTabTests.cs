// Tests the Membership tab on a real cluster.
using Bunit;
using DynamoKv.Tests.Live;

namespace DynamoKv.Tests.UI.Player.Membership;

public sealed class LiveMembershipTabTests : LivePageTestBase
{
    [Slow]
    [Fact]
    public async Task A_plan_warns_about_members_that_report_no_disk_space()
    {
        var page = await OpenAsync("/cluster/membership");

        await Harness[LocalNodeId].SendCommandAsync(
            LocalNodeId, new NodeCommand.StageLeave(default, LiveClusterHarness.N3), CancellationToken.None);

        var warning = page.WaitForElement(".plan-warning", Eventually.Timeout);
        Assert.Contains("enough disk space on n1, n2", warning.TextContent, StringComparison.Ordinal);
        Assert.Equal(2, page.FindAll(".disks li").Count);
    }

    [Slow]
    [Fact]
    public async Task A_plan_first_says_that_the_joining_node_did_not_respond()
    {
        var page = await OpenAsync("/cluster/membership");

        var join = new NodeCommand.StageJoin(default, LiveClusterHarness.N4, "http://n4", 8, null);
        await Harness[LocalNodeId].SendCommandAsync(LocalNodeId, join, CancellationToken.None);

        var warning = page.WaitForElement(".plan-warning", Eventually.Timeout);
        Assert.StartsWith("Node n4 did not respond.", warning.TextContent, StringComparison.Ordinal);
        Assert.DoesNotContain("delete keys", page.Markup, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Only_an_unreachable_member_can_be_removed_as_lost_and_only_after_unlocking()
    {
        var page = await OpenAsync("/cluster/membership");
        await page.InteractAsync(it => it.Find("[data-node=n3] button").Click());
        Assert.True(page.WaitForElement(".member-actions button").HasAttribute("disabled"));
        Assert.Empty(page.FindAll("form.loss"));

        Harness.Network.Isolate(LiveClusterHarness.N3);
        Assert.True(page.WaitForElement("form.loss button", Eventually.Timeout).HasAttribute("disabled"));

        await TypeClusterNameAsync(page);
        page.WaitForAssertion(() => Assert.False(page.Find("form.loss button").HasAttribute("disabled")));
    }
}
