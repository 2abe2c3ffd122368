// Tests the controls of the Membership tab on a simulated cluster.
using Bunit;
using DynamoKv.Web.UI.Cluster;
using DynamoKv.Web.UI.Player.Membership;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Player.Membership;

public sealed class MembershipTabTests : ComponentTestBase
{
    private const string CommitButton = ".plan-buttons button:first-child";

    private SimulatedCluster _cluster = null!;
    private IRenderedComponent<ClusterPage> _page = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _cluster = StartCluster(5);
        _cluster.Advance(3);
        BunitContext.Services.GetRequiredService<NavigationManager>()
            .NavigateTo($"cluster/membership?run={_cluster.Session.Name}");
        _page = BunitContext.Render<ClusterPage>();
    }

    [Fact]
    public void A_crashed_member_is_down_before_gossip_notices()
    {
        _cluster.Crash("C");
        Click("[data-node=C] button");

        Assert.Equal("✕ Down", Read("[data-node=C] .member-state"));
        Assert.Empty(_page.FindAll("form.loss"));
    }

    [Theory]
    [InlineData("", "F joins, with 8 tokens")]
    [SlowData("150", "F joins, with 150 tokens")]
    public async Task A_join_is_previewed_and_then_committed(string tokens, string change)
    {
        Click("#add-member");
        await _page.InteractAsync(it => it.Find(".join-tokens input").Input(tokens));
        await CompleteAsync(() => _page.Find(".members form").SubmitAsync());

        Assert.Equal("Planned: F joins. Nothing moves until you commit.", Read(".cluster-health"));
        Assert.Equal(change, Read(".plan li"));
        Assert.Equal("▲ Will join", Read(".members tbody tr:first-child .member-state"));
        Assert.Matches("^F owns", _page.Find(".ring-after .arc-changed").ParentElement!.TextContent);
        var (shares, routes) = (Read("[data-node=F] .member-share"), ReadRoutes());
        Assert.NotEmpty(routes);

        await PressAsync(".transfers button");
        await PressAsync(CommitButton);
        Advance(10);
        Assert.Equal(routes, ReadRoutes());
        Assert.Matches("^paused", Read(".transfer-state"));

        await PressAsync(".transfers button");
        Advance(20);
        Assert.Equal(shares, "0% → " + Read("[data-node=F] .member-share"));
        Assert.Equal(MembershipText.TransfersNone, Read(".transfers .quiet"));
        Assert.Empty(_page.FindAll(".ring-after"));
    }

    [Fact]
    public async Task A_leave_is_staged_on_another_member_and_can_be_discarded()
    {
        await PlanLeaveAsync("A");
        Assert.Equal(new NodeId("A"), Assert.Single(FindPlan("B")!.Leaving));
        Assert.EndsWith("→ 0%", Read("[data-node=A] .member-share"), StringComparison.Ordinal);

        await PressAsync(".plan-buttons button:last-child");
        Assert.Null(FindPlan("B"));
        Assert.Empty(_page.FindAll(".ring-after"));
    }

    [Fact]
    public async Task A_staged_change_does_not_send_the_user_to_the_node_that_stores_the_plan()
    {
        await PlanLeaveAsync("A");

        var notice = Assert.Single(BunitContext.Services.GetRequiredService<MudBlazor.ISnackbar>().ShownSnackbars);
        Assert.Equal(MembershipText.ReviewPlan, notice.Message);
    }

    [Fact]
    public async Task A_plan_is_staged_on_the_selected_member()
    {
        await _page.InteractAsync(it => it.Find(".plan select").Change("D"));
        await PlanLeaveAsync("E");

        Assert.NotNull(FindPlan("D"));
    }

    [Fact]
    public async Task A_plan_that_changed_after_it_was_shown_is_not_committed()
    {
        await PlanLeaveAsync("E");

        await CompleteAsync(() =>
        {
            var leave = new NodeCommand.StageLeave(default, new NodeId("D"));
            _ = _cluster.Session.SendCommandAsync(new NodeId("A"), leave, TestContext.Current.CancellationToken);
            return _page.Find(CommitButton).ClickAsync(new());
        });

        Assert.Equal(2, FindPlan("A")?.Leaving.Length);
    }

    [Theory]
    [InlineData("[type=text]", "no good", 1, "“no good” is not a valid node name")]
    [InlineData("[type=text]", "n", 70, "70.*63")]
    [InlineData("[type=number]", "0", 1, "between 1 and 65,536")]
    public async Task An_invalid_join_shows_an_error_and_keeps_the_input(
        string input, string part, int repeats, string error)
    {
        var text = string.Concat(Enumerable.Repeat(part, repeats));
        Click("#add-member");
        await _page.InteractAsync(it => it.Find(".members " + input).Input(text));
        await CompleteAsync(() => _page.Find(".members form").SubmitAsync());

        Assert.Matches(error, Read(".members [role=alert]"));
        Assert.Equal(text, _page.Find(".members " + input).GetAttribute("value"));
        Assert.Null(FindPlan("A"));
    }

    [Theory]
    [InlineData("10.0.0.5:8081")]
    [InlineData("htp://node-4:8081")]
    [InlineData("http://node-4:8081/path")]
    public void An_invalid_address_is_named_before_any_command_is_sent(string address)
    {
        var joins = new List<NodeCommand.StageJoin>();
        var form = BunitContext.Render<JoinNodeForm>(with => with
            .Add(it => it.SuggestedName, "F").Add(it => it.DefaultTokenCount, 8).Add(it => it.SuggestedRack, "east")
            .Add(it => it.NeedsAddress, true).Add(it => it.OnJoin, joins.Add));

        form.Interact(it => it.FindAll("input")[1].Input(address));
        form.Interact(it => it.Find("form").Submit());

        Assert.Equal(
            TextTemplate.Format(MembershipText.InvalidAddress, address), form.Find("[role=alert]").TextContent);
        Assert.Empty(joins);
    }

    [Theory]
    [InlineData("", "west")]
    [InlineData(" north ", "north")]
    public async Task With_racks_a_node_joins_the_typed_rack_or_the_smallest_one(string typed, string expected)
    {
        _cluster = new SimulatedCluster(Harness.Runs, 3, isSloppy: true, cluster => cluster with
        {
            Racks = [("east", cluster.Nodes[..2]), ("west", cluster.Nodes[2..])],
        });
        _cluster.Advance(3);
        await _page.InvokeAsync(() => BunitContext.Services.GetRequiredService<NavigationManager>()
            .NavigateTo($"cluster/membership?run={_cluster.Session.Name}"));

        Click("#add-member");
        await _page.InteractAsync(it => it.Find(".join-rack input").Input(typed));
        await CompleteAsync(() => _page.Find(".members form").SubmitAsync());

        Assert.Equal(expected, Assert.Single(FindPlan("A")!.Staged).Rack);
    }

    [Fact]
    public void A_replacement_is_planned_only_after_typing_the_lost_members_name()
    {
        var commands = new List<NodeCommand>();
        var form = BunitContext.Render<LostMemberForm>(with => with
            .Add(it => it.LostMember, MemberRecord.Founder(new RingMember(new NodeId("C"))))
            .Add(it => it.PlanRemoval, command =>
            {
                commands.Add(command);
                return Task.FromResult<string?>(null);
            }));
        form.Interact(it => it.Find("form").Submit());
        Assert.Equal("Type C to confirm.", form.Find("[role=alert]").TextContent);
        Assert.Empty(commands);

        form.Interact(it => it.FindAll("input")[0].Input("C"));
        form.Interact(it => it.FindAll("input")[1].Input("G"));
        form.Interact(it => it.FindAll("input")[2].Input("http://127.0.0.1:9"));
        form.Interact(it => it.Find("form").Submit());
        var lost = Assert.IsType<NodeCommand.ForgetMember>(Assert.Single(commands));
        Assert.Equal(("C", "G", "http://127.0.0.1:9"), (lost.Node.Value, lost.By!.Node.Value, lost.By.Address));
    }

    private MembershipPlan? FindPlan(string node) => _cluster.Session.GetNodeStatus(new NodeId(node))!.Membership.Plan;

    private string Read(string selector) => _page.Find(selector).TextContent.Trim();

    private string[] ReadRoutes() =>
        [.. _page.FindAll(".way").Select(route => route.TextContent).Order(StringComparer.Ordinal)];

    private void Click(string selector)
    {
        _page.Interact(it => it.Find(selector).Click());
        _page.Render();
    }

    private Task PlanLeaveAsync(string node)
    {
        Click($"[data-node={node}] button");
        return PressAsync(".member-actions button");
    }

    private Task PressAsync(string selector) => CompleteAsync(() => _page.Find(selector).ClickAsync(new()));

    /// <summary>Advances the simulation until the nodes have answered the commands of an action.</summary>
    private async Task CompleteAsync(Func<Task> action)
    {
        var running = _page.InvokeAsync(action);
        await Eventually.AssertAsync(
            () =>
            {
                Advance(0.05);
                return Task.FromResult(running.IsCompleted);
            },
            "the nodes answer");
        await running;
        Advance(0.1);
    }

    private void Advance(double seconds)
    {
        _cluster.Advance(seconds);
        _page.Render();
    }
}
