// Which page an address leads to.
using Bunit;
using DynamoKv.Web.Components.Pages;
using DynamoKv.Web.Components.Texts;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Components;

public sealed class RoutesTests : ComponentBench
{
    [Theory]
    [InlineData("/", "svg.ring")]
    [InlineData("/lab/main", "svg.ring")]
    [InlineData("/not-found", "section.notice")]
    public void An_address_leads_to_its_page(string address, string whatStandsThere)
    {
        Page.Services.GetRequiredService<NavigationManager>().NavigateTo(address);
        var page = Page.Render<Routes>();
        page.WaitForElement(whatStandsThere);
        Assert.Single(page.FindAll("main#content"));
    }

    [Theory]
    [InlineData("/runs")]
    [InlineData("/compare")]
    [InlineData("/keys")]
    public void Pages_that_list_what_changes_are_read_again_by_one_button_in_their_head(string address)
    {
        Page.Services.GetRequiredService<NavigationManager>().NavigateTo(address);
        var page = Page.Render<Routes>();

        page.WaitForAssertion(() => Assert.Equal([ShellText.LookAgain], page.FindAll(".page-acts button").Select(button => button.TextContent.Trim())));
        Assert.Single(page.FindAll("button"), button => button.TextContent.Trim() == ShellText.LookAgain);
    }

    [Fact]
    public void An_address_that_leads_nowhere_leads_to_the_first_page_whatever_this_server_runs()
    {
        Page.Services.GetRequiredService<NavigationManager>().NavigateTo("/not-found");
        var page = Page.Render<Routes>();

        var way = page.WaitForElement("section.notice a");
        Assert.Equal(("./", ShellText.ToMain), (way.GetAttribute("href"), way.TextContent.Trim()));
        Assert.DoesNotContain("cluster", page.Find("section.notice").TextContent, StringComparison.Ordinal);
    }
}
