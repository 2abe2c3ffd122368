// The keys of a live cluster: the same pages, over the members themselves.
using Bunit;
using DynamoKv.Web.Components.Layout;
using DynamoKv.Web.Components.Pages;
using DynamoKv.Web.Components.Texts;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Components.Pages;

public sealed class LiveKeyPagesTests : LivePageBench
{
    [Fact]
    public void The_members_list_their_keys_and_say_that_nothing_is_missing()
    {
        var page = Page.Render<KeysPage>();

        page.WaitForAssertion(() => Assert.Equal("tea", page.Find("tbody th a").TextContent));
        Assert.Contains(TextTemplate.Fill(KeyText.Whole, 3), page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_key_shows_who_holds_it_and_nothing_is_put_before_the_name_of_the_cluster_is_typed()
    {
        Page.Services.GetRequiredService<NavigationManager>().NavigateTo("/keys/tea");
        var page = Page.Render<Routes>();

        page.WaitForAssertion(() => Assert.Equal(2, page.FindAll("section[aria-labelledby=replicas-title] tbody tr").Count(row => row.TextContent.Contains("green", StringComparison.Ordinal))));
        Assert.True(page.Find(".request-form button[type=submit]").HasAttribute("disabled"));
        await TypeNameAsync(page);
        page.WaitForAssertion(() => Assert.False(page.Find(".request-form button[type=submit]").HasAttribute("disabled")));
    }

    [Fact]
    public void The_bar_of_a_live_cluster_leads_to_its_pages_and_to_no_simulation()
    {
        var places = Page.Render<NavMenu>().FindAll("a").Select(link => link.TextContent.Trim()).ToArray();
        Assert.Equal(["Live", "Lab"], places[..2]);
        Assert.Contains("Cluster", places);
        Assert.DoesNotContain("Play", places);
        Assert.DoesNotContain("Experiments", places);
    }
}
