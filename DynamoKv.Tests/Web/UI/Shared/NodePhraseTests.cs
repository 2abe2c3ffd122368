// Tests that a phrase shows its node as a lettered disc.
using Bunit;
using DynamoKv.Web.UI.Shared;

namespace DynamoKv.Tests.UI.Shared;

[Trait("Kind", "Component")]
public sealed class NodePhraseTests
{
    [Theory]
    [InlineData("C crashes", "C", "[C] crashes")]
    [InlineData("Node N", "N", "Node [N]")]
    [InlineData("db-1's clock drifts", "db-1", "[db-1]'s clock drifts")]
    [InlineData("Crash <b>(varied)</b>", "C", "Crash <b>(varied)</b>")]
    public void Only_the_whole_name_becomes_a_disc(string text, string node, string expected)
    {
        using var context = new BunitContext();

        var phrase = context.Render<NodePhrase>(
            with => with.Add(it => it.Text, text).Add(it => it.Node, new NodeId(node)));

        var parts = phrase.Nodes.Select(part => part.HasChildNodes ? $"[{part.TextContent}]" : part.TextContent);
        Assert.Equal(expected, string.Concat(parts));
    }
}
