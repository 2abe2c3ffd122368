// Tests node ID validation, ordering and equality.
namespace DynamoKv.Tests.Primitives;

public sealed class NodeIdTests
{
    [Theory]
    [InlineData("A")]
    [InlineData("0")]
    [InlineData("node-17")]
    [InlineData("z-")]
    [InlineData("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-0123456789")]
    public void Accepts_ASCII_letters_digits_and_hyphens(string text)
    {
        Assert.True(NodeId.TryParse(text, out var id));
        Assert.Equal(text, id.Value);
        Assert.Equal(new NodeId(text), id);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("-A")]
    [InlineData("A B")]
    [InlineData("A:1")]
    [InlineData("A\n")]
    [InlineData("узел")]
    [InlineData("é")]
    [InlineData("٣")]
    [InlineData("A_1")]
    [InlineData("aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa")]
    public void Rejects_invalid_node_ids(string? text)
    {
        Assert.False(NodeId.TryParse(text, out var id));
        Assert.Equal(default, id);
        Assert.Throws<ArgumentException>(() => new NodeId(text!));
    }

    [Fact]
    public void Node_ids_sort_ordinally()
    {
        Assert.True(new NodeId("B") < new NodeId("a"));
        Assert.True(new NodeId("n10") < new NodeId("n2"));
        Assert.True(new NodeId("n2") > new NodeId("n10"));
        Assert.True(new NodeId("a") <= new NodeId("a"));
        Assert.True(new NodeId("a") >= new NodeId("a"));
        Assert.True(default(NodeId) < new NodeId("a"));
    }

    [Fact]
    public void Node_ids_are_equal_only_when_every_character_matches()
    {
        var name = new NodeId("east-1");

        Assert.True(name == new NodeId(new string("east-1".AsSpan())));
        Assert.All(new NodeId[] { new("west-1"), new("east-2"), new("1"), default }, other => Assert.False(name == other || other == name));
    }
}
