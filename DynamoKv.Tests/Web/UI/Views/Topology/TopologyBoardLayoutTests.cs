using DynamoKv.Web.UI.Views.Topology;

namespace DynamoKv.Tests.UI.Views.Topology;

/// <summary>Tests node placement in topology diagrams of various sizes.</summary>
public sealed class TopologyBoardLayoutTests
{
    [Theory]
    [InlineData(640, 440)]
    [InlineData(380, 440)]
    [InlineData(329, 460)]
    [InlineData(1200, 440)]
    public void Nodes_overlap_neither_each_other_nor_the_partition_line(int width, int height)
    {
        foreach (var (nodes, racks) in ((int, int)[])[(1, 0), (2, 0), (3, 0), (5, 0), (8, 0), (12, 0), (13, 0), (40, 0), (200, 0), (5, 3), (6, 3), (6, 2), (9, 3)])
        {
            var plan = new TopologyBoardLayout(width, height, nodes, racks);
            foreach (var isBeyond in (bool[])[false, true])
            {
                var positions = CreateRackSlots(nodes, racks).Select(seat => plan.GetNodeCenter(seat, isBeyond)).ToArray();
                Assert.All(positions, place => Assert.Equal(isBeyond, plan.IsOnFarSide(place.X, place.Y)));
                Assert.All(positions, place => Assert.Equal(place, plan.ClampToBoard(place.X, place.Y)));
                var nearest =
                        positions.SelectMany(
                            (one, index) =>
                                positions.Skip(index + 1)
                                    .Select(other => double.Hypot(one.X - other.X, one.Y - other.Y)))
                    .DefaultIfEmpty(double.MaxValue)
                    .Min();
                Assert.True(
                    nearest >= 1.5 * plan.NodeRadius,
                    $"{nodes} nodes in {racks} racks on {width} x {height}, beyond: {isBeyond}: {nearest:0} px between two of radius {plan.NodeRadius:0}.");
            }
        }
    }

    private static IEnumerable<TopologySlot> CreateRackSlots(int nodes, int racks) => Enumerable.Range(0, nodes).GroupBy(node => racks == 0 ? 0 : node % racks)
        .SelectMany(rack => rack.Select((_, index) => new TopologySlot(rack.Key, index, rack.Count())));
}
