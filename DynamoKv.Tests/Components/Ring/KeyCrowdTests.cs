// Keys whose marks on the ring lie on each other.
using Bunit;
using DynamoKv.Web.Components.Ring;
using DynamoKv.Web.Components.Texts;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.Components.Ring;

public sealed class KeyCrowdTests : ComponentBench
{
    private static readonly Key You = Key.Of("cart:you");
    private static readonly Key Carol = Key.Of("cart:carol"); // less than a degree from the other
    private static readonly Key Alice = Key.Of("cart:alice");

    [Fact]
    public void Pointing_at_a_mark_names_each_key_at_its_place_and_clicks_choose_one_after_another()
    {
        Key? chosen = null;
        var picture = Page.Render<RingPicture>(with => with
            .Add(it => it.Ring, Bench.Main.Ring).Add(it => it.Scene, Scene(null)).Add(it => it.KeySelected, key => chosen = key));
        var (place, visited) = (1, new List<Key>()); // the last that is drawn is the one that a pointer hits

        picture.FindAll(".key-dot")[place].PointerEnter();
        Assert.All([You, Carol], key => Assert.Contains(key.Text, picture.Find(".ring-says").TextContent, StringComparison.Ordinal));
        for (var click = 0; click < 3; click++)
        {
            picture.FindAll(".key-dot")[place].QuerySelector("circle.key-hit")!.Click();
            visited.Add(chosen!.Value);
            picture.Render(with => with.Add(it => it.Scene, Scene(chosen)));
        }

        Assert.Equal([You, Carol, You], visited);
    }

    [Fact]
    public void By_keyboard_and_by_its_name_each_key_is_chosen_itself()
    {
        var chosen = new List<Key>();
        var picture = Page.Render<RingPicture>(with => with
            .Add(it => it.Ring, Bench.Main.Ring).Add(it => it.Scene, Scene(null)).Add(it => it.KeySelected, chosen.Add));

        foreach (var index in (int[])[0, 1])
        {
            picture.FindAll(".key-dot")[index].KeyDown("Enter");
            picture.FindAll(".key-dot")[index].QuerySelector("rect.key-hit")!.Click();
        }

        Assert.Equal([Carol, Carol, You, You], chosen);
        Assert.Equal(3, picture.FindAll(".key-dot").Select(dot => dot.GetAttribute("aria-label")).Distinct().Count());
    }

    [Fact]
    public void A_key_that_stands_alone_has_nobody_beside_it()
    {
        Assert.Empty(KeyCrowd.Beside(Scene(null), Alice));
        Assert.Equal(Alice, KeyCrowd.Next(Scene(Alice), Alice));
        Assert.DoesNotContain(RingText.PointCrowd.Split('{')[0], new RingPointer(Key: Alice).Words(Bench.Main.Ring, Scene(null)), StringComparison.Ordinal);
    }

    private RingLayout Scene(Key? chosen) => RingLayout.Of(Bench.Main.Ring, Snapshot, null, 3) with
    {
        Keys = [.. new[] { Carol, You, Alice }.Select(key => new KeyMark(key, RingPosition.OfKey(key), RingGeometry.OfKey(RingPosition.OfKey(key)), [], [], 1, key == chosen))],
    };
}
