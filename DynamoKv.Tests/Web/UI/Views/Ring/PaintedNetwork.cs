using System.Runtime.CompilerServices;
using DynamoKv.Engine.Simulation.Runtime;
using DynamoKv.Web.UI.Shared.Drawings;
using DynamoKv.Web.UI.Views.Ring;
using DynamoKv.Web.UI.Views.Ring.Painting;
using static DynamoKv.Tests.UI.Views.Ring.PaintedShapes;

namespace DynamoKv.Tests.UI.Views.Ring;

/// <summary>Compares the sides, walls and links of a painted ring with the simulated network.</summary>
internal static class PaintedNetwork
{
    private const int MaxLinks = 12;

    public static void Check(SimulationRun run, RingLayout scene, RingFrame frame, Drawing picture, NodeId[] departed)
    {
        var world = GetWorld(run);
        bool IsCut(NodeId sender, NodeId receiver) => world.Network.IsCut(world.Nodes[sender], world.Nodes[receiver]);
        var sides = scene.Nodes.Select(node => node.View.Id).Zip(frame.Nodes)
            .Where(node => !departed.Contains(node.First))
            .ToDictionary(node => node.First, node => ReadNumber(ReadSide(picture, node.First, node.Second.Center)));
        NodeId[] nodes = [.. sides.Keys.Order()];
        var pairs = nodes.SelectMany(one => nodes.Where(other => other != one), (a, b) => (From: a, To: b)).ToArray();
        var links = Find(picture, "is-one-way").Concat(Find(picture, "is-two-way"))
            .Select(link => ReadAttribute(link, "aria-label")).ToHashSet();
        var labels = Find(picture, "side-link").Select(label => label.Children[^1].Content).ToHashSet();
        var cuts = pairs.Count(pair => pair.From.CompareTo(pair.To) < 0
            ? IsCut(pair.From, pair.To)
            : IsCut(pair.From, pair.To) && !IsCut(pair.To, pair.From));
        var sideCount = sides.Values.OfType<int>().Distinct().Count();
        if (sideCount == 0 && cuts > 2)
        {
            Assert.Equal($"{cuts} cuts", Assert.Single(Find(picture, "side-legend")).Children[^1].Content);
        }

        Assert.Equal(sideCount > 0 || cuts > MaxLinks ? 0 : cuts, links.Count);
        bool IsShownCut(NodeId from, NodeId to) => labels.Count > 0
            ? labels.Contains($"{sides[from]} to {sides[to]} is blocked")
                || labels.Contains($"{sides[from]} and {sides[to]}: partition")
                || labels.Contains($"{sides[to]} and {sides[from]}: partition")
            : sides[from] != sides[to] || links.Contains($"{from} → {to}")
                || links.Contains($"{from} ↔ {to}") || links.Contains($"{to} ↔ {from}");
        if (sideCount > 0 || cuts <= MaxLinks)
        {
            Assert.DoesNotContain(pairs, pair => IsShownCut(pair.From, pair.To) != IsCut(pair.From, pair.To));
        }

        if (labels.Count > 0)
        {
            Assert.Equal(
                Enumerable.Range(1, sideCount).Select(side => $"Side {side}"),
                Find(picture, "side-name").Select(name => name.Content!));
        }

        // The nodes are on a circle, so walls can separate only arcs of neighbors. Other sides need marks.
        var borders = nodes.Zip(nodes.Skip(1).Append(nodes[0]))
            .Where(pair => sides[pair.First] != sides[pair.Second]).ToArray();
        var blocked = borders.Count(pair => IsCut(pair.First, pair.Second) || IsCut(pair.Second, pair.First));
        var walls = Find(picture, "wall").Sum(wall => ReadAttribute(wall, "d").Count(command => command == 'M'));
        Assert.Equal(borders.Length > sideCount ? 0 : sideCount == 2 ? 1 : blocked, walls);
        Assert.Equal(borders.Length > sideCount, Find(picture, "node-side").Any());
    }

    /// <summary>Converts a description that starts with "side-tint-0" to the number 1.</summary>
    private static int? ReadNumber(string? side) => side is null ? null : side["side-tint-".Length] - '0' + 1;

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_world")]
    private static extern ref SimulationWorld GetWorld(SimulationRun run);
}
