using DynamoKv.Web.UI.Views;

namespace DynamoKv.Tests.UI.Views;

/// <summary>Tests the grouping of nodes into sides. "AB>C" means that A and B cannot send to C.</summary>
public sealed class NetworkSidesTests
{
    [Theory]
    [InlineData("ABCDE", "", "ABCDE", nameof(NetworkForm.Connected))]
    [InlineData("ABCDE", "A>F", "ABCDE", nameof(NetworkForm.Connected))]
    [InlineData("ABCDE", "A>C", "A|BDE|C", nameof(NetworkForm.Links))]
    [InlineData("ABCDE", "A>B C>D", "A|B|C|D|E", nameof(NetworkForm.Links))]
    [InlineData("ABC", "AB>C C>AB", "AB|C", nameof(NetworkForm.Sides))]
    [InlineData("EDCBA", "BE>ACD ACD>BE", "ACD|BE", nameof(NetworkForm.Sides))]
    [InlineData("ABCDE", "AB>CDE", "AB|CDE", nameof(NetworkForm.Sides))]
    [InlineData("ABCDE", "AB>DE DE>AB", "AB|C|DE", nameof(NetworkForm.Sides))]
    [InlineData("ABCDE", "A>B B>C C>D", "A|B|C|D|E", nameof(NetworkForm.Count))]
    public void Nodes_with_the_same_links_form_a_side(string nodes, string cuts, string sides, string form)
    {
        var network = Create(nodes, cuts);

        Assert.Equal(sides, string.Join('|', network.Sides.Select(side => string.Concat(side.Nodes))));
        Assert.Equal(form, network.Form.ToString());
    }

    [Fact]
    public void Sides_describe_every_link_of_every_network_of_four_nodes()
    {
        var nodes = Parse("ABCD");
        var pairs = nodes.SelectMany(one => nodes.Remove(one), (from, to) => (From: from, To: to)).ToArray();
        for (var mask = 0; mask < 1 << pairs.Length; mask++)
        {
            var cut = pairs.Where((_, bit) => (mask >> bit) % 2 == 1).ToArray();
            var network = new NetworkSides(cut.Select(pair => new LinkBarrier([pair.From], [pair.To])), nodes);

            Assert.Equal(
                cut, pairs.Where(pair => !network.CanSend(network.GetSide(pair.From)!, network.GetSide(pair.To)!)));
            Assert.Equal(cut.Length, network.Cuts.Sum(link => link.IsTwoWay ? 2 : 1));
        }
    }

    [Fact]
    public void Only_a_side_that_exchanges_no_message_with_the_others_is_clean()
    {
        var network = Create("ABCD", "A>BCD BCD>A B>CD");

        Assert.Equal("Side 1", Assert.Single(network.Sides, network.IsClean).Name);
    }

    [Theory]
    [InlineData("", "ABCD", "ABCD")]
    [InlineData("AB>CD", "ABCD", "ABCD")]
    [InlineData("AC>BD BD>AC", "DCBA", "AC|BD")]
    [InlineData("A>CD CD>A", "ABCD", "ABCD")]
    [InlineData("A>CD CD>A", "ACD", "A|CD")]
    public void Components_are_connected_only_through_the_given_nodes(string cuts, string nodes, string expected)
    {
        var components = Create("ABCD", cuts).GetConnectedComponents(Parse(nodes));

        Assert.Equal(expected, string.Join('|', components.Select(component => string.Concat(component))));
    }

    private static NetworkSides Create(string nodes, string cuts) => new(
        cuts.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(cut => cut.Split('>'))
            .Select(ends => new LinkBarrier(Parse(ends[0]), Parse(ends[1]))),
        Parse(nodes));

    private static ImmutableArray<NodeId> Parse(string names) =>
        [.. names.Select(name => new NodeId(char.ToString(name)))];
}
