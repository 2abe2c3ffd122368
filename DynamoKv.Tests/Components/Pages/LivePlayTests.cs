// The page of a live cluster: the same panels, and what can't be done says why.
using Bunit;
using DynamoKv.Tests.Live;
using DynamoKv.Web.Components.Pages;
using DynamoKv.Web.Components.Texts;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Components.Pages;

public sealed class LivePlayTests : LivePageBench
{
    [Fact]
    public void The_first_thing_on_thePage_are_the_totals()
    {
        var page = Page.Render<Play>();
        Assert.Equal("3 of 3", page.Find($"[data-figure='{FigureText.Nodes}'] .figure").TextContent);
        Assert.Empty(page.FindAll(".side input, .side select"));
        Assert.InRange(page.FindAll("button:not([disabled]), input, select, a").Count, 1, 8); // the bar at the top has seven more
    }

    [Fact]
    public async Task The_whole_cluster_is_on_thePage_with_the_health_of_a_node_in_one_sentence()
    {
        var page = await OpenToolsAsync();
        Assert.Contains("shop", page.Find("h1").TextContent, StringComparison.Ordinal);
        Assert.Equal(["n1", "n2", "n3"], page.FindAll(".node-row .node-name").Select(name => name.TextContent));
        Assert.Matches("^n1 is (healthy|up) [(]uptime ", page.Find(".node-health").TextContent.Trim());
        Assert.Contains(TextTemplate.Fill(LiveText.Answering, 3, 3), page.Find(".live-gate").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Tools_that_break_things_are_absent_and_runs_of_ones_own_are_grey_and_say_why()
    {
        var page = await OpenToolsAsync();
        Assert.Empty(page.FindAll(".faults"));
        var own = page.FindAll(".side-more button")[^1];
        Assert.True(own.HasAttribute("disabled"));
        Assert.Contains("start a simulator", own.GetAttribute("title"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Nothing_is_changed_before_the_name_of_the_cluster_is_typed()
    {
        var page = await OpenToolsAsync();
        Assert.Contains("Type its name (shop)", Put(page).GetAttribute("title"), StringComparison.Ordinal);
        Assert.True(Put(page).HasAttribute("disabled"));
        Assert.True(page.Find(".members form button").HasAttribute("disabled"));

        await TypeNameAsync(page, "ship");
        Assert.True(Put(page).HasAttribute("disabled"));
        await TypeNameAsync(page);

        page.WaitForAssertion(() => Assert.False(Put(page).HasAttribute("disabled")));
        page.WaitForAssertion(() => Assert.False(page.Find(".members form button").HasAttribute("disabled")));
    }

    [Fact]
    public async Task A_newcomer_needs_an_address_because_nobody_starts_it_from_here()
    {
        var page = await OpenToolsAsync();
        await TypeNameAsync(page);
        page.WaitForAssertion(() => Assert.False(page.Find(".members form button").HasAttribute("disabled")));
        await page.ActAsync(it => it.Find(".members form").Submit());
        Assert.Contains(LiveText.JoinNeedsAddress, page.WaitForElement(".members [role=alert]").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void A_key_that_was_written_before_anybody_watched_is_not_called_untouched()
    {
        Page.Services.GetRequiredService<NavigationManager>().NavigateTo("/keys/cup");
        var page = Page.Render<KeyPage>(parameters => parameters.Add(it => it.Named, "cup"));

        Assert.Contains(KeyText.NoOperationsSeen, page.Markup, StringComparison.Ordinal);
        Assert.Contains(KeyText.NoVersionsSeen, page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task APage_watches_as_long_as_it_is_open()
    {
        var page = Page.Render<Play>();
        await Bench.UntilAsync(LiveBench.N1, _ => Bench.HostOf(LiveBench.N3).Listeners == 1);
        await page.InvokeAsync(() => page.Instance.DisposeAsync().AsTask());
        await Bench.UntilAsync(LiveBench.N1, _ => Bench.HostOf(LiveBench.N3).Listeners == 0);
    }

    private static AngleSharp.Dom.IElement Put(IRenderedComponent<Play> page) =>
        page.Find(".request form button[type=submit]");
}
