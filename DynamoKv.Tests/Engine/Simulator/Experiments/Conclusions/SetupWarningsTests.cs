using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.Experiments.Conclusions;

/// <summary>Tests the warnings about rows that do not test what they appear to test.</summary>
public sealed class SetupWarningsTests
{
    private const string Split = "{ id: cut, at: 2s, for: 3s, partition: { groups: [[A], [B, C, D]] } }";
    private const string Sizes = "sweep: { cluster.nodes: [4, 6] }";

    [Fact]
    public void Names_the_added_nodes_that_are_on_neither_side_of_a_partition()
    {
        var warning = Assert.Single(Describe("cluster: { nodes: 4 }", $"faults: [{Split}]", Sizes));

        Assert.StartsWith("With 6 nodes, E and F are on neither side", warning, StringComparison.Ordinal);
    }

    [Fact]
    public void Names_the_added_nodes_that_are_in_no_rack()
    {
        var warning = Assert.Single(Describe("cluster: { nodes: 4, racks: { x: [A, B], y: [C, D] } }", Sizes));

        Assert.StartsWith("With 6 nodes, E and F are in no rack.", warning, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Split, "adapt_to_sweep: true")]
    [InlineData("{ id: cut, at: 2s, for: 3s, partition: { shape: majority } }", "")]
    [InlineData("{ id: cut, at: 2s, for: 3s, partition: { groups: [[A], [\"all_except(A)\"]] } }", "")]
    [InlineData("{ id: cut, at: 2s, for: 3s, partition: { groups: [[A], [B]] } }", "adapt_to_sweep: true")]
    public void A_partition_that_covers_the_added_nodes_has_no_warning(string fault, string option) =>
        Assert.Empty(Describe("cluster: { nodes: 4 }", $"faults: [{fault}]", Sizes, option));

    [Theory]
    [InlineData("1s", true)]
    [InlineData("3s", true)]
    [InlineData("5s", false)]
    public void Names_a_node_that_joins_before_a_partition_ends(string time, bool isNamed)
    {
        var warnings = Describe(
            "cluster: { nodes: 4 }", $"faults: [{Split}, {{ id: add, at: {time}, join: {{ node: X }} }}]");

        Assert.Equal(isNamed, warnings.Exists(text => text.Contains("X is on neither side", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("workload.put.value_bytes: [10, 50000]", "size of values")]
    [InlineData("workload.put: [{ value_bytes: 10 }, { value_bytes: 50000 }]", "size of values")]
    [InlineData("cluster.anti_entropy.leaves: [64, 4096]", "Merkle trees")]
    [InlineData("workload.rate.open: [5/s, 500/s]", "request rate")]
    public void Names_a_difference_that_takes_no_simulated_time(string sweep, string difference) =>
        Assert.Contains(difference, Assert.Single(Describe($"sweep: {{ {sweep} }}")), StringComparison.Ordinal);

    [Theory]
    [InlineData("cluster.quorum.w: [1, 2]", "")]
    [InlineData("cluster.anti_entropy: [off, on]", "")]
    [InlineData("workload.rate.open: [5/s, 500/s]", "cluster: { service: { time: 1ms } }")]
    public void A_difference_that_takes_time_has_no_warning(string sweep, string cluster) =>
        Assert.Empty(Describe($"sweep: {{ {sweep} }}", cluster));

    [Theory]
    [InlineData("[false]", 1)]
    [InlineData("[true]", 0)]
    [InlineData("[false, true]", 0)]
    public void Warns_if_no_row_has_clients_that_follow_a_join(string values, int count)
    {
        var warnings = Describe(
            "faults: [{ id: add, at: 1s, join: { node: X } }]", $"sweep: {{ workload.follow_membership: {values} }}");

        Assert.Equal(count, warnings.Count);
        Assert.All(warnings, text => Assert.Contains("follow_membership: true", text, StringComparison.Ordinal));
    }

    private static List<string> Describe(params string[] lines)
    {
        var text = string.Join('\n', ["dynamokv: 1", "name: test", "workload: { clients: auto }", .. lines]);
        var cells = SweepCells.Of(ScenarioReader.Require(text));
        return [.. SetupWarnings.Describe(cells, new CellNames(cells))];
    }
}
