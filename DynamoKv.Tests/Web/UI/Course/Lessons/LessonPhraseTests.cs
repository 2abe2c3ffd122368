// Tests the markup of lesson text, including the recognition of node names.
using Bunit;
using DynamoKv.Engine.Projections;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Shared;

namespace DynamoKv.Tests.UI.Course.Lessons;

[Trait("Kind", "Component")]
public sealed class LessonPhraseTests : IDisposable
{
    private static readonly ClusterSnapshot Cluster =
        ClusterSnapshot.Before("A B C I N R W db-1".Split(' ').Select(name => new NodeId(name)));

    private readonly BunitContext _context = new();

    [Theory]
    [InlineData("A client writes to A, B and C.", "A B C")]
    [InlineData("B is down. A write still succeeds. Why? A *fallback* helps: A hint waits.", "B")]
    [InlineData("A stores it. A and B agree. A is up. A's disk is empty. A still has it.", "A A B A A A")]
    [InlineData("A crashed. A cannot answer. A missed the write.", "A A A")]
    [InlineData("A crashed node is silent. A process stops. A previous read. A lost write. A `put` fails.", "")]
    [InlineData("A", "A")]
    [InlineData("Node A coordinates, and then A replies.", "A A")]
    [InlineData("R + W > N holds, and node N is up.", "N")]
    [InlineData("I think that I can reach node I, and I is up.", "I I")]
    [InlineData("The C in CAP, a B-tree, cart:A, `[(A,1)]`, *B* and Z.", "")]
    [InlineData("Restart db-1.", "db-1")]
    public void Only_the_names_of_nodes_are_marked(string text, string expected) => Assert.Equal(
        expected,
        string.Join(' ', LessonMarkup.Parse(text, Cluster)
            .Where(part => part.Node is not null).Select(part => part.Text)));

    [Fact]
    public void An_asterisk_that_means_multiplication_is_text() => Assert.Equal(
        "It has 3*150 tokens, 2 * 64 keys and hints.",
        string.Concat(LessonMarkup.Parse("It has 3*150 tokens, 2 * 64 keys and *hints*.", Cluster).Select(part => part.Text)));

    [Fact]
    public void A_node_name_has_a_disc_in_the_color_of_its_node()
    {
        var prose = Render("Ask B.");

        var style = NodeStyle.ForNode(Cluster, new NodeId("B"));
        Assert.Equal("B", prose.Find($".node-badge.{style.HueClass}").TextContent);
    }

    [Fact]
    public void Markup_adds_no_characters_and_html_stays_text()
    {
        var paragraph = Render("<b>B</b>'s `<i>` is *new* (C).").Find("p");

        Assert.Equal("<b>B</b>'s <i> is new (C).", paragraph.TextContent);
        Assert.Equal(["span", "code", "em", "span"], paragraph.Children.Select(child => child.LocalName));
    }

    [Fact]
    public void Changed_text_is_rendered_again()
    {
        var prose = Render("Ask B.");

        prose.Render(with => with.Add(it => it.Text, "Ask C."));

        Assert.Equal("C", prose.Find(".node-mention").TextContent);
    }

    public void Dispose() => _context.Dispose();

    private IRenderedComponent<LessonProse> Render(string text) =>
        _context.Render<LessonProse>(with => with.AddCascadingValue("StageSnapshot", Cluster).Add(it => it.Text, text));
}
