using Bunit;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Tests.UI.Lab;

/// <summary>Tests that the Lab stops showing and offering a node that has left the cluster.</summary>
public sealed class DepartedNodeTests : LabTestBase
{
    private static readonly string[] Members = ["A", "B", "C", "E"];

    [Slow]
    [Fact]
    public async Task A_departed_node_has_no_card_and_is_not_offered()
    {
        Open("/lab/main?k=cart:home");
        Page.OpenMenu("request-options");
        Page.Interact(page => page.Find("#request-options select").Change("D"));
        Harness.Controls.Apply(new LeaveAction(new NodeId("D")));
        await AdvanceAsync(60);

        Page.WaitForAssertion(() => Assert.Equal(Members.Length, Read(".ring-surface .node").Length));
        Assert.Equal(Members, Read("#request-options select:not([title]) option")[1..]);
        Assert.DoesNotContain("via D", Read("[aria-controls=request-options]")[0], StringComparison.Ordinal);

        Page.OpenMenu("lab-faults");
        Assert.Equal(Members, Read($"#lab-faults [aria-label='{LabControlText.IsolateNode}'] button"));

        Page.Interact(page => page.Find(".ring-surface .node").Click());
        Page.Interact(page => page.FindAll(".node-menu button")[^1].Click());
        Assert.Equal(Members[1..], Read(".node-menu label"));

        Page.OpenDrawer(LabControlText.TabFaults);
        Assert.Equal(Members.Length, Read(".partition-row input").Length);

        Page.OpenDrawer(LabControlText.TabNodes);
        Assert.Equal(Members.Length, Read(".node-row").Length);
        Page.Interact(page => page.Find(".departed-nodes button").Click());
        Assert.All(
            new[] { "Get", "Put", NodeToolText.Isolate },
            label => Assert.Equal(
                "D has left the cluster.",
                Page.FindAll(".tool-button[disabled]").Single(one => one.TextContent == label).GetAttribute("title")));
    }

    [Slow]
    [Fact]
    public async Task A_lesson_does_not_offer_a_departed_node_for_a_partition()
    {
        Open("/lab/main?k=cart:home");
        Harness.Controls.Apply(new LeaveAction(new NodeId("D")));
        await AdvanceAsync(60);
        Page.WaitForAssertion(() => Assert.Equal(Members.Length, Read(".ring-surface .node").Length));

        var controls = BunitContext.Render<LessonNetworkControls>(parameters => parameters
            .Add(one => one.Allowed, [ActKind.Partition])
            .Add(one => one.Context, Page.FindComponent<RingView>().Instance.Context));

        Assert.Equal(Members, controls.FindAll("label.tick").Select(label => label.TextContent.Trim()));
    }
}
