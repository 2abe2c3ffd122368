using Bunit;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.UI.Lab;
using DynamoKv.Web.UI.Lab.Controls;
using DynamoKv.Web.UI.Player.Playback;
using DynamoKv.Web.UI.Views.Nodes;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Lab;

/// <summary>Tests that each control of the Lab takes effect and is recorded.</summary>
public sealed class ClusterControlsTests : LabTestBase
{
    [Fact]
    public void Another_run_starts_without_the_open_join_form()
    {
        Open();
        Page.OpenDrawer(LabControlText.TabCluster);
        Page.Interact(page => page.Find("#add-member").Click());
        Page.WaitForElement(".members form");

        Page.Interact(_ => Workspace.Forker.OpenNewRun());

        Page.WaitForAssertion(() => Assert.Empty(Page.FindAll(".members form")));
        Assert.Single(Page.FindAll("#add-member"));
    }

    [Fact]
    public async Task A_node_joins_and_leaves_with_one_click_each()
    {
        Open();
        Page.Interact(page => page.Find($"[aria-label='{LabControlText.AddNode}']").Click());
        await AdvanceAsync(0.1);
        Assert.Equal(6, Page.FindAll(".band-next").Count);
        await AdvanceAsync(30);
        Assert.Equal(6, Harness.Main.Ring.Members.Length);
        Assert.NotEmpty(Harness.Main.Current.Head.Nodes[new NodeId("F")].Rows);
        Page.Interact(page => page.Find($"[aria-label='{LabControlText.RemoveNode}']").Click());
        await AdvanceAsync(30);
        Assert.Equal("ABCDE", string.Concat(Harness.Main.Ring.Members.Select(member => member.Id)));
    }

    [Slow]
    [Theory]
    [InlineData(true, 6)]
    [InlineData(false, 4)]
    public async Task A_quick_second_click_says_that_the_first_change_is_in_progress(bool adds, int expected)
    {
        Open();
        var button = $"[data-repeatable][aria-label='{(adds ? LabControlText.AddNode : LabControlText.RemoveNode)}']";
        Page.Interact(page =>
        {
            page.Find(button).Click();
            page.Find(button).Click();
        });
        await AdvanceAsync(30);
        Assert.Equal(expected, Harness.Main.Ring.Members.Length);
        Assert.Contains(
            BunitContext.Services.GetRequiredService<MudBlazor.ISnackbar>().ShownSnackbars,
            notice => notice.Message!.Contains("change is in progress", StringComparison.Ordinal));
    }

    [Slow]
    [Theory]
    [InlineData("N, replicas", 1, "N 1 · R 1 · W 1")]
    [InlineData("N, replicas", 5, "N 5 · R 2 · W 2")]
    [InlineData("W, write quorum", 3, "N 3 · R 2 · W 3")]
    public async Task A_new_quorum_applies_to_the_next_request(string row, int value, string label)
    {
        Open();
        await ChooseAsync("lab-quorum", row, $"{value}");
        await AdvanceAsync(30);
        Page.Interact(page => page.Find("#request-value").Focus());
        Page.Interact(page => page.Find(".request-form").Submit());
        await AdvanceAsync(2);
        Assert.Equal([label], Read("[aria-controls=lab-quorum]"));
        Assert.Equal([$"✓ W = {label[^1]} reached"], Read(".meter-label"));
        Assert.Equal(label[2] - '0', Read(".meter-slot").Length);
    }

    [Slow]
    [Fact]
    public async Task A_limit_on_bandwidth_moves_between_nodes_and_can_be_lifted()
    {
        Open();
        string[] ListLimitedNodes() =>
        [
            .. Harness.Main.Current.Head.Faults.Values
                .Select(fault => (fault.Link!.Sender ?? fault.Link.Receiver)!.Value.Value),
        ];

        await ChooseAsync("lab-network", "Bandwidth of A", "16 kbit/s");
        Assert.Equal(["A", "A"], ListLimitedNodes());
        await ChooseAsync("lab-network", LabControlText.LimitedNode, "C");
        Assert.Equal(["C", "C"], ListLimitedNodes());
        await ChooseAsync("lab-network", "Bandwidth of C", LabControlText.Unlimited);

        Assert.Empty(ListLimitedNodes());
    }

    [Fact]
    public async Task Changes_follow_the_cursor_and_replay_from_a_link()
    {
        Open();
        var before = Harness.Main.LastEvent;
        await ChooseAsync("lab-load", LabControlText.Rate, "20");
        await ChooseAsync("lab-network", LabControlText.AddedDelay, "100 ms");
        await ChooseAsync("lab-network", LabControlText.Loss, "5%");
        await ChooseAsync("lab-faults", LabControlText.CrashNode, "C");
        Assert.Equal(["160 ms, 5% loss", "Load 20/s", "Faults: 2"], Read(".lab-settings [aria-controls]")[2..]);

        var recipes = BunitContext.Services.GetRequiredService<RunRecipeConverter>();
        var file = recipes.ToScenario(RunLink.Parse("lab/main?" + recipes.GetShareQueryString(Harness.Main)).Recipe);
        var copy = Harness.Runs.Create(file, null);
        copy.Controls!.AdvanceTo(Harness.Main.Now, TestContext.Current.CancellationToken);
        Assert.Equal(Harness.Main.ReadLog(1, 99_999).Select(entry => entry.At), copy.ReadLog(1, 99_999)
            .Select(entry => entry.At));

        Page.Interact(page => page.Find(".scrub input").Change($"{before - 1}"));
        Assert.Equal(["Latency 60 ms", "Load 2/s", "Faults"], Read(".lab-settings [aria-controls]")[2..]);
    }

    [Slow]
    [Fact]
    public async Task A_new_run_keeps_the_old_run_and_the_other_settings()
    {
        Open();
        await ChooseAsync("lab-load", LabControlText.Rate, "5");
        await ChooseAsync("lab-quorum", LabControlText.QuorumKind, LabControlText.Strict);
        await ChooseAsync("lab-network", LabControlText.BaseLatency, "5 ms");
        await ChooseAsync("lab-nodes", LabControlText.NodesLabel, "12");
        Assert.Equal(["12 nodes", "N 3 · R 2 · W 2 strict", "Latency 5 ms", "Load 5/s", "Faults"],
            Read(".lab-settings [aria-controls]"));
        Assert.Equal([5, 5, 5, 12], Harness.Runs.All.Select(run => run.Ring.Members.Length).Order());
    }

    [Slow]
    [Fact]
    public async Task A_new_run_starts_with_either_protocol_and_later_runs_keep_it()
    {
        Open();
        await ChooseAsync("lab-nodes", LabControlText.Protocol, "As real nodes");
        await ChooseAsync("lab-quorum", LabControlText.QuorumKind, LabControlText.Strict);
        await ChooseAsync("lab-nodes", LabControlText.Protocol, "As in the paper");

        var bars = Harness.Runs.All.Where(run => run.Name != Harness.Main.Name)
            .OrderBy(run => run.Name, StringComparer.Ordinal)
            .Select(run => BunitContext.Render<LabRunBar>(with => with.Add(bar => bar.Session, run)));
        Assert.Equal(
            ["Protocol: as real nodes", "Protocol: as real nodes", "Protocol: as in the paper"],
            bars.Select(bar => bar.Find(".run-protocol").TextContent));
    }

    [Slow]
    [Fact]
    public async Task A_new_run_does_not_show_the_caption_of_the_old_run()
    {
        Open();
        var old = Read(".caption-words").Single();
        await ChooseAsync("lab-nodes", LabControlText.NodesLabel, "50");
        Assert.DoesNotContain(old, Read(".caption-words"));
    }

    [Slow]
    [Fact]
    public async Task The_load_of_named_clients_changes_in_a_new_run()
    {
        var run = Harness.Runs.Create(
            ScenarioReader.Require("dynamokv: 1\nname: own\nuntil: 1h\nworkload: { clients: 1 }"), null);
        Open($"/lab/{run.Name}");
        await ChooseAsync("lab-load", LabControlText.Rate, "20");
        Assert.Equal(["Load 20/s"], Read("[aria-controls=lab-load]"));
    }

    [Fact]
    public void A_size_that_the_scenario_does_not_allow_is_refused()
    {
        var file = ScenarioReader.Require(
            "dynamokv: 1\nname: own\nuntil: 9s\nfaults: [{ id: f, at: 1s, crash: { node: E } }]");
        var settings = new LabSettings(5, Quorum.Default, true, 1, null, null);
        var error = Assert.Throws<InvalidOperationException>(
            () => ScenarioVariant.Create(file, 1, settings, settings with { NodeCount = 3 }));
        Assert.Contains("'E'", error.Message, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task A_quorum_change_in_progress_is_shown_and_defers_the_next_one()
    {
        Open();
        await ChooseAsync("lab-quorum", LabControlText.Replicas, "5");
        Assert.Equal(["→ N 5 · R 2 · W 2"], Read("[aria-controls=lab-quorum]"));
        Page.OpenMenu("lab-quorum");
        Assert.Equal(15, Read("#lab-quorum button:disabled").Length);
        await AdvanceAsync(30);
        Assert.Empty(Read("#lab-quorum :is(button:disabled, [role=status])"));
    }

    [Slow]
    [Fact]
    public async Task The_request_rate_counts_only_the_current_load()
    {
        Open();
        await ChooseAsync("lab-load", LabControlText.Rate, "50");
        await AdvanceAsync(2);
        Page.Interact(page => page.Find("#lab-play").Click());
        Assert.Matches(@"^[345]\d/s", Read(".traffic dd")[0]);
        await ChooseAsync("lab-load", LabControlText.Rate, "0");
        await AdvanceAsync(1);
        Page.Interact(page => page.Find("#lab-play").Click());
        Assert.Equal("0/s", Read(".traffic dd")[0]);
    }

    [Slow]
    [Fact]
    public async Task The_timeline_names_a_fault_without_its_id()
    {
        Open();
        await ChooseAsync("lab-faults", LabControlText.IsolateNode, "C");
        var fault = Assert.Single(Workspace.Run.State.Snapshot.Faults.Values);
        Assert.Equal(fault.Description, Page.FindAll(".scrub-mark")[^1].GetAttribute("title"));
    }

    [Slow]
    [Fact]
    public async Task After_escape_the_key_box_names_the_key_of_the_pictures()
    {
        Open("/lab/main?k=cart:alice");
        await Page.InvokeAsync(() => Workspace.Keyboard.OnKeyAsync("Escape"));
        await AdvanceAsync(0.1);
        Assert.Empty(Page.Find("#request-key").GetAttribute("value") ?? "");
        Assert.NotEmpty(Page.Find("#request-key").GetAttribute("placeholder")!);
    }

    [Slow]
    [Fact]
    public async Task The_node_menu_sends_requests_through_its_node()
    {
        Open("/lab/main?k=mine");
        await UseNodeMenuAsync("Put through C");
        await UseNodeMenuAsync("Get through C");
        var requests = Workspace.Run.State.Snapshot.Operations.Where(one => one.Key.Text == "mine");
        Assert.Equal([("C", OperationKind.Put), ("C", OperationKind.Get)],
            requests.Select(one => (one.Id.Entry.Value, one.Kind)));
        Page.WaitForAssertion(() => Assert.Contains("via C", Read(".answer-line")[0], StringComparison.Ordinal));
    }

    [Fact, Slow]
    public async Task Puts_on_both_sides_of_a_partition_make_siblings_which_a_put_after_a_get_replaces()
    {
        Open("/lab/main?k=mine");
        var split = FaultActionFactory.CreatePartition(
            Workspace.Run.State.Snapshot, ImmutableHashSet.Create(new NodeId("A"), new NodeId("B")));
        Harness.Controls.Apply(split);
        await AdvanceAsync(20);
        await UseNodeMenuAsync("Put through A", node: 0);
        await UseNodeMenuAsync("Put through C");
        Assert.Empty(Page.FindAll(".next-put"));
        Harness.Controls.Apply(new HealAction(Assert.Single(Workspace.Run.State.Snapshot.Faults.Values).Id));
        await AdvanceAsync(30);

        await UseNodeMenuAsync("Get through C");
        Page.WaitForAssertion(() => Assert.Matches(
            "replaces: 2 siblings: “via [AC]”; “via [AC]”$", Assert.Single(Read(".next-put"))));
        await UseNodeMenuAsync("Put through C");
        Page.WaitForAssertion(() => Assert.Empty(Page.FindAll(".next-put")));
        await UseNodeMenuAsync("Get through C");
        Page.WaitForAssertion(() => Assert.Equal(["Your next put replaces: via C"], Read(".next-put")));
    }

    [Theory]
    [InlineData("Lose disk", "lose: disk")]
    [SlowData("Slow", "slow: { node: C")]
    [SlowData("Skew clock", "clock: { node: C")]
    public async Task The_node_menu_injects_a_fault(string label, string line)
    {
        Open();
        await UseNodeMenuAsync(label);
        Assert.Contains(line, Assert.Single(Harness.Controls.ScenarioLines), StringComparison.Ordinal);
    }

    private async Task UseNodeMenuAsync(string label, int node = 2)
    {
        Page.Interact(page => page.FindAll(".ring-surface .node")[node].Click());
        Page.Interact(page => page.FindAll(".node-menu button").Single(button => button.TextContent == label).Click());
        await AdvanceAsync(2);
    }

    private async Task ChooseAsync(string menu, string row, string value)
    {
        Page.OpenMenu(menu);
        Page.Interact(page =>
            page.FindAll($"#{menu} [aria-label='{row}'] button").Single(button => button.TextContent == value).Click());
        await AdvanceAsync(0.5);
    }
}
