using DynamoKv.Engine.Experiments.Timelines.ByNode;

namespace DynamoKv.Tests.Experiments.Timelines.ByNode;

/// <summary>Tests the rules of the sentence below a chart by node. A run lists A, B, C and so on.</summary>
public sealed class NodeHotSpotTests
{
    [Fact]
    public void Names_the_node_that_is_highest_in_every_run() =>
        Assert.Equal(("C", false, true, 1.5, 4), Find([2, 2, 3], [1, 2, 8]));

    [Fact]
    public void Names_no_node_if_the_hot_spot_moves() =>
        Assert.Equal(("", true, true, 3, 3), Find([1, 1, 3], [3, 1, 1]));

    [Fact]
    public void Names_no_node_in_a_tie() =>
        Assert.Equal(("", false, true, 3, 3), Find([1, 1, 1, 3, 3], [1, 1, 1, 1, 3]));

    [Fact]
    public void Names_every_node_that_stands_out_in_every_run() =>
        Assert.Equal(("AB", false, true, 8, 9), Find([9, 8, 1, 1, 1], [8, 9, 1, 1, 1]));

    [Fact]
    public void Names_no_node_if_another_one_is_about_equal() =>
        Assert.Equal(("", false, true, 1.5, 1.5), Find([2, 2, 2, 2.9, 3], [2, 2, 2, 2.9, 3]));

    [Fact]
    public void One_run_below_the_ratio_suppresses_the_sentence() => Assert.Null(Find([1, 1, 9], [2, 2, 2.9]));

    [Fact]
    public void One_run_without_any_value_suppresses_the_sentence() => Assert.Null(Find([0, 0, 9], [0, 0, 0]));

    [Fact]
    public void A_median_of_zero_gives_the_values_of_all_runs() =>
        Assert.Equal(("A", false, false, 0.25, 6), Find([0.25, 0, 0], [6, 2, 2]));

    [Fact]
    public void A_negligible_median_gives_the_values_of_all_runs() =>
        Assert.Equal(("A", false, false, 90, 95), Find([90, 0.001, 0], [95, 2, 2]));

    [Fact]
    public void A_node_that_is_down_does_not_lower_the_median() => Assert.Null(Find([null, null, 4, 5], [1, 1, 1, 9]));

    private static (string Nodes, bool Moves, bool IsRatio, double Low, double High)? Find(double?[] first, double?[] second) =>
        NodeHotSpot.Find([Name(first), Name(second)]) is { } spot
            ? (string.Concat(spot.Nodes), spot.Moves, spot.IsRatio, spot.Low, spot.High)
            : null;

    private static IEnumerable<(string Node, double? Value)> Name(double?[] values) =>
        values.Select((value, place) => (new string((char)('A' + place), 1), value));
}
