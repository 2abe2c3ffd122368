// Tests the view that shows a key's versions as a diagram or a table.
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Bunit;
using DynamoKv.Engine.Projections.Graphs;
using DynamoKv.Tests.Projections.Graphs;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.UI.Shared.Drawings;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Ring;
using DynamoKv.Web.UI.Views.Versions;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views.Versions;

public sealed class VersionsViewTests : ViewTestBase
{
    private static readonly Key[] Keys = [.. new[] { "cart:alice", "cart:bob", "cart:erin", "session:17", "profile:bob" }.Select(Key.Of)];

    [Slow]
    [Fact]
    public void The_table_and_diagram_match_the_log_at_200_random_events()
    {
        AdvanceTicks(250);
        var view = BunitContext.Render<VersionsView>(with => with.Add(it => it.Context, GetLatestContext()));
        var turn = 0;
        foreach (var cursor in SampleEventNumbers(200, seed: 3))
        {
            var key = Keys[turn++ % Keys.Length];
            var context = GetContextAt(cursor, new Selection { Key = key });
            var expected = BuildGraph(key, context);
            view.Render(with => with.Add(it => it.Context, context with { IsTableView = true }));
            var rows = view.FindAll(".version-table tbody tr").ToArray();
            Assert.Equal(expected.Versions.Select(version => version.Written.Dot.ToString()), rows.Select(row => row.GetAttribute("data-dot")));
            Assert.Equal(
                expected.Versions.Select(version => FormatExpectedRow(expected, version)),
                rows.Select(
                    row =>
                        string.Join(
                            '|',
                            row.Children.Select(cell => cell.TextContent.Trim())
                                .Take(4)
                                .Append(row.Children[10].TextContent))));
            if (turn % 10 == 0)
            {
                view.Render(with => with.Add(it => it.Context, context));
                Assert.Equal(
                    expected.Current.Select(version => VersionLabels.FormatAccessibleLabel(expected, version)),
                    view.FindAll(".version.is-current > title").Select(title => title.TextContent));
                Assert.Empty(view.FindAll(".version-lost")); // No write is lost here, because siblings are kept.
            }
        }
    }

    [Fact]
    public async Task Without_a_selection_the_view_keeps_showing_the_same_key()
    {
        var view = BunitContext.Render<VersionsView>(
            with => with.Add(it => it.Context, GetLatestContext(new Selection { Key = Keys[0] })));
        await CreateSiblingsAsync();
        view.Render(with => with.Add(it => it.Context, GetLatestContext()));
        Assert.Equal("Versions of cart:alice", view.Find("svg").GetAttribute("aria-label"));
    }

    [Fact]
    public void Siblings_from_the_same_coordinator_show_the_gap_and_explain_it()
    {
        foreach (var value in new[] { "milk", "bread" })
        {
            var unseen = new CausalContext(VectorClock.Empty, null); // The client has read the key and found no value.
            _ = Harness.Main.SubmitAsync(
                new NodeId("C"),
                new ClientRequest.Put(
                    default, Key.Of("twice"), RequestOptions.None, WriteContent.Text(value), unseen, false),
                TestContext.Current.CancellationToken);
            Harness.Controls.AdvanceTo(Harness.Main.Now + TimeSpan.FromSeconds(2), TestContext.Current.CancellationToken);
        }

        AdvanceTicks(1);
        var view = BunitContext.Render<VersionsView>(with => with.Add(it => it.Context, GetLatestContext(new Selection { Key = Key.Of("twice") })));

        // The vector clocks alone would suggest that one sibling precedes the other.
        Assert.Equal(["1", "2 only"], view.FindAll(".clock-entry").Select(entry => entry.TextContent[3..^1]));
        Assert.Matches(
            @"concurrent\. “bread” is write 2 through .\. Its writer had not seen write 1\.$",
            string.Join(' ', view.FindAll(".footnote").Select(line => line.TextContent)));
    }

    [Fact]
    public void Writes_are_numbered_per_key_and_the_table_also_has_the_raw_counters()
    {
        var cluster = StartCluster(nodes: 3);
        cluster.Put("cart", "tea", via: "A");
        cluster.Put("other", "ink", via: "A");
        cluster.Partition(["A"], ["B", "C"]);
        cluster.Put("cart", "jam", via: "A");
        cluster.Put("cart", "rye", via: "B");

        var view = RenderView<VersionsView>(cluster, "cart");

        Assert.Equal(
            ["(A,2)", "(B,0)", "(A,1)", "(B,1)"],
            view.FindAll(".is-current .clock-entry").Select(one => one.TextContent));
        Assert.Equal(
            [VersionsText.NoteConcurrent, VersionsText.NoteInherited],
            view.FindAll(".footnote").Select(line => line.TextContent));
        var table = view.Instance.Context with { IsTableView = true };
        view.Render(with => with.Add(it => it.Context, table));
        Assert.Equal(
            ["[(A,2)]", "[(A,3)]"],
            view.FindAll(".version-table tbody tr")[1].Children.Skip(2).Take(2).Select(cell => cell.TextContent));
    }

    [Theory]
    [InlineData(15, false, "[(A,1 and 3)]")]
    [InlineData(20, false, "[(A,3)]")]
    [InlineData(15, true, "[(A,1–15 and 31)]")]
    public void A_clock_shows_the_writes_that_its_writer_had_not_seen(long seen, bool isRaw, string expected)
    {
        var actor = new VersionActor(new NodeId("A"), 1);
        Sibling Write(long counter) => new(
            new Dot(actor, counter), VectorClock.Empty.Including(new Dot(actor, seen)), default, "text/plain", default,
            isTombstone: false);
        var numbering = (isRaw ? WriteNumbering.Raw : WriteNumbering.Empty)
            .Including([Write(31), Write(15), Write(20)]);

        Assert.Equal(expected, numbering.Format(Write(31)));
    }

    [Fact]
    public void A_later_incarnation_has_a_prime_in_every_clock()
    {
        Sibling Write(long incarnation) => new(
            new Dot(new VersionActor(new NodeId("B"), incarnation), 1), VectorClock.Empty, default, "text/plain", default,
            isTombstone: false);
        var (first, second) = (Write(1), Write(2));
        var numbering = WriteNumbering.Empty.Including([first, second]);

        Assert.Equal(("[(B,1)]", "[(B',1)]"), (numbering.Format(first), numbering.Format(second)));
        Assert.Equal("[(B,1),(B',1)]", numbering.Format(first.Clock.Including(second.Dot)));
    }

    [Theory]
    [InlineData(620, 440)]
    [InlineData(320, 200)]
    [InlineData(200, 130)]
    public void The_notes_do_not_enlarge_the_picture(double width, double height)
    {
        using var example = new DynamoFigureThreeRun();
        var siblings = example.Graph.Versions[2..4].Select(version => version with
        {
            IsCurrent = true,
            Parents = [],
            Written = version.Written with { IsBlind = true },
        });
        var painter = new VersionPainter(example.Graph with { Versions = [.. siblings] }, GetLatestContext());

        Assert.Equal(height, painter.Paint(new Extent(width, height)).Size.Height);
    }

    [Fact]
    public void Figure_3_is_laid_out_as_in_the_Dynamo_paper()
    {
        using var example = new DynamoFigureThreeRun();
        var layout = LayOut(VisibleVersionGraph.ShowAll(example.Graph), 600);
        Assert.Equal([0, 1, 2, 2, 3], layout.Versions.Select(version => version.Row));
        Assert.Equal(5, layout.Edges.Length);
        var middle = layout.Width / 2;
        Assert.Equal([middle, middle], [layout.Versions[0].CenterX, layout.Versions[4].CenterX]);
        Assert.True(layout.Versions[2].X + CardWidth < layout.Versions[3].X,
            "The third version should be to the left of the fourth.");
        Assert.Equal(2 * middle, layout.Versions[2].CenterX + layout.Versions[3].CenterX, 6);
    }

    [Fact]
    public void A_version_discarded_by_last_write_wins_is_visible_by_default()
    {
        using var example = new DynamoFigureThreeRun();
        var (lost, last) = (example.Graph.Versions[2], example.Graph.Versions[3]);
        var graph = example.Graph with
        {
            Versions = [lost with { Parents = [], IsCurrent = false, IsOrderedByTimestamp = true,
                LostTo = last.Written.Dot }, last with { Parents = [], IsCurrent = true }],
        };

        Assert.Equal(2, VisibleVersionGraph.ShowRecent(graph, hasParents: true).Graph.Versions.Length);
    }

    [Fact]
    public void Older_versions_are_collapsed_if_they_do_not_fit()
    {
        using var example = new DynamoFigureThreeRun();
        Assert.Empty(RenderVersions(example.Graph, 700, 450).FindAll(".version-older"));
        Assert.Equal(
            "2 older versions", RenderVersions(example.Graph, 320, 320).Find(".version-older text").TextContent);
        Assert.Equal(
            "4 older versions", RenderVersions(example.Graph, 200, 200).Find(".version-older text").TextContent);
    }

    [Fact]
    public void Versions_wrap_to_more_rows_instead_of_overflowing_the_viewport()
    {
        using var example = new DynamoFigureThreeRun();
        foreach (var availableWidth in (double[])[200, 340, 560])
        {
            var layout = LayOut(VisibleVersionGraph.ShowAll(example.Graph), availableWidth);
            Assert.True(layout.Width <= availableWidth, $"{layout.Width} of {availableWidth}");
            Assert.All(layout.Versions, version => Assert.InRange(version.X, 0, layout.Width - CardWidth));
            Assert.All(layout.Versions, version => Assert.InRange(version.Bottom, 0, layout.Height));
        }
    }

    [Theory]
    [InlineData(200)]
    [InlineData(340)]
    public void An_arrow_that_spans_several_rows_avoids_the_versions_in_between(double availableWidth)
    {
        using var example = new DynamoFigureThreeRun();
        var layout = LayOut(VisibleVersionGraph.ShowAll(example.Graph), availableWidth);
        var far = layout.Edges.Where(edge => GetRow(edge.To) - GetRow(edge.From) > 1).ToArray();

        Assert.Equal(availableWidth < 300, far.Length > 0);
        Assert.All(far, edge =>
        {
            var between = layout.Versions.Where(version => version.Row > GetRow(edge.From) && version.Row < GetRow(edge.To));
            var detourX = double.Parse(Regex.Match(edge.Path, @"H[\d.]+Q([\d.]+)").Groups[1].Value, CultureInfo.InvariantCulture);
            Assert.InRange(detourX, 0, layout.Width);
            Assert.All(between, version => Assert.False(detourX >= version.X && detourX <= version.X + CardWidth));
        });

        int GetRow(Dot dot) => layout.Versions.Single(version => version.Version.Written.Dot == dot).Row;
    }

    [Fact]
    public void The_caption_says_what_a_read_would_return()
    {
        var view = BunitContext.Render<VersionsView>(
            with => with.Add(it => it.Context, GetLatestContext(new Selection { Key = Keys[0] })));
        var current = BuildGraph(Keys[0], GetLatestContext()).Current.ToArray();
        Assert.Contains(
            current.Length == 1 ? VersionLabels.FormatName(current[0].Written) : $"{current.Length} siblings",
            view.Find(".view-now").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void A_version_box_wraps_long_text_without_truncating_it()
    {
        using var example = new DynamoFigureThreeRun();
        const string Cart = "milk, bread, tea, ham and a birthday cake with candles";
        var last = example.Graph.Versions[^1];
        var version =
            last with
            {
                Parents = [],
                Written = last.Written with { Version = TestRows.CreateValue(Cart).Siblings[0] }
            };
        var picture = RenderVersions(example.Graph with { Versions = [version] }, 620, 440);
        Assert.Equal(Cart, string.Join(' ', picture.FindAll(".slip-value").Select(line => line.TextContent)));
    }

    [Fact]
    public void Under_last_write_wins_a_card_shows_the_timestamp_instead_of_the_clock()
    {
        using var example = new DynamoFigureThreeRun();
        var graph = example.Graph with { Versions = [example.Graph.Versions[0] with { IsOrderedByTimestamp = true }] };
        var picture = RenderVersions(graph, 320, 240);
        Assert.Matches(@"^timestamp \d+\.\d{3} s$", picture.Find(".version-note").TextContent);
        Assert.Empty(picture.FindAll(".clock-entry"));
    }

    [Fact]
    public void A_clock_entry_has_the_color_of_its_node()
    {
        AdvanceTicks(100);
        var ring = BunitContext.Render<RingView>(with => with.Add(it => it.Context, GetLatestContext()));
        var hues = ring.FindAll(".node")
            .ToDictionary(node => node.QuerySelector(".badge-name")!.TextContent, GetHueClass);
        var writers = new HashSet<string>();
        foreach (var key in Keys)
        {
            var view = BunitContext.Render<VersionsView>(with => with.Add(it => it.Context, GetLatestContext(new Selection { Key = key })));
            foreach (var box in view.FindAll(".clock-entry"))
            {
                var writer = box.TextContent[1..2];
                Assert.Equal(hues[writer], GetHueClass(box));
                writers.Add(writer);
            }
        }

        Assert.True(writers.Count > 1, "All versions were written by the same node.");

        static string GetHueClass(IElement element) => element.ClassList.Single(name => name.StartsWith("hue-", StringComparison.Ordinal));
    }

    [Fact]
    public void Comparing_two_versions_shows_their_clocks_and_causal_relation()
    {
        using var example = new DynamoFigureThreeRun();
        var chosen = example.Graph.Versions.Where(version => version.Written.Ordinal is 3 or 4).Select(version => version.Written.Dot).ToArray();
        var panel = BunitContext.Render<ClockComparisonPanel>(with => with.Add(it => it.Graph, example.Graph).Add(it => it.Compared, chosen));
        Assert.Equal(["Sx", "Sy", "Sz"], panel.FindAll("tbody th").Select(cell => cell.TextContent));
        Assert.Equal(TextTemplate.Format(VersionsText.VerdictConcurrent, "v3", "v4"), panel.Find(".verdict").TextContent);
    }

    [Fact]
    public async Task Reconciling_sends_a_put_whose_context_includes_all_siblings()
    {
        var key = await CreateSiblingsAsync();
        var context = GetLatestContext(new Selection { Key = key });
        var view = BunitContext.Render<VersionsView>(with => with.Add(it => it.Context, context));
        Assert.Equal(VersionsText.ReconcileChoose, view.Find(".reconcile button[disabled]").GetAttribute("title"));
        view.Find(".reconcile input").Input("milk, bread");
        view.FindAll(".reconcile button")[^1].Click();
        var (via, request) = Assert.Single(Host.Requests);
        var put = Assert.IsType<ClientRequest.Put>(request);
        Assert.Contains(via!.Value, Session.Ring.PreferenceListOf(key, 3));
        Assert.Equal("milk, bread", System.Text.Encoding.UTF8.GetString(put.Content.Value.Span));
        Assert.All(BuildGraph(key, context).Current, version => Assert.True(put.Context!.Clock.Covers(version.Written.Dot)));
    }

    [Fact]
    public async Task The_next_conflict_of_a_key_starts_without_the_last_choice_and_result()
    {
        var selection = new Selection { Key = await CreateSiblingsAsync() };
        var view = BunitContext.Render<VersionsView>(with => with.Add(it => it.Context, GetLatestContext(selection)));
        Host.RequestHandler = async request => await Harness.SubmitAsync(request with { Operation = default });
        view.Find(".reconcile input").Input("merged");
        var click = view.FindAll(".reconcile button")[^1].ClickAsync(new());
        AdvanceTicks(20);
        await click;
        view.Render(with => with.Add(it => it.Context, GetLatestContext(selection)));
        Assert.Single(view.FindAll(".reconcile .verdict"));

        await CreateSiblingsAsync();
        view.Render(with => with.Add(it => it.Context, GetLatestContext(selection)));

        Assert.Empty(view.Find(".reconcile input").GetAttribute("value") ?? "");
        Assert.Empty(view.FindAll(".reconcile .verdict, .siblings-changed"));
    }

    [Fact]
    public async Task A_choice_is_not_written_over_siblings_that_arrived_after_it()
    {
        var selection = new Selection { Key = await CreateSiblingsAsync() };
        var view = BunitContext.Render<VersionsView>(with => with.Add(it => it.Context, GetLatestContext(selection)));
        view.Find(".reconcile button").Click();

        await CreateSiblingsAsync();
        view.Render(with => with.Add(it => it.Context, GetLatestContext(selection)));
        view.FindAll(".reconcile button")[^1].Click();

        Assert.Empty(Host.Requests);
        Assert.Equal(VersionsText.ReconcileChanged, view.Find(".siblings-changed").TextContent);
    }

    [Fact]
    public async Task Keeping_one_sibling_writes_its_exact_bytes_content_type_and_metadata()
    {
        var json = new WriteContent("{\n  \"milk\": 2 }"u8.ToArray(), "application/json") { Metadata = "kept" };
        var key = await CreateSiblingsAsync(json);
        var view = BunitContext.Render<VersionsView>(with => with.Add(it => it.Context, GetLatestContext(new Selection { Key = key })));

        Assert.True(FindReconcileButtons(view).Single(button => button.TextContent.Trim() == VersionsText.ReconcileCombineAll).HasAttribute("disabled"));
        FindReconcileButtons(view)[0].Click();
        Assert.Equal(Encoding.UTF8.GetString(json.Value.Span), view.Find(".reconcile input").GetAttribute("value"));
        FindReconcileButtons(view)[^1].Click();

        var put = Assert.IsType<ClientRequest.Put>(Assert.Single(Host.Requests).Request);
        Assert.Equal(json.Value.ToArray(), put.Content.Value.ToArray());
        Assert.Equal((json.ContentType, json.Metadata), (put.Content.ContentType, put.Content.Metadata));

        static IReadOnlyList<AngleSharp.Dom.IElement> FindReconcileButtons(IRenderedComponent<VersionsView> view) =>
            view.FindAll(".reconcile button");
    }

    [Fact]
    public async Task The_reconcile_button_is_disabled_with_a_reason_when_writes_are_not_allowed()
    {
        var context = GetLatestContext(new Selection { Key = await CreateSiblingsAsync() }) with { WritesDisabledReason = "Type the name first." };
        var view = BunitContext.Render<VersionsView>(with => with.Add(it => it.Context, context));
        var button = view.FindAll(".reconcile button")[^1];
        Assert.True(button.HasAttribute("disabled"));
        Assert.Equal("Type the name first.", button.GetAttribute("title"));
    }

    /// <summary>Creates siblings by sending two concurrent blind puts through different replicas.</summary>
    private async Task<Key> CreateSiblingsAsync(WriteContent? content = null)
    {
        var key = Key.Of("basket");
        var replicas = Session.Ring.PreferenceListOf(key, 2);
        var puts = replicas.Select((node, index) => Harness.SubmitAsync(
            new ClientRequest.Put(default, key, RequestOptions.None, content ?? WriteContent.Text($"item {index}"), null, false), node)).ToArray();
        AdvanceTicks(40);
        Assert.All(await Task.WhenAll(puts), response => Assert.IsType<ClientResponse.Written>(response));
        return key;
    }

    private VersionGraph BuildGraph(Key key, ViewContext context)
    {
        var history = new VersionHistory(key).Apply(Session.ReadLog(1, (int)context.Cursor));
        var numbering = WriteNumbering.FromLog(Session.ReadLog(1, (int)Session.LastEvent), key);
        return VersionGraph.Of(history, context.Snapshot, VersionMode.Dotted) with { Numbering = numbering };
    }

    private static string FormatExpectedRow(VersionGraph graph, GraphVersion version) => string.Join(
        '|', VersionLabels.FormatName(version.Written), VersionLabels.FormatValue(version.Written),
        VersionLabels.FormatClock(graph, version), version.Written.Version.Clock, VersionLabels.FormatState(version));
}
