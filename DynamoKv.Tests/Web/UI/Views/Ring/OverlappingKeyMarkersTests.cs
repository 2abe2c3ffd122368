// Tests keys whose markers overlap on the ring.
using Bunit;
using DynamoKv.Web.UI.Views.Ring;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views.Ring;

public sealed class OverlappingKeyMarkersTests : ComponentTestBase
{
    private static readonly Key YourCartKey = Key.Of("cart:you");
    // This key is less than one degree from cart:you on the ring.
    private static readonly Key CarolCartKey = Key.Of("cart:carol");
    private static readonly Key AliceCartKey = Key.Of("cart:alice");

    [Fact]
    public void Clicking_cycles_through_overlapping_keys()
    {
        Key? selected = null;
        var diagram = RenderRing(with => with
            .Add(it => it.Ring, Harness.Main.Ring).Add(it => it.Scene, CreateLayout(null)).Add(it => it.KeySelected, key => selected = key));
        var (place, visited) = (1, new List<Key>()); // The pointer hits the marker that is drawn last.

        diagram.FindAll(".key-dot")[place].PointerEnter();
        Assert.All([YourCartKey, CarolCartKey], key => Assert.Contains(key.Text, diagram.Find(".ring-says").TextContent, StringComparison.Ordinal));
        for (var click = 0; click < 3; click++)
        {
            diagram.Find(".key-dot[aria-label='cart:you']").Click();
            visited.Add(selected!.Value);
            diagram.Render(with => with.Add(it => it.Scene, CreateLayout(selected)));
        }

        Assert.Equal([YourCartKey, CarolCartKey, YourCartKey], visited);
    }

    [Fact]
    public void An_overlapping_key_can_be_selected_by_keyboard_or_by_its_label()
    {
        var selected = new List<Key>();
        var diagram = RenderRing(with => with
            .Add(it => it.Ring, Harness.Main.Ring).Add(it => it.Scene, CreateLayout(null)).Add(it => it.KeySelected, selected.Add));

        foreach (var index in (int[])[0, 1])
        {
            diagram.FindAll(".key-dot")[index].KeyDown("Enter");
            diagram.FindAll(".key-dot")[index].QuerySelector(".key-name")!.Click();
        }

        Assert.Equal([CarolCartKey, CarolCartKey, YourCartKey, YourCartKey], selected);
        Assert.Equal(3, diagram.FindAll(".key-dot").Select(dot => dot.GetAttribute("aria-label")).Distinct().Count());
    }

    [Fact]
    public void An_isolated_key_has_no_overlapping_keys()
    {
        Assert.Empty(OverlappingKeyMarkers.GetOverlappingKeys(CreateLayout(null), AliceCartKey));
        Assert.Equal(AliceCartKey, OverlappingKeyMarkers.GetNextSelection(CreateLayout(AliceCartKey), AliceCartKey));
        Assert.DoesNotContain(
            RingText.PointOtherKeys.Split('{')[0],
            new RingHoverTarget(Key: AliceCartKey).Describe(Harness.Main.Ring, CreateLayout(null)),
            StringComparison.Ordinal);
    }

    private RingLayout CreateLayout(Key? selected) => RingLayout.Create(Harness.Main.Ring, Snapshot, null, 3) with
    {
        Keys =
            [.. new[] { CarolCartKey, YourCartKey, AliceCartKey }.Select(
                key =>
                    new KeyMark(
                        key, RingPosition.OfKey(key), [], [], 1,
                        key == selected))],
    };
}
