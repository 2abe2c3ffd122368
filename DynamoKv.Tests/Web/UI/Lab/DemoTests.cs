using Bunit;
using DynamoKv.Engine.Projections;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Player.Demos;
using DynamoKv.Web.UI.Views.Labels;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Lab;

/// <summary>Plays each demo in the Lab, and checks that its last frame shows what its title and captions say.</summary>
public sealed class DemoTests : LabTestBase
{
    private static readonly Key Cart = Key.Of("cart:home");

    private IClusterSession Run => Workspace.Run.Session;

    private ClusterSnapshot Shown => Workspace.Run.State.Snapshot;

    private OperationView Selected => Shown.Operations.Single(one => one.Id == Workspace.Run.Selection.Operation);

    [Slow]
    [Fact]
    public async Task A_read_misses_an_acknowledged_write_although_the_quorums_overlap()
    {
        await PlayAsync("stale-read");
        var put = Shown.Operations.Last(one => one.Kind == OperationKind.Put);
        Assert.True(Run.Options.Quorum.Overlaps);
        Assert.Equal(OperationState.Succeeded, put.State);
        Assert.True(put.EndedAt < Selected.StartedAt);
        Assert.Equal("milk", Format(Assert.IsType<ClientResponse.Read>(Selected.Response).Versions));
        Assert.Equal(["A milk", "B milk", "D eggs"], ReadReplicas());
        Assert.Equal("C", Shown.Nodes.Values.Single(node => node.HintCount > 0).Id.Value);
    }

    [Slow]
    [Fact]
    public async Task Two_siblings_are_read_and_merged()
    {
        await PlayAsync("siblings");
        var read = Shown.Operations.Select(one => one.Response).OfType<ClientResponse.Read>().Single();
        Assert.Equal("eggs | tea", Format(read.Versions));
        Assert.Equal(["A eggs, tea", "B eggs, tea", "D eggs, tea"], ReadReplicas());
    }

    [Slow]
    [Theory]
    [InlineData("hinted-handoff", "B", StoreReason.HandedOff, OperationKind.Put)]
    [InlineData("read-repair", "B", StoreReason.Repaired, OperationKind.Get)]
    [InlineData("anti-entropy", "C", StoreReason.Exchanged, OperationKind.Put)]
    public async Task The_named_mechanism_repairs_one_key_on_one_replica(
        string demo, string replica, StoreReason reason, OperationKind selected)
    {
        await PlayAsync(demo);
        Assert.Equal([(replica, Cart)], ReadStores(reason));
        Assert.Equal(["eggs", "eggs", "eggs"], ReadReplicas().Select(row => row[2..]));
        Assert.Equal((selected, OperationState.Succeeded), (Selected.Kind, Selected.State));
    }

    [Slow]
    [Fact]
    public async Task Read_repair_ends_with_the_old_value_and_its_replacement()
    {
        await PlayAsync("read-repair");
        Assert.Equal(["milk (old)"], Read(".read-value.is-old"));
        Assert.Equal(["eggs", "eggs"], Read(".read-value:not(.is-old)"));
        Assert.Equal(["eggs"], Read(".repaired-value"));
    }

    [Slow]
    [Fact]
    public async Task Anti_entropy_ends_with_equal_trees_and_no_estimated_cost()
    {
        await PlayAsync("anti-entropy");
        Assert.Single(Read(".merkle-box.is-equal"));
        Assert.Empty(Read(".merkle-box.is-different, .merkle-repair"));
        Assert.DoesNotContain("bytes", Assert.Single(Read(".view-now")), StringComparison.Ordinal);

        var found = DemoCatalog.Find("anti-entropy")!.Story[^2];
        await Page.InvokeAsync(() => Workspace.Playback.Seek(Run.EventAt(found.ShownAt)));
        Page.WaitForAssertion(() => Assert.Contains("C: milk", Read(".merkle-end text")));
    }

    [Slow]
    [Fact]
    public async Task Only_some_keys_move_and_only_to_the_new_node()
    {
        await PlayAsync("join");
        Assert.Null(Run.PlacementAt(Shown.EventNumber).Next);
        Assert.Equal(["A milk", "D milk", "F milk"], ReadReplicas());
        Assert.Equal(3 * 25, Shown.Nodes.Values.Sum(node => node.Rows.Count));

        var moved = ReadStores(StoreReason.Transferred);
        Assert.Contains($"{moved.Length} of the 25 keys", LabDemoText.JoinEnd, StringComparison.Ordinal);
        Assert.All(moved, one => Assert.Equal("F", one.Node));
        Assert.Contains(moved, one => one.Key == DemoCatalog.Find("join")!.Key);
    }

    [Fact]
    public async Task Two_clicks_start_a_demo_and_an_action_takes_it_over()
    {
        Open();
        Page.OpenMenu("lab-demos");
        Assert.StartsWith("A stale read although R + W > N", Read("#lab-demos button")[0], StringComparison.Ordinal);
        Page.Interact(page => page.Find("#lab-demos button").Click());
        await AdvanceAsync(0.5);
        Assert.Equal(("demo-stale-read", 0.2), (Run.Scenario!.Name, Run.Current.Playback.Speed));

        await Page.InvokeAsync(() => Workspace.Faults.Apply(new PauseAction(new NodeId("E"))));
        await AdvanceAsync(5);
        Assert.Equal([LabDemoText.TakenOver], Read(".is-demo > p"));
        Assert.Single(Read(".story-step"));
        Assert.True(Workspace.Run.State.IsPlaying);
    }

    [Slow]
    [Fact]
    public async Task Selecting_a_step_shows_what_its_caption_describes()
    {
        await PlayAsync("read-repair");

        Page.Interact(page => page.FindAll(".story-step")[2].Click());
        Assert.Equal(["milk (old)"], Read(".read-value.is-old"));
        Assert.Equal(["A eggs", "B milk", "D eggs"], ReadReplicas());

        Page.Interact(page => page.FindAll(".story-step")[0].Click());
        Assert.Equal(["A milk", "B milk", "D milk"], ReadReplicas());
    }

    [Fact]
    public void Each_step_shows_a_moment_before_the_next_caption() => Assert.All(
        DemoCatalog.All.SelectMany(demo => demo.Story.Zip(demo.Story.Skip(1))),
        pair => Assert.True(pair.First.Start <= pair.First.ShownAt && pair.First.ShownAt < pair.Second.Start));

    [Theory]
    [InlineData(1.5, false, 2, nameof(LabDemoText.Playing))]
    [InlineData(3.5, false, 4, nameof(LabDemoText.Complete))]
    [InlineData(1.5, true, 2, nameof(LabDemoText.TakenOver))]
    public void A_page_that_did_not_start_a_demo_shows_its_captions(double seconds, bool acts, int steps, string status)
    {
        var run = Harness.Runs.Create(BuiltInScenarios.Default.Find("demo-read-repair")!.ParseResult.File!, null);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(seconds)), TestContext.Current.CancellationToken);
        if (acts)
        {
            run.Controls.Apply(new PauseAction(new NodeId("E")));
            run.Controls.AdvanceTo(Instant.After(TimeSpan.FromSeconds(5)), TestContext.Current.CancellationToken);
        }

        Open($"/lab/{run.Name}?v=flow");

        Assert.Equal(steps, Read(".story-step").Length);
        Assert.Equal(LabDemoText.ResourceManager.GetString(status, null), Assert.Single(Read(".is-demo > p")));
    }

    [Fact]
    public void A_demo_with_other_settings_has_no_captions()
    {
        var file = BuiltInScenarios.Default.Find("demo-read-repair")!.ParseResult.File!;
        var run = Harness.Runs.Create(file with { Faults = [] }, null);

        Open($"/lab/{run.Name}?v=flow");

        Assert.Empty(Read(".is-demo"));
    }

    private static string Format(SiblingSet versions) => string.Join(
        " | ",
        versions.Siblings.Select(one => ClientResponseFormatter.FormatValue(one).Trim('“', '”', '"')).Order());

    private string[] ReadReplicas() => [.. Shown.Nodes.Values.Where(node => node.Rows.ContainsKey(Cart))
        .Select(node => $"{node.Id} {Format(node.Rows[Cart])}")];

    private (string Node, Key Key)[] ReadStores(StoreReason reason) => [.. Run.ReadLog(1, (int)Shown.EventNumber)
        .Where(entry => (entry.What as TraceEvent.VersionsStored)?.Reason == reason)
        .Select(entry => (entry.Node!.Value.Value, ((TraceEvent.VersionsStored)entry.What).Key))];

    private async Task PlayAsync(string id)
    {
        Open($"/lab/main?demo={id}");
        Page.WaitForElement(".is-demo");
        var demo = DemoCatalog.Find(id)!;
        Run.Controls!.AdvanceTo(demo.End, TestContext.Current.CancellationToken);
        await Page.InvokeAsync(() => Workspace.Keyboard.OnKeyAsync("End"));
        Page.WaitForElement(".is-demo.is-complete");
        Assert.Equal(demo.Story.Length, Read(".story-step").Length);
        Assert.EndsWith(demo.Story[^1].Line.Text, Read(".story-step[aria-current]")[0], StringComparison.Ordinal);
        Assert.False(Workspace.Run.State.IsPlaying);
        Assert.True(Workspace.Run.State.IsAtHead);
    }
}
