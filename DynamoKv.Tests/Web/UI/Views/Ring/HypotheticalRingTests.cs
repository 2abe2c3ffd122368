// Tests the ring's hover text and its ownership preview for a different token count.
using Bunit;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Tests.UI.Views.Ring;

public sealed class HypotheticalRingTests : ViewTestBase
{
    [Fact]
    public void The_token_slider_previews_a_hypothetical_ring()
    {
        var view = Render();
        Assert.Empty(view.FindAll(".ring-preview"));
        view.Find(".ring-places input").Input("150");
        var ring = HashRing.Build(Session.Ring.Members.Select(member => member with { Tokens = 150 }), Session.Ring.Options);
        Assert.Equal(
            ring.Members.Select(member => RingDisplayData.GetOrCreate(ring).BandPaths[member.Id]), view.FindAll(".band").Select(band => band.GetAttribute("d")));
        Assert.Equal(TextTemplate.Format(RingText.Preview, 150, 8), view.Find(".ring-preview").TextContent);
        var shares = ring.Shares().Select(share => share.Share * 100).ToArray();
        Assert.Equal(TextTemplate.Format(RingText.Spread, shares.Min(), shares.Max()), view.Find(".ring-spread").TextContent);
        var replicas = ring.PreferenceListOf(FirstStoredKey, 3);
        Assert.NotEqual(Session.Ring.PreferenceListOf(FirstStoredKey, 3), replicas);
        Assert.Equal(TextTemplate.Format(RingText.LeadPreview, FirstStoredKey, string.Join(", ", replicas)), view.Find(".view-now").TextContent);
        Assert.Equal(replicas.Select(node => node.Value), view.FindAll(".magnifier .badge-name")
            .Select(name => name.TextContent).Reverse().Distinct());
        Assert.Equal(replicas, view.FindAll(".walk-steps .is-taken strong").Select(step => new NodeId(step.TextContent[..1])));
        Assert.Contains("750 tokens", view.Find(".ring-notes").TextContent, StringComparison.Ordinal);

        view.Find(".ring-more button").Click();
        Assert.Empty(view.FindAll(".ring-preview"));
        Assert.StartsWith(
            TextTemplate.Format(
                RingText.Lead, FirstStoredKey, string.Join(", ", Session.Ring.PreferenceListOf(FirstStoredKey, 3))),
            view.Find(".view-now").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void A_checkbox_turns_on_the_list_of_shares()
    {
        Render().FindAll(".ring-more input[type=checkbox]")[1].Change(true);
        Assert.True(Assert.Single(Host.Selections).ShowsOwnership);
    }

    [Fact]
    public void The_hovered_or_focused_element_is_described_below_the_ring()
    {
        var view = Render();
        var share = Session.Ring.Shares()[1].Share * 100;
        view.FindAll(".node")[1].TriggerEvent("onpointerenter", new Microsoft.AspNetCore.Components.Web.PointerEventArgs());
        Assert.StartsWith(TextTemplate.Format(RingText.PointNode, "B", share, 8), view.Find(".ring-says").TextContent, StringComparison.Ordinal);

        var key = FirstStoredKey;
        var position = RingPosition.OfKey(key);
        var range = Session.Ring.PartitionOf(position);
        view.Find(".key-dot.is-selected").Focus();
        Assert.Equal(
            TextTemplate.Format(RingText.PointKey, key, position.Value, Session.Ring.PreferenceList(position, 1)[0], range.Start.Value, range.End.Value),
            view.Find(".ring-says").TextContent);

    }

    [Slow]
    [Fact]
    public async Task Hovering_over_a_range_shows_its_owner_and_share()
    {
        var view = Render();
        view.Render(with => with.Add(it => it.Context, GetLatestContext(new Selection { ShowsOwnership = true })));
        var range = Session.Ring.Partitions()[7];
        var middle = new RingPosition(range.Start.Value + (uint)(range.Length / 2));
        await view.InvokeAsync(() => view.FindComponent<RingOwnershipBands>().Instance.PointAt(RingGeometry.ToTurns(middle)));
        Assert.Equal(FormatExpectedDescription(middle, range), GetDescription());

        var own = Session.Ring.Partitions().Where(one => RingSteps.OwnerOf(Session.Ring, one.End) == new NodeId("B")).ToArray();
        view.FindAll(".band")[0].Focus();
        view.FindAll(".band")[1].Focus();
        Assert.Equal(FormatExpectedDescription(own[0].End, own[0]), GetDescription());
        foreach (var next in own.Skip(1).Append(own[0]))
        {
            view.FindAll(".band")[1].KeyDown("Enter");
            Assert.Equal(FormatExpectedDescription(next.End, next), GetDescription());
            Assert.Contains(GetDescription(), view.FindAll(".band")[1].GetAttribute("aria-label"), StringComparison.Ordinal);
        }

        string GetDescription() => view.Find(".ring-says").TextContent;

        string FormatExpectedDescription(RingPosition at, RingRange part) => TextTemplate.Format(
            RingText.PointPosition, at.Value, RingSteps.OwnerOf(Session.Ring, at), part.Start.Value, part.End.Value, part.Length * 100.0 / RingPosition.Count);
    }

    private DynamoKv.Engine.Primitives.Key FirstStoredKey =>
        Snapshot.Nodes.Values.First(node => !node.Rows.IsEmpty).Rows.Keys.First();

    private IRenderedComponent<RingView> Render() =>
        BunitContext.Render<RingView>(with => with.Add(it => it.Context, GetLatestContext(Selection.None with { Key = FirstStoredKey })));
}
