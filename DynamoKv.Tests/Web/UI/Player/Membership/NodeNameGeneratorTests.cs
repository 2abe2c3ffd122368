// Tests the name suggested for a new node.
using DynamoKv.Web.UI.Player.Membership;

namespace DynamoKv.Tests.UI.Player.Membership;

public sealed class NodeNameGeneratorTests
{
    [Theory]
    [InlineData("A,B,C", "D")]
    [InlineData("A,C", "B")]
    [InlineData("node-1,node-2,node-10", "node-11")]
    [InlineData("dynamokv-0,dynamokv-1", "dynamokv-2")]
    [InlineData("tea,cup", "A")]
    public void The_suggested_name_follows_the_pattern_of_the_existing_names(string taken, string next) =>
        Assert.Equal(next, NodeNameGenerator.GetNextName([.. taken.Split(',').Select(name => new NodeId(name))]));
}
