// Tests the value labels that show each node's copy of the selected key.
using Bunit;
using DynamoKv.Engine.Projections;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Views.Labels;
using DynamoKv.Web.UI.Views.Ring;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views.Ring;

public sealed class StoredValueLabelsTests : ComponentTestBase
{
    private static readonly Key DrinkKey = Key.Of("drink");
    private static readonly NodeId A = new("A");
    private static readonly NodeId B = new("B");
    private static readonly NodeId C = new("C");

    [Fact]
    public void A_value_is_marked_old_when_another_node_has_a_newer_version()
    {
        var milk = WriteVersion(SiblingSet.Empty, A, "milk", 1);
        var held = StoredValueLabels.Collect(CreateSnapshot((A, milk), (B, WriteVersion(milk, A, "oat", 2))), DrinkKey, VersionMode.Dotted);
        Assert.Equal([("milk", true)], held[A].Select(one => (one.DistinctText, one.IsOutdated)));
        Assert.Equal([("oat", false)], held[B].Select(one => (one.DistinctText, one.IsOutdated)));
        Assert.False(held.ContainsKey(C));
        Assert.Equal("milk (old)", held[A][0].Description);
    }

    [Fact]
    public void A_truncated_value_reports_its_full_size()
    {
        var held = StoredValueLabels.Collect(CreateSnapshot((A, WriteVersion(SiblingSet.Empty, A, new string('x', 900), 1))), DrinkKey, VersionMode.Dotted);
        Assert.Equal(TextTemplate.Format(RequestText.ValueTruncated, new string('x', 400), 900), Assert.Single(held[A]).Text);
    }

    [Fact]
    public void A_value_that_is_not_valid_utf8_shows_its_type_and_size()
    {
        var bytes = Enumerable.Repeat((byte)0xB5, 900).ToArray();
        var value = new Sibling(new Dot(new VersionActor(A, 1), 1), VectorClock.Empty, bytes, WriteContent.TextContentType, Instant.Zero, isTombstone: false);
        Assert.Equal("text/plain; charset=utf-8, 900 bytes", ClientResponseFormatter.FormatValue(value));
    }

    [Fact]
    public void Concurrent_versions_are_marked_old_only_under_last_write_wins()
    {
        var cluster = CreateSnapshot((A, WriteVersion(SiblingSet.Empty, A, "milk", 1)), (B, WriteVersion(SiblingSet.Empty, B, "oat", 2)));
        Assert.All(StoredValueLabels.Collect(cluster, DrinkKey, VersionMode.Dotted).Values, held => Assert.False(Assert.Single(held).IsOutdated));
        var wins = StoredValueLabels.Collect(cluster, DrinkKey, VersionMode.LastWriteWins);
        Assert.True(wins[A][0].IsOutdated);
        Assert.False(wins[B][0].IsOutdated);
    }

    [Fact]
    public void Siblings_tombstones_hints_and_unflushed_values_have_distinct_labels()
    {
        var (milk, oat) = (WriteVersion(SiblingSet.Empty, A, "milk", 1), WriteVersion(SiblingSet.Empty, B, "oat", 2));
        var both = VersionRules.For(VersionMode.Dotted).Merge(milk, oat);
        var deleted = VersionRules.For(VersionMode.Dotted).Put(both, null, WriteContent.None, true, new Dot(new VersionActor(C, 1), 1), Instant.Zero);
        var cluster = CreateSnapshot((A, both), (B, deleted), (C, SiblingSet.Empty));
        var hint = HintReducer.Empty.Add(A, ImmutableSortedDictionary<Key, HintView>.Empty.Add(DrinkKey, new HintView(Instant.Zero, deleted)));
        cluster = cluster with
        {
            Nodes = cluster.Nodes
                .SetItem(B, cluster.Nodes[B] with { Buffered = cluster.Nodes[B].Rows })
                .SetItem(C, cluster.Nodes[C] with { Hints = hint }),
        };
        var held = StoredValueLabels.Collect(cluster, DrinkKey, VersionMode.Dotted);
        Assert.Equal(["milk", "oat"], held[A].Select(one => one.DistinctText));
        Assert.Equal((true, true, "deleted (in memory only)"), (held[B][0].IsDeleted, held[B][0].IsInMemory, held[B][0].Description));
        Assert.Equal("deleted (hint for A)", Assert.Single(held[C]).Description);
    }

    [Theory]
    [InlineData("milk", "milk")]
    [InlineData("0123456789", "0123456789")]
    [InlineData("0123456789a", "012345678…")]
    [InlineData("👩‍🌾👩‍🌾👩‍🌾👩‍🌾👩‍🌾👩‍🌾👩‍🌾👩‍🌾👩‍🌾👩‍🌾👩‍🌾", "👩‍🌾👩‍🌾👩‍🌾👩‍🌾👩‍🌾👩‍🌾👩‍🌾👩‍🌾👩‍🌾…")]
    [InlineData("", "")]
    public void A_value_label_is_truncated_to_ten_characters(string value, string label) =>
        Assert.Equal(label, StoredValueLabel.Truncate(value, StoredValueLabel.MaxLabelLength));

    [Fact]
    public void The_diagram_and_table_show_the_value_that_a_put_stored_on_each_replica()
    {
        _ = Harness.SubmitAsync(SessionTestHarness.CreatePut("drink", "buttermilk from Ann"));
        AdvanceTicks(20);
        var scene = RingLayout.Create(Harness.Main.Ring, Snapshot, DrinkKey, 3);
        var holders = scene.Keys.Single(key => key.IsSelected).Holders;
        Assert.Equal(3, holders.Length);
        var diagram = RenderRing(with => with.Add(it => it.Ring, Harness.Main.Ring).Add(it => it.Scene, scene));
        var labeledNodes = diagram.FindAll(".node").Where(node => node.QuerySelector(".slip") is not null).ToArray();
        Assert.Equal(holders.Select(node => node.Value),
            labeledNodes.Select(node => node.QuerySelector(".badge-name")!.TextContent));
        Assert.All(labeledNodes, node => Assert.StartsWith(
            "buttermilk from", node.QuerySelector(".slip-value")!.TextContent, StringComparison.Ordinal));
        Assert.All(labeledNodes, node =>
            Assert.EndsWith("buttermilk from Ann", node.QuerySelector("title")!.TextContent, StringComparison.Ordinal));
        var table = BunitContext.Render<RingTable>(with => with.Add(it => it.Scene, scene));
        Assert.Equal(3, table.FindAll("td.held").Count(cell => cell.TextContent == "buttermilk from Ann"));

        Harness.Controls.Apply(new CrashAction(holders[0], CrashLoss.Memory));
        AdvanceTicks(1);
        scene = RingLayout.Create(Harness.Main.Ring, Snapshot, DrinkKey, 3);
        diagram = RenderRing(with => with.Add(it => it.Ring, Harness.Main.Ring).Add(it => it.Scene, scene));
        Assert.NotNull(diagram.Find(".node.is-down .slip.is-away"));
        Assert.Equal(2, diagram.FindAll(".slip:not(.is-away)").Count);
    }

    [Theory]
    [InlineData("milk, bread, tea", "milk, bread, ham", "…tea", "…ham")]
    [InlineData("milk, bread", "milk, bread, ham", "…bread", "…bread, ham")]
    [InlineData("milk, tea", "milk, ham", "milk, tea", "milk, ham")]
    public void Sibling_labels_show_where_the_values_differ(string one, string other, string oneLabel, string otherLabel)
    {
        var held = StoredValueLabels.Collect(
            CreateSnapshot(
                (A, WriteVersion(SiblingSet.Empty, A, one, 1)), (B, WriteVersion(SiblingSet.Empty, B, other, 1))),
            DrinkKey, VersionMode.Dotted);

        Assert.Equal((oneLabel, otherLabel), (held[A][0].DistinctText, held[B][0].DistinctText));
    }

    private static ClusterSnapshot CreateSnapshot(params (NodeId Node, SiblingSet Versions)[] rows)
    {
        var empty = ClusterSnapshot.Before([.. rows.Select(row => row.Node).Union([A, B, C])]);
        return empty with
        {
            Nodes = empty.Nodes.SetItems(rows.Where(row => !row.Versions.IsEmpty).Select(row => KeyValuePair.Create(
                row.Node, empty.Nodes[row.Node] with { Rows = empty.Nodes[row.Node].Rows.Add(DrinkKey, row.Versions) }))),
        };
    }

    private static SiblingSet WriteVersion(SiblingSet current, NodeId node, string value, long second) => VersionRules.For(VersionMode.Dotted).Put(
        current, null, new WriteContent(System.Text.Encoding.UTF8.GetBytes(value), WriteContent.TextContentType), false,
        new Dot(new VersionActor(node, 1), second), Instant.Zero + TimeSpan.FromSeconds(second));
}
