using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Shared.Board;
using DynamoKv.Web.UI.Shared.Drawings;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Topology;

namespace DynamoKv.Tests.UI.Views.Topology;

/// <summary>Checks the topology's geometry and labels under seeded random combinations of faults.</summary>
public sealed class TopologyGeometryTests : ViewTestBase
{
    private const int Rounds = 30;

    private static readonly BoardSize[] Sizes = [new(1230, 400), new(600, 240), new(329, 420)];

    [Theory]
    [InlineData(5, false)]
    [SlowData(12, false)]
    [SlowData(12, true)]
    [SlowData(50, false)]
    [SlowData(50, true)]
    public void No_text_overlaps_and_every_exception_is_labeled_or_counted(int count, bool hasRacks)
    {
        foreach (var context in InjectRandomFaults(count, hasRacks))
        {
            var network = new TopologyNetwork(context, context.Snapshot, []);
            foreach (var size in Sizes)
            {
                var scene = new TopologyScene(context, context.Snapshot, network, size, hasDropZone: true);
                var wiring = new TopologyWiring(scene, showsLinks: true, canHeal: true);
                BoardItem?[] controls = [scene.DropZone, wiring.HealButton];
                BoardItem[] solids = [.. scene.Nodes, .. wiring.Labels, .. controls.OfType<BoardItem>()];

                AssertApart([.. solids.Select(item => (item.Id, TopologyScene.GetBox(item)))], scene.Size);
                AssertApart([.. scene.Groups.Select(group => (group.Id, group.Box))], scene.Size);
                AssertApart(
                    [.. solids.Concat(scene.Groups).SelectMany(item => ReadTexts(TopologyPainter.Paint(item), item))],
                    scene.Size);
                var labeled = wiring.Labels.Select(label => label.WireId).ToHashSet();
                Assert.Equal(network.Exceptions.Where(link => !labeled.Contains(link.Id)), wiring.Unlabeled);
                Assert.All(wiring.Wires.Where(wire => wire.State is null), wire => Assert.Contains(wire.Id, labeled));
                Assert.All(scene.Groups, group => Assert.Equal(
                    network.Groups[group.Index],
                    scene.Nodes.Where(node => group.Box.Overlaps(TopologyScene.GetBox(node)))
                        .Select(node => node.Node)));
            }
        }
    }

    [Slow]
    [Theory]
    [InlineData(5, false)]
    [InlineData(12, true)]
    [InlineData(50, false)]
    public void Sides_and_cut_labels_agree_with_the_engine(int count, bool hasRacks)
    {
        var (cleanSides, cutLabels) = (0, 0);
        foreach (var context in InjectRandomFaults(count, hasRacks))
        {
            var (cluster, network) = (context.Snapshot, new TopologyNetwork(context, context.Snapshot, []));
            var scene = new TopologyScene(context, cluster, network, Sizes[0], hasDropZone: true);
            foreach (var group in scene.Groups.Where(group => group.CssClass is "is-side-0" or "is-side-1"))
            {
                var side = network.Groups[group.Index];
                Assert.DoesNotContain(side, one => cluster.Nodes.Keys.Any(other => other != one
                    && (cluster.IsCut(one, other) == side.Contains(other)
                        || cluster.IsCut(other, one) == side.Contains(other))));
                cleanSides++;
            }

            var labels = new TopologyWiring(scene, showsLinks: true, canHeal: true).Labels;
            var pairs = labels.Join(network.Links, one => one.WireId, one => one.Id, (label, link) => (label, link));
            foreach (var (label, link) in pairs)
            {
                var (forward, back) = (cluster.IsCut(link.First, link.Second), cluster.IsCut(link.Second, link.First));
                bool Says(string text) => label.Text.Contains(text, StringComparison.Ordinal);
                Assert.Equal(forward || back, Says("cut"));
                Assert.Equal(forward && !back, Says($"✕ {link.First} to {link.Second} is cut"));
                Assert.Equal(back && !forward, Says($"✕ {link.Second} to {link.First} is cut"));
                cutLabels += forward || back ? 1 : 0;
            }
        }

        Assert.True(cleanSides > 0 && cutLabels > 0, $"The faults gave {cleanSides} sides and {cutLabels} cut labels.");
    }

    [Slow]
    [Theory]
    [InlineData(5, false)]
    [InlineData(12, true)]
    [InlineData(50, true)]
    public void The_stated_latency_is_the_time_that_messages_take(int count, bool hasRacks)
    {
        var latencies = new HashSet<double?>();
        foreach (var context in InjectRandomFaults(count, hasRacks))
        {
            var network = new TopologyNetwork(context, context.Snapshot, []);
            var links = network.Links.ToDictionary(link => (link.First, link.Second));
            foreach (var entry in context.Session.ReadLog(context.Cursor + 1, int.MaxValue - 1))
            {
                if (entry.What is WorldEvent.MessageSent { ArrivesAt: { } arrival } sent)
                {
                    var stated = links.TryGetValue((sent.Sender, sent.Receiver), out var link)
                        ? link.Forward
                        : links[(sent.Receiver, sent.Sender)].Back;
                    Assert.Equal((arrival - entry.At).TotalMilliseconds, stated.Milliseconds);
                    latencies.Add(stated.Milliseconds);
                }
            }
        }

        Assert.True(latencies.Count > 2, "Too few different latencies occurred.");
    }

    private static void AssertApart((string Name, Bounds Box)[] parts, Extent size)
    {
        foreach (var (index, (name, box)) in parts.Index())
        {
            Assert.True(box.Grow(-0.5).IsInside(size), $"'{name}' at {box} is outside {size}.");
            Assert.DoesNotContain(parts.Skip(index + 1), other => other.Box.Overlaps(box.Grow(-0.5)));
        }
    }

    private static IEnumerable<(string Text, Bounds Box)> ReadTexts(Drawing shape, BoardItem item)
    {
        if (shape is not { Element: "text", Content: { } text })
        {
            return shape.Children.SelectMany(child => ReadTexts(child, item));
        }

        string Read(string name) => shape.Attributes.First(attribute => attribute.Name == name).Value!;
        var classes = Read("class").Split(' ');
        var font = new PictureFont(classes.Contains("text-small") ? 12 : 13, classes.Contains("text-bold"), "");
        var left = double.Parse(Read("x"), CultureInfo.InvariantCulture)
            - (classes.Contains("text-centered") ? font.Measure(text) / 2 : 0);
        var top = double.Parse(Read("y"), CultureInfo.InvariantCulture) - font.Size;
        return [(text, new Bounds(item.X + left, item.Y + top, font.Measure(text), font.Size + 3))];
    }

    private static ScenarioAction CreateFault(string id, NodeId[] nodes, DeterministicRandom random)
    {
        var mixed = nodes.OrderBy(_ => random.NextInt32(1_000)).ToImmutableArray();
        var split = 1 + random.NextInt32(nodes.Length - 2);
        var delay = Latency.Constant(TimeSpan.FromMilliseconds(10 * random.NextInt32(8)));
        var loss = random.NextInt32(3) / 20.0;
        return random.NextInt32(9) switch
        {
            0 or 1 => new PartitionAction(id, [mixed[..split], mixed[split..]]),
            2 => new PartitionAction(id, [mixed[..split], mixed[(split + 1)..]]),
            3 => new PartitionAction(id, [[mixed[0]], [mixed[1]]]),
            4 => new CutAction(id, mixed[0], [mixed[1]]),
            5 => new CutAction(id, mixed[0], mixed[split..]),
            6 => new LinkAction(id, null, null, delay, loss, 0),
            7 => new LinkAction(id, mixed[0], null, delay, loss, 0),
            _ => new LinkAction(id, mixed[0], mixed[1], delay, loss, loss),
        };
    }

    /// <summary>Yields one moment per combination of faults. Traffic follows each moment.</summary>
    private IEnumerable<ViewContext> InjectRandomFaults(int count, bool hasRacks)
    {
        var nodes = Enumerable.Range(1, count).Select(number => new NodeId($"n{number:000}")).ToArray();
        string List(int rack) => string.Join(", ", nodes.Where((_, index) => index % 3 == rack));
        var racks = hasRacks ? $", racks: {{ east: [{List(0)}], west: [{List(1)}], south: [{List(2)}] }}" : "";
        var links = hasRacks ? ", links: [{ from: east, to: [west, south], add: 40ms }]" : "";
        var run = Harness.Runs.Create(
            ScenarioReader.Require($$"""
                dynamokv: 1
                name: faults
                until: 60s
                cluster: { nodes: [{{string.Join(", ", nodes)}}]{{racks}} }
                network: { latency: 2ms{{links}} }
                workload: { clients: 4, rate: { open: 60/s }, keys: { count: 3 } }
                """),
            seed: null);
        var (controls, random) = (run.Controls!, new DeterministicRandom((ulong)count).Stream("faults"));
        var now = Instant.Zero;
        void Advance() =>
            controls.AdvanceTo(now += TimeSpan.FromMilliseconds(200), TestContext.Current.CancellationToken);
        Advance();
        var key = run.SnapshotAt(long.MaxValue).Nodes.Values.SelectMany(node => node.Rows.Keys).First();
        for (var round = 0; round < Rounds; round++)
        {
            // The names descend, so that their order differs from the order of injection.
            var ids = Enumerable.Range(0, random.NextInt32(4)).Select(index => $"f{round}-{9 - index}").ToList();
            ids.ForEach(id => controls.Apply(CreateFault(id, nodes, random)));
            if (round == Rounds / 2)
            {
                controls.Apply(new CrashAction(nodes[0], CrashLoss.Memory));
            }

            var cursor = run.LastEvent;
            Advance();
            using var viewer = new RunViewer(run, Harness.Time, cursor);
            var selection = new Selection { Key = key, Node = round % 3 == 0 ? nodes[random.NextInt32(count)] : null };
            yield return new ViewContext(run, viewer.State, selection, Host);
            ids.ForEach(id => controls.Apply(new HealAction(id)));
        }
    }
}
