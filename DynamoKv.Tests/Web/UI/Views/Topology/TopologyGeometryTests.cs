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

    private static readonly BoardSize[] Sizes = [new(1230, 400), new(600, 240), new(329, 420), new(1870, 760)];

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
            var network = new TopologyNetwork(context, context.Snapshot);
            foreach (var size in Sizes)
            {
                var scene = new TopologyScene(context, context.Snapshot, network, size, hasDropZone: true);
                var wiring = new TopologyWiring(scene, showsLinks: true, canHeal: true);
                BoardItem?[] controls = [scene.DropZone, wiring.HealButton];
                BoardItem[] solids = [.. scene.Nodes, .. wiring.Labels, .. controls.OfType<BoardItem>()];

                Assert.Equal(size.Width / size.Height, scene.Size.Width / scene.Size.Height, tolerance: 0.02);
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
            var (cluster, network) = (context.Snapshot, new TopologyNetwork(context, context.Snapshot));
            var scene = new TopologyScene(context, cluster, network, Sizes[0], hasDropZone: true);
            foreach (var group in scene.Groups.Where(group => group.Verdict is not null))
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

    [Theory]
    [InlineData(5)]
    [SlowData(12)]
    [SlowData(50)]
    public void Links_between_sides_agree_with_the_engine_and_cross_no_side_or_other_label(int count)
    {
        var (arrows, detours) = (0, 0);
        foreach (var context in InjectRandomFaults(count, hasRacks: false))
        {
            var (cluster, network) = (context.Snapshot, new TopologyNetwork(context, context.Snapshot));
            foreach (var size in Sizes.Where(_ => network.IsPartitioned))
            {
                var scene = new TopologyScene(context, cluster, network, size, hasDropZone: true);
                var wiring = new TopologyWiring(scene, showsLinks: false, canHeal: true);
                var sides = scene.Groups.ToDictionary(group => group.Id, group => network.Groups[group.Index]);
                var directions = 0;
                foreach (var wire in wiring.Wires)
                {
                    var label = wiring.Labels.Single(one => one.WireId == wire.Id);
                    var (isBlocked, isOneWay) = (label.Text.StartsWith('✕'), wire.Caption!.PointsAtSecond);
                    Assert.DoesNotContain(sides[wire.SourceId], one => sides[wire.TargetId].Any(other =>
                        cluster.IsCut(one, other) != isBlocked
                        || (!isOneWay && cluster.IsCut(other, one) != isBlocked)));
                    AssertRouteIsClear(wire, scene, wiring);
                    directions += isOneWay ? 1 : 2;
                    arrows += isOneWay ? 1 : 0;
                    detours += wire.Route!.FirstBend == wire.Route.LastBend ? 0 : 1;
                }

                Assert.Equal(sides.Count * (sides.Count - 1), directions);
            }
        }

        Assert.True(arrows > 0 && detours > 0, $"The faults gave {arrows} arrows and {detours} detours.");
    }

    [Fact]
    public void The_diagram_is_enlarged_on_a_large_board()
    {
        var context = GetLatestContext();
        var network = new TopologyNetwork(context, context.Snapshot);

        var scene = new TopologyScene(context, context.Snapshot, network, Sizes[^1], hasDropZone: true);

        Assert.True(scene.Size.Width < Sizes[^1].Width);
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
            var network = new TopologyNetwork(context, context.Snapshot);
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

    private static void AssertRouteIsClear(TopologyWire wire, TopologyScene scene, TopologyWiring wiring)
    {
        var route = wire.Route!;
        Point[] points = [route.Start, route.FirstBend, route.LastBend, route.End];
        Bounds[] obstacles =
        [
            .. scene.Groups.Select(group => group.Box),
            .. wiring.Labels.Where(label => label.WireId != wire.Id).Select(label => label.Box),
        ];
        Assert.True(scene.Groups.Single(group => group.Id == wire.SourceId).Box.DistanceTo(route.Start) < 1);
        Assert.True(scene.Groups.Single(group => group.Id == wire.TargetId).Box.DistanceTo(route.End) < 1);
        foreach (var (from, to) in points.Zip(points.Skip(1)))
        {
            var line = Bounds.Around(from.Toward(to, 0.5), Math.Abs(to.X - from.X), Math.Abs(to.Y - from.Y));
            Assert.DoesNotContain(obstacles, box => box.Grow(-0.5).Overlaps(line));
        }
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

    /// <summary>Returns a one-way partition, an overlapping one, a clean one, and a single cut.</summary>
    private static ScenarioAction[][] CreateShapes(ImmutableArray<NodeId> nodes)
    {
        var half = nodes.Length / 2;
        return
        [
            [.. nodes[..half].Select(node => new CutAction($"from-{node}", node, nodes[half..]))],
            [new PartitionAction("overlap", [nodes[..half], nodes[(half + 1)..]])],
            [new PartitionAction("clean", [nodes[..^1], [nodes[^1]]])],
            [new CutAction("single", nodes[0], [nodes[1]])],
        ];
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
        var shapes = CreateShapes([.. nodes]);
        for (var round = 0; round < Rounds; round++)
        {
            // The names descend, so that their order differs from the order of injection.
            var ids = Enumerable.Range(0, random.NextInt32(4)).Select(index => $"f{round}-{9 - index}").ToList();
            var faults = round < shapes.Length ? shapes[round] : [.. ids.Select(id => CreateFault(id, nodes, random))];
            Array.ForEach(faults, fault => controls.Apply(fault));
            if (round == Rounds / 2)
            {
                controls.Apply(new CrashAction(nodes[0], CrashLoss.Memory));
            }

            var cursor = run.LastEvent;
            Advance();
            using var viewer = new RunViewer(run, Harness.Time, cursor);
            var selection = new Selection { Key = key, Node = round % 3 == 0 ? nodes[random.NextInt32(count)] : null };
            var active = run.SnapshotAt(long.MaxValue).Faults.Values;
            yield return new ViewContext(run, viewer.State, selection, Host);
            foreach (var fault in active.Where(fault => !fault.Barriers.IsEmpty || fault.Link is not null))
            {
                controls.Apply(new HealAction(fault.Id));
            }
        }
    }
}
