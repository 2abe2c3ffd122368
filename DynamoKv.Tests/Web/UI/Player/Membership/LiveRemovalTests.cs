using Bunit;
using DynamoKv.Web.UI.Layout;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.UI.Player.Membership;

/// <summary>Tests that a real cluster's forms check a removal or an address, and show it before the commit.</summary>
public sealed class LiveRemovalTests : LivePageTestBase
{
    private const string CommitButton = ".plan-buttons button:first-child";

    private IRenderedComponent<Routes> _page = null!;

    [Slow]
    [Fact]
    public async Task A_mistaken_replacement_is_refused_and_changes_nothing()
    {
        Harness.StartNode(N4, founders: null);
        await OpenLostFormAsync();
        (string Name, string Address, string Error)[] mistakes =
        [
            ("", "http://n4", "Enter the replacement's name"),
            ("n4", "", "Enter the address"),
            ("n4", "http://n44", "n4 did not respond, so n3 was not replaced"),
            ("n5", "http://n4", "is n4, not n5"),
            ("n2", "http://n2", "n2 is already a member"),
        ];

        foreach (var (name, address, error) in mistakes)
        {
            await SubmitAsync("form.loss", "n3", name, address);
            WaitForText("form.loss [role=alert]", error);
        }

        Assert.Empty(_page.FindAll(".plan-buttons"));
        Assert.Equal([MemberPhase.Joined, MemberPhase.Joined, MemberPhase.Joined], await ReadPhasesAsync());
    }

    [Slow]
    [Fact]
    public async Task A_replacement_is_reviewed_and_then_committed()
    {
        Harness.StartNode(N4, founders: null);
        await OpenLostFormAsync();

        await SubmitAsync("form.loss", "n3", "n4", "http://n4");

        WaitForText(".cluster-health", "Planned: n3 is removed, n4 joins. Nothing moves until you commit.");
        WaitForText(".plan", "Removing n3 gives up the rows and hints");
        WaitForText(".plan", "joins from http://n4");
        Assert.Equal([MemberPhase.Joined, MemberPhase.Joined, MemberPhase.Joined], await ReadPhasesAsync());

        await _page.InteractAsync(it => it.Find(CommitButton).Click());
        await Harness.WaitUntilAsync(N1, _ => Harness[N1].Ring.HasMember(N4) && !Harness[N1].Ring.HasMember(N3));
    }

    [Slow]
    [Fact]
    public async Task A_planned_removal_can_be_discarded_and_ends_when_the_member_returns()
    {
        await OpenLostFormAsync();
        await SubmitAsync("form.loss", "n3");
        WaitForText(".cluster-health", "Planned: n3 is removed.");
        await _page.InteractAsync(it => it.Find(".plan-buttons button:last-child").Click());
        WaitForText(".health-warning .cluster-health", "n3 is unreachable.");

        await _page.InteractAsync(it => it.Find("[data-node=n3] button").Click());
        await SubmitAsync("form.loss", "n3");
        _page.WaitForElement(CommitButton, Eventually.Timeout);
        Harness.Network.Reconnect(N3);

        _page.WaitForAssertion(() => Assert.Empty(_page.FindAll(CommitButton)), Eventually.Timeout);
        Assert.Equal([MemberPhase.Joined, MemberPhase.Joined, MemberPhase.Joined], await ReadPhasesAsync());
    }

    [Slow]
    [Fact]
    public async Task A_join_that_waits_shows_its_address_and_accepts_another()
    {
        _page = await OpenAsync("/cluster/membership");
        await TypeClusterNameAsync(_page);
        await SendAsync(new NodeCommand.StageJoin(default, N4, "http://n44", 8, null));
        await SendAsync(new NodeCommand.CommitPlan(default));
        WaitForText(".cluster-health", "n4 does not respond at http://n44.");
        WaitForText(".plan", "'admin plan join n4 ADDRESS'");
        await Eventually.AssertAsync(
            async () => (await Harness[N1].QueryNodeStatusAsync(N1, CancellationToken.None))!.Membership.Wait!
                .Silent.Contains(N4),
            "n4 counts as silent");

        await SubmitAsync("form.join-address", "http://n4");
        WaitForText(".cluster-health", "Planned: the address of n4 changes to http://n4.");
        await _page.InteractAsync(it => it.Find(CommitButton).Click());

        await Harness.WaitUntilAsync(N2, _ => Harness[N2].GetAddress(N4) == "http://n4");
    }

    private async Task OpenLostFormAsync()
    {
        _page = await OpenAsync("/cluster/membership");
        await TypeClusterNameAsync(_page);
        Harness.Network.Isolate(N3);
        await Harness.WaitUntilAsync(N1, _ => new[] { N1, N2 }.All(
            node => Harness[N1].GetNodeStatus(node)?.Membership.Wait?.Silent.Contains(N3) == true));
        await _page.InteractAsync(it => it.Find("[data-node=n3] button").Click());
    }

    private async Task SubmitAsync(string form, params string[] fields)
    {
        _page.WaitForElement(form, Eventually.Timeout);
        foreach (var (index, text) in fields.Index())
        {
            await _page.InteractAsync(it => it.FindAll(form + " input")[index].Input(text));
        }

        await _page.InteractAsync(it => it.Find(form).Submit());
    }

    private void WaitForText(string selector, string text) => _page.WaitForAssertion(
        () => Assert.Contains(text, _page.Find(selector).TextContent, StringComparison.Ordinal), Eventually.Timeout);

    private Task<CommandAnswer> SendAsync(NodeCommand command) =>
        Harness[N1].SendCommandAsync(N1, command, CancellationToken.None);

    private async Task<IEnumerable<MemberPhase>> ReadPhasesAsync() =>
        (await Harness[N1].QueryNodeStatusAsync(N1, CancellationToken.None))!.Membership.Members
            .Select(member => member.Record.Phase);
}
