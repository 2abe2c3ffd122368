using Bunit;
using CsCheck;
using DynamoKv.Web.UI.Shared.Drawings;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Ring;
using DynamoKv.Web.UI.Views.Ring.Painting;
using static DynamoKv.Tests.UI.Views.Ring.PaintedShapes;

namespace DynamoKv.Tests.UI.Views.Ring;

/// <summary>Tests the geometry of the ring with a request, during partitions and other faults.</summary>
public sealed class RingPartitionTests : ComponentTestBase
{
    private const string LongValue = "milk, eggs, bread, honey";

    private static readonly Extent Full = new(1180, 490);
    private static readonly Extent[] Sizes = [Full, new(750, 490), new(600, 516), new(400, 380), new(350, 420)];

    [Slow]
    [Theory]
    [InlineData(5, 15)]
    [InlineData(12, 15)]
    [InlineData(50, 10)]
    public void Under_random_faults_no_text_overlaps_and_every_card_is_with_its_side(int count, int seeds)
    {
        var (cluster, problems) = (StartCluster(count), new List<string>());
        for (var seed = 0; seed < seeds; seed++)
        {
            var repairs = InjectFaults(cluster, seed);
            var diagram = RenderDiagram(cluster);
            problems.AddRange(Sizes.SelectMany(size => FindProblems(diagram, size)
                .Select(problem => $"Seed {seed} at {size.Width}x{size.Height}: {problem}")));
            Array.ForEach(repairs, cluster.Apply);
        }

        ProblemAssert.None(problems);
    }

    [Theory]
    [InlineData(5, true)]
    [InlineData(5, false)]
    [SlowData(12, true)]
    [SlowData(12, false)]
    [SlowData(50, true)]
    [SlowData(50, false)]
    public void A_one_way_or_overlapping_partition_leaves_room_for_its_label_and_a_request(int count, bool isOneWay)
    {
        var cluster = StartCluster(count);
        ImmutableArray<NodeId> nodes = [.. cluster.Session.Ring.Members.Select(member => member.Id).Order()];
        Array.ForEach(isOneWay ? UncleanFaults.OneWay(nodes) : UncleanFaults.Overlapping(nodes), cluster.Apply);
        cluster.Put("cart", "tea", cluster.ReplicasOf("cart")[0]);

        var diagram = RenderDiagram(cluster);

        Assert.All(Sizes, size =>
        {
            ProblemAssert.None(FindProblems(diagram, size));
            var (frame, picture) = Paint(diagram, size);
            var label = ReadBox(Assert.Single(Find(picture, "side-link")));
            var cards = frame.Insets.Where(inset => !inset.HasSideLinks).Select(inset => inset.Box);
            Assert.DoesNotContain(frame.Nodes.Concat(cards), box => box.Overlaps(label));
        });
    }

    [Theory]
    [InlineData("ABCDEF|GHIJKL", "Side 1|Side 2", 0)]
    [SlowData("A|BCDEFGHIJKL", "Side 1|Side 2", 0)]
    [SlowData("ABC|DEF|GHIJKL", "Side 1|Side 2|Side 3", 0)]
    [SlowData("ACE|BDFGHIJKL", "Side 1|Side 2", 12)]
    public void Nodes_have_marks_only_if_the_sides_interleave(string sides, string headings, int marks)
    {
        var cluster = StartCluster(12);
        cluster.Partition([.. sides.Split('|').Select(side => side.Select(char.ToString).ToArray())]);

        var (_, picture) = Paint(RenderDiagram(cluster), Full);

        Assert.Equal(headings.Split('|'), Find(picture, "side-name").Select(name => name.Content));
        Assert.Equal(marks, Find(picture, "node-side").Count());
        Assert.Equal(marks == 0, Find(picture, "wall").Any());
        var shapes = Find(picture, "side-mark").Select(mark => (ReadTint(mark), Corners: ReadPoints(mark).Length));
        int[] corners = marks == 0 ? [] : [3, 4];
        Assert.Equal(corners, shapes.Distinct().Select(shape => shape.Corners));
    }

    [Theory]
    [InlineData(5)]
    [SlowData(12)]
    [SlowData(50)]
    public void At_full_size_the_cards_beside_the_ring_show_a_long_value_whole(int count)
    {
        var cluster = StartCluster(count);
        cluster.Put("cart", LongValue, cluster.ReplicasOf("cart")[0]);

        var (_, picture) = Paint(RenderDiagram(cluster), Full);

        var values = Find(picture, "node-details").Concat(Find(picture, "client-card"))
            .SelectMany(card => Find(card, "slip-value"));
        Assert.Equal(Enumerable.Repeat(LongValue, 4), values.Select(value => value.Content));
    }

    [Fact]
    public void The_quorum_of_a_put_before_the_partition_is_under_no_side()
    {
        var cluster = StartCluster(5);
        var replica = cluster.ReplicasOf("cart")[0];
        cluster.Put("cart", "milk", replica);
        cluster.Partition([[replica], [.. "ABCDE".Select(char.ToString).Where(node => node != replica)]]);

        var (_, picture) = Paint(RenderDiagram(cluster), Full);

        Assert.Single(Find(picture, "quorum-meter"));
        Assert.Empty(Find(picture, "side-group").SelectMany(group => Find(group, "quorum-meter")));
    }

    [Fact]
    public void The_Lab_draws_only_the_client_of_the_shown_request()
    {
        var cluster = StartCluster(5);
        cluster.Put("cart", "milk", "A");
        var diagram = RenderDiagram(cluster);
        var latest = diagram.Scene.Requests.Clients.Single();
        var earlier = latest with { Name = "Ann", IsLatest = false };
        var requests = diagram.Scene.Requests with { Clients = [earlier, latest] };

        Assert.Equal([latest], ClientCard.ListShown(diagram.Scene with { Requests = requests }, isDetailed: true));
    }

    /// <summary>Injects random faults and sends requests. Returns the actions that undo the faults.</summary>
    private static ScenarioAction[] InjectFaults(SimulatedCluster cluster, int seed)
    {
        var random = new PCG(1, (ulong)seed);
        int Next(int limit) => (int)random.Next((uint)limit);
        NodeId[] nodes = [.. cluster.Session.Ring.Members.Select(member => member.Id).Order()];
        NodeId[] replicas = [.. cluster.ReplicasOf("cart").Select(name => new NodeId(name))];
        var (sideCount, shift, down) = (2 + Next(2), Next(nodes.Length), replicas[Next(3)]);
        var sides = nodes.Index().GroupBy(
            node => seed % 2 == 0 ? (node.Index + shift) % nodes.Length * sideCount / nodes.Length
                : node.Index < sideCount ? node.Index
                : Next(sideCount),
            node => node.Item);
        var split = new PartitionAction($"split-{seed}", [.. sides.Select(side => side.ToImmutableArray())]);
        var cut = Next(nodes.Length - 1);
        FaultAction[] others =
        [
            new CutAction($"cut-{seed}", nodes[cut], [nodes[cut + 1]]),
            new SlowNodeAction($"slow-{seed}", replicas[Next(3)], Latency.Constant(TimeSpan.FromMilliseconds(50))),
            new ClockAction($"clock-{seed}", nodes[Next(nodes.Length)], TimeSpan.FromSeconds(-10)),
        ];
        FaultAction[] faults =
        [
            .. Enumerable.Repeat(split, seed % 5 == 4 ? 0 : 1),
            .. others.Where(_ => Next(2) == 0),
        ];
        Array.ForEach(faults, cluster.Apply);
        cluster.Put("cart", Next(2) == 0 ? LongValue : "tea", down.Value);
        cluster.Crash(down.Value);
        var via = replicas.Where(node => node != down).ElementAt(Next(2)).Value;
        _ = Next(2) == 0 ? cluster.Get("cart", via) : cluster.Put("cart", "jam", via);
        return [.. faults.Select(fault => new HealAction(fault.Fault)), new RestartAction(down)];
    }

    private static IEnumerable<string> FindProblems(RingDiagram diagram, Extent size)
    {
        var (scene, (frame, picture)) = (diagram.Scene, Paint(diagram, size));
        var tints = scene.Nodes.Zip(frame.Nodes).ToDictionary(
            pair => pair.First.View.Id.Value,
            pair => ReadSide(picture, pair.First.View.Id, pair.Second.Center)?.Split(' ')[0]);
        var meter = scene.Requests.Quorum!;
        string[] quorum = [meter.Coordinator.Value, .. meter.Slots.Select(slot => slot.Node.Value)];
        var quorumOnSide = quorum.DistinctBy(node => tints[node]).Count() == 1 ? quorum.Length : 0;
        var grouped = Find(picture, "side-group").SelectMany(group => Find(group, "node-details")
            .Select(card => Find(card, "badge-name").Single().Content!)
            .Concat(Find(group, "quorum-meter").SelectMany(_ => quorum))
            .Select(node => (Node: node, Tint: ReadTint(group.Children[0])))).ToArray();
        var client = Find(picture, "client-card").Select(ReadBox).Single();
        var arrow = ReadPoints(Find(picture, "client-line").Single().Children[0]);
        var curve = new Curve(arrow[0], arrow[1], arrow[2]);
        var cards = frame.Insets.Select(inset => inset.Box).Where(box => !box.Overlaps(client));
        (bool IsBroken, string Problem)[] checks =
        [
            (!scene.Network.Sides.IsEmpty && grouped.Length != Find(picture, "node-details").Count() + quorumOnSide,
                "a card is on no side"),
            (grouped.Any(card => tints[card.Node] != card.Tint), "a card is on the wrong side"),
            (size == Full && cards.Any(box => curve.Sample().Any(share => box.DistanceTo(curve.At(share)) == 0)),
                "a card covers the client's arrow"),
            (size == Full && frame.Size != size, "the picture does not fit"),
        ];
        return FindTextProblems(picture, frame.Size)
            .Concat(checks.Where(check => check.IsBroken).Select(check => check.Problem));
    }

    private static (RingFrame Frame, Drawing Picture) Paint(RingDiagram diagram, Extent size)
    {
        var insets = new RingInsets(diagram.Scene, diagram.Ring, Selection.None);
        var frame = new RingPacker(diagram.Scene, insets).Pack(size);
        return (frame, new RingPainter(diagram.Scene, diagram.Ring, frame, Selection.None).Paint());
    }

    private RingDiagram RenderDiagram(SimulatedCluster cluster) =>
        RenderView<RingView>(cluster, "cart").FindComponent<RingDiagram>().Instance;
}
