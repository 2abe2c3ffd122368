// Tests how the views present themselves on a stage, in a lesson or for an audience.
using Bunit;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Projections.Graphs;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using DynamoKv.Web.UI.Views.Merkle;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views;

public sealed class StageViewTests : ViewTestBase
{
    private const string ManyKeysScenario =
        """
        dynamokv: 1
        name: many-keys
        until: 1h
        cluster: { nodes: [A, B, C], ring: { tokens: 2 }, hints: off, gossip: off, anti_entropy: { every: 1h } }
        workload: { clients: 4, stop: 3s, rate: { open: 50/s }, keys: { count: 100 }, mix: { put: 1 } }
        """;

    private static readonly NodeId A = new("A");
    private static readonly NodeId C = new("C");
    private static readonly Key AliceKey = Key.Of("cart:alice");

    [Theory]
    [InlineData(ViewKind.Flow, ".request-flow")]
    [InlineData(ViewKind.Versions, ".clock-entry")]
    [InlineData(ViewKind.Merkle, ".merkle-box")]
    [InlineData(ViewKind.State, ".state-grid")]
    [InlineData(ViewKind.Log, ".log-story")]
    [InlineData(ViewKind.Plots, ".chart-picture")]
    [InlineData(ViewKind.Topology, ".board-picture")]
    [InlineData(ViewKind.Gossip, ".gossip-grid")]
    public void A_view_shows_only_its_picture_and_one_summary(ViewKind kind, string picture)
    {
        AdvanceTicks(100);

        var pane = Render(kind, GetLatestContext(new Selection { Key = AliceKey, Node = A }));

        Assert.NotEmpty(pane.FindAll($".pane.is-on-stage {picture}"));
        Assert.Single(pane.FindAll(".view-on-stage > p, .pane-head > p"));
        Assert.Empty(pane.FindAll("input, select, .sub-panel, .view-legend, .flow-legend, .node-tools, .topology-menu"));
    }

    [Fact]
    public void Plots_shows_only_the_chosen_plot()
    {
        var pane = Render(ViewKind.Plots, GetLatestContext(new Selection { Plot = PlotKind.Puts }));

        Assert.Equal(PlotsText.PutLatency, Assert.Single(pane.FindAll(".chart-title")).TextContent.Trim());
    }

    [Fact]
    public void Figure_3_fits_with_every_version_and_its_vector_clock()
    {
        using var example = new DynamoFigureThreeRun();
        Assert.Equal(
            [
                "(Sx,1) (Sy,0) (Sz,0)", "(Sx,2) (Sy,0) (Sz,0)", "(Sx,2) (Sy,1) (Sz,0)", "(Sx,2) (Sy,0) (Sz,1)",
                "(Sx,3) (Sy,1) (Sz,1)",
            ],
            RenderVersions(example.Graph, 680, 440).FindAll(".version")
                .Select(card =>
                    string.Join(' ', card.QuerySelectorAll(".clock-entry").Select(entry => entry.TextContent))));
    }

    [Fact]
    public void Merkle_shows_the_difference_when_one_disk_is_lost_after_the_view_opened()
    {
        var run = CreateRunWithManyKeys();
        var selection = new Selection { Node = A, ComparedNode = C };
        var pane = Render(ViewKind.Merkle, CreateContext(run, selection));
        Assert.Empty(pane.FindAll(".is-different"));

        run.Controls!.Apply(new CrashAction(A, CrashLoss.Disk));
        Advance(run);
        pane.Render(with => with.Add(it => it.Context, CreateContext(run, selection)));

        Assert.NotEmpty(pane.FindAll(".merkle-box.is-different"));
        Assert.Contains($"A {MerkleText.BoxEmpty}", pane.Find(".merkle-box").TextContent, StringComparison.Ordinal);
        Assert.DoesNotContain("in sync", pane.Find(".view-now").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Merkle_reports_a_difference_outside_the_range_of_the_selected_key()
    {
        var run = CreateRunWithManyKeys();
        var missed = Key.Of("missed");
        run.Controls!.Apply(new CrashAction(A, CrashLoss.Memory));
        var put = run.SubmitAsync(C, Sessions.SessionTestHarness.CreatePut(missed.Text, "tea"), TestContext.Current.CancellationToken);
        Advance(run);
        Assert.IsType<ClientResponse.Written>(await Sessions.SessionTestHarness.WithTimeout(put));
        var range = run.Ring.Partitions().Single(range => range.Contains(RingPosition.OfKey(missed)));
        var elsewhere = run.Current.Head.Nodes[C].Rows.Keys.First(key => !range.Contains(RingPosition.OfKey(key)));
        var context = CreateContext(run, new Selection { Node = A, ComparedNode = C, Key = elsewhere });

        var stage = Render(ViewKind.Merkle, context);
        var lab = BunitContext.Render<MerkleTreesView>(with => with.Add(it => it.Context, context with { Stage = null }));

        Assert.Equal(missed.Text, stage.Find(".merkle-key").TextContent);
        Assert.Contains(MerkleText.ElsewhereOne, lab.Find(".view-now").TextContent, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(ActKind.Repair, false, true)]
    [InlineData(ActKind.Put, true, false)]
    [InlineData(null, true, true)]
    [InlineData(null, false, false)]
    public void Merkle_offers_repair_only_to_a_user_who_may_repair(ActKind? allowed, bool hasTools, bool isOffered)
    {
        var context = GetLatestContext() with { Stage = StageOptions.Default, HasTools = hasTools };

        var view = BunitContext.Render<MerkleTreesView>(with =>
        {
            with.Add(it => it.Context, context);
            if (allowed is { } kind)
            {
                with.AddCascadingValue(new LessonActionGate([kind]));
            }
        });

        Assert.Equal(isOffered, view.FindAll("button").Any(button => button.TextContent.Trim() == "Repair"));
    }

    [Fact]
    public void An_option_list_renders_only_when_it_changes()
    {
        var select = BunitContext.Render<ViewSelect>(with => with
            .Add(it => it.Label, "Node").Add(it => it.Value, "A").Add(it => it.Options, [ViewOption.ForNode(A)]));
        var renders = select.RenderCount;

        select.Render(with => with.Add(it => it.Options, [ViewOption.ForNode(A)]));
        Assert.Equal(renders, select.RenderCount);

        select.Render(with => with.Add(it => it.Options, [new ViewOption("A", "renamed")]));
        Assert.True(select.RenderCount > renders, "A changed label should render the list again.");
    }

    private static void Advance(IClusterSession run) =>
        run.Controls!.AdvanceTo(run.Now + TimeSpan.FromSeconds(5), TestContext.Current.CancellationToken);

    private IClusterSession CreateRunWithManyKeys()
    {
        var run = Harness.Runs.Create(ScenarioReader.Require(ManyKeysScenario), seed: null);
        Advance(run);
        return run;
    }

    private ViewContext CreateContext(IClusterSession run, Selection selection)
    {
        using var viewer = new RunViewer(run, Harness.Time, run.LastEvent);
        return new ViewContext(run, viewer.State, selection, Host) { Stage = StageOptions.Default };
    }

    private IRenderedComponent<ViewPane> Render(ViewKind kind, ViewContext context) =>
        BunitContext.Render<ViewPane>(with => with
            .Add(it => it.Descriptor, ViewCatalog.Find(kind)!)
            .Add(it => it.Context, context with { Stage = StageOptions.Default }));
}
