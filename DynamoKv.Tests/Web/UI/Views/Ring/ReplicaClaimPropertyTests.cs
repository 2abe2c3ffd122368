using System.Text.RegularExpressions;
using CsCheck;
using DynamoKv.Engine.Projections;
using DynamoKv.Web.UI.Shared.Drawings;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Ring;
using DynamoKv.Web.UI.Views.Ring.Painting;
using static DynamoKv.Tests.UI.Views.Ring.PaintedShapes;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views.Ring;

/// <summary>Compares what the painted ring and its headings say about nodes with the simulator's own state.</summary>
public sealed partial class ReplicaClaimPropertyTests
{
    private static readonly Key Cart = Key.Of("cart");
    private static readonly Extent[] Sizes = [new(600, 516), new(400, 380)];

    private static readonly Gen<Step> Steps = Gen.Select(
        Gen.Int[0, 13], Gen.Int[0, 5], Gen.Int[1, 30], Gen.Int[0, 3],
        (kind, node, mask, wait) => new Step(kind, node, mask, Milliseconds: 40 << (2 * wait)));

    [Slow]
    [Fact]
    public void The_ring_describes_each_node_as_the_simulator_has_it() =>
        Gen.Select(Gen.ULong[0, 9_999], Steps.Array[6, 14]).ForAll((seed, steps) => Play(seed, steps), iter: 40);

    [Slow]
    [Fact]
    public void A_node_whose_join_is_no_longer_in_the_placement_has_not_departed() =>
        Gen.Select(Gen.ULong[0, 9_999], Steps.Array[6, 14])
            .ForAll((seed, steps) => Play(seed, steps), seed: "bJhLS76dwKP9", iter: 1);

    [Slow]
    [Theory]
    [InlineData(12, 12)]
    [InlineData(50, 4)]
    public void A_large_ring_describes_each_node_as_the_simulator_has_it(int count, int seeds)
    {
        for (var seed = 0UL; seed < (ulong)seeds; seed++)
        {
            Play(seed, Steps.Array[10].Generate(new PCG(1, seed), null, out _), extraNodes: count - 5);
        }
    }

    private static void Play(ulong seed, Step[] steps, int extraNodes = 0)
    {
        // Commits take no time, so that the disks hold what the log has reported.
        var scenario = DemoScenario.Create(seed) with { Workload = null, Timeline = [], Disk = new DiskOptions() };
        var extra = Enumerable.Range(6, extraNodes).Select(number => new RingMember(new NodeId($"n{number:00}"), 8));
        scenario = scenario with { Members = [.. scenario.Members, .. extra] };
        using var run = new SimulationRun(scenario, new MemoryStoreFactory());
        var (snapshot, members) = (ClusterSnapshot.Before(run.Nodes), run.Nodes.ToHashSet());
        run.RunUntil(run.Now + TimeSpan.FromMilliseconds(100));
        foreach (var (index, step) in steps.Index())
        {
            if (CreateAction(run, step, index, run.PlacementAt(snapshot.EventNumber).Current) is var action
                && run.Validate(action) is null)
            {
                run.Apply(action);
            }

            run.RunUntil(run.Now + TimeSpan.FromMilliseconds(step.Milliseconds));
            snapshot = snapshot.Apply([.. run.Log.Skip((int)snapshot.EventNumber)]);
            var placement = run.PlacementAt(snapshot.EventNumber);

            // A joining node has departed only if it was removed. A fault can also hide or erase its join.
            members.UnionWith(run.Nodes.Where(placement.Current.HasMember));
            NodeId[] departed = [.. members.Union(placement.Former).Where(node => !placement.HasMember(node))];
            var scene = RingLayout.Create(placement, snapshot, Cart, 3);
            var frame = new RingPacker(scene, new RingInsets(scene, placement.Current, Selection.None))
                .Pack(Sizes[seed % 2]);
            var picture = new RingPainter(scene, placement.Current, frame, Selection.None).Paint();

            // The heading of a large cluster names only some of the nodes.
            string[] headings = extraNodes > 0 ? []
                : [RingSummaryText.Format(scene)!, RingSummaryText.FormatBrief(scene)!];

            // If network labels leave a small ring no space for cards, the cards are drawn outside the ring.
            var hasLabels = scene.Network.IsCounted || !scene.Network.SideLinks.IsEmpty;
            var hasCardsBeside = hasLabels && Find(picture, "node-details").Any();
            Assert.True(extraNodes == 0 ? frame.HasCards || hasCardsBeside : !frame.HasCards, "Cards are misplaced.");
            ProblemAssert.None(FindTextProblems(picture, frame.Size));
            foreach (var card in Find(picture, frame.HasCards ? "node" : "node-details"))
            {
                CheckCopy(run, card, headings.LastOrDefault(), placement.Current);
                CheckRole(run, card, headings, placement.Current, departed);
            }

            Assert.Equal(
                run.Nodes.Except(departed).Where(node => !run.IsUp(node)).Order(),
                Find(picture, "node").Where(node => Find(node, "is-absent").Any())
                    .Select(node => node.Target!.Value.Node!.Value));
            PaintedNetwork.Check(run, scene, frame, picture, departed);
            Assert.All(headings, heading => Assert.Contains(
                Find(picture, "cut-links").Select(GetLabel).SingleOrDefault(""), heading, StringComparison.Ordinal));
        }
    }

    private static ScenarioAction CreateAction(SimulationRun run, Step step, int index, HashRing ring)
    {
        // In a large cluster, the faults hit the nodes near the key, and a side consists of fifths of the ring.
        var (nodes, name, isLarge) = (run.Nodes, $"step-{index}", run.Nodes.Length > 6);
        var targets = isLarge ? ring.PreferenceListOf(Cart, 6) : nodes;
        var (node, other) = (targets[step.Node % targets.Length], targets[step.Mask % targets.Length]);
        int GetBit(NodeId one) => isLarge ? nodes.IndexOf(one) * 5 / nodes.Length : nodes.IndexOf(one);
        var side = nodes.RemoveAll(one => (step.Mask >> GetBit(one)) % 2 == 0);
        var down = nodes.Where(one => !run.IsUp(one)).DefaultIfEmpty(node).First();
        var context = step.Mask % 2 == 0 ? null : new CausalContext(
            run.ReadRow(node, Cart).Siblings.Aggregate(VectorClock.Empty, (all, one) => all.Merge(one.Clock)), null);
        return step.Kind switch
        {
            0 => new PartitionAction(name, [side, nodes.RemoveRange(side)]),
            1 => new PartitionAction(name, [[node], [other]]),
            2 => new CutAction(name, node, [other]),
            3 => new HealAction(run.ActiveFaults.FirstOrDefault(name)),
            4 or 5 => new CrashAction(node, step.Mask % 4 == 0 ? CrashLoss.Disk : CrashLoss.Memory),
            6 => new RestartAction(down),
            7 => new LeaveAction(node),
            8 => new JoinAction(new NodeId("F"), 8),
            _ => new RequestAction(node, new ClientRequest.Put(
                run.NextOperation(node), Cart, RequestOptions.None, WriteContent.Text($"v{index}"), context, false)),
        };
    }

    private static void CheckCopy(SimulationRun run, Drawing card, string? heading, HashRing ring)
    {
        var node = ReadNode(card);
        var all = run.Nodes.SelectMany(one => run.Hints(one).Select(hint => hint.Versions)
            .Append(run.ReadRow(one, Cart))).SelectMany(versions => versions.Siblings).ToArray();
        var current = all.Where(version => !all.Any(other => other.Past.Covers(version.Dot)))
            .Select(version => version.Dot).ToHashSet();
        var own = run.ReadRow(node, Cart).Siblings;
        var held = own.Count(version => current.Contains(version.Dot));
        var (isStale, lacksSibling) = (!own.IsEmpty && held == 0, held > 0 && held < current.Count);
        var notes = Read(card, "node-note");
        Check(isStale == notes.Contains("stale"), "stale on the card", node, notes);
        Check(lacksSibling == notes.Any(note => note is "missing a sibling" or "partial"), "sibling", node, notes);
        if (heading is not null && run.IsUp(node) && ring.PreferenceListOf(Cart, 3).Contains(node))
        {
            Check(isStale == Says(heading, node, "stale value"), "stale in the heading", node, heading);
            Check(lacksSibling == Says(heading, node, "missing a sibling"), "sibling in the heading", node, heading);
        }
    }

    private static void CheckRole(SimulationRun run, Drawing card, string[] headings, HashRing ring, NodeId[] departed)
    {
        var node = ReadNode(card);
        var role = Read(card, "node-role").SingleOrDefault("");
        var isDown = !run.IsUp(node) && !departed.Contains(node);
        Check(isDown == role.EndsWith("down", StringComparison.Ordinal), "down on the card", node, role);
        Check(isDown == Find(card, "is-dashed").Any(), "dashed", node, role);
        Check(departed.Contains(node) == role.EndsWith("departed", StringComparison.Ordinal), "departed", node, role);
        Check(headings.All(heading => isDown == Says(heading, node, " down")), "down in the heading", node, headings);

        // A narrow card may have room for only the state of a node that is down or leaving.
        var rank = ring.PreferenceListOf(Cart, 3).IndexOf(node) + 1;
        var shown = RankRegex().Match(role).Groups[1].Value;
        Check(shown == (rank == 0 ? "" : $"{rank}") || role is "down" or "leaving", "role", node, role);
    }

    private static void Check(bool isTrue, string claim, NodeId node, params string[] shown) =>
        Assert.True(isTrue, $"Wrong claim ({claim}) about {node}: {string.Join(" / ", shown)}");

    private static bool Says(string heading, NodeId node, string predicate) => heading.Split(". ").Any(sentence =>
        sentence.Contains(predicate, StringComparison.Ordinal) && sentence.Split(' ', ',').Contains(node.Value));

    private static NodeId ReadNode(Drawing card) => new(Read(card, "badge-name").Single());

    private static string GetLabel(Drawing shape) => shape.Children[0].Content!;

    private static string[] Read(Drawing shape, string cssClass) =>
        [.. Find(shape, cssClass).Select(text => text.Content!)];

    [GeneratedRegex(@"^(?:replica |#)(\d)")]
    private static partial Regex RankRegex();

    /// <summary>An action, its random operands, and the time until the ring is examined.</summary>
    private sealed record Step(int Kind, int Node, int Mask, int Milliseconds);
}
