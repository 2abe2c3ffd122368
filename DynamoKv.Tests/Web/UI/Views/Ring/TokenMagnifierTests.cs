using Bunit;
using DynamoKv.Web.UI.Shared.Drawings;
using DynamoKv.Web.UI.Views.Ring;
using DynamoKv.Web.UI.Views.Ring.Painting;

namespace DynamoKv.Tests.UI.Views.Ring;

/// <summary>Checks that the magnifier accounts for every token between a key and its last replica.</summary>
public sealed class TokenMagnifierTests : ViewTestBase
{
    [Theory]
    [InlineData("ABC", "A #1, B #2, C #3")]
    [InlineData("AAABAC", "A #1, A skip, A skip, B #2, A skip, C #3")]
    [InlineData("AABABABABC", "A #1, A skip, B #2, skip 6, C #3")]
    public void Skipped_tokens_are_drawn_or_counted(string owners, string expected)
    {
        var tokens = owners.Select((name, index) => new Token(new((uint)index + 1), new NodeId($"{name}")));
        var ring = HashRing.FromTokens([.. tokens]);
        var scene = RingLayout.Create(Session.Ring, Snapshot, null, 3) with { Walk = RingSteps.Of(ring, new(0), 3) };
        var (inset, drawing) = (TokenMagnifier.Create(scene, ring, null, 134), new Drawing());

        inset.Paint(drawing, new Bounds(0, 0, inset.Size.Width, inset.Size.Height));

        var view = BunitContext.Render<DrawingView>(with => with.Add(it => it.Drawing, drawing));
        Assert.Equal($"Tokens after the key: {expected}", view.Find(".magnifier").GetAttribute("aria-label"));
        Assert.Equal(expected.Count(char.IsUpper), view.FindAll(".badge").Count);
    }
}
