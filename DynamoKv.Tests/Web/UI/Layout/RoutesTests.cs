// Tests which page each URL is routed to.
using Bunit;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Layout;

public sealed class RoutesTests : ComponentTestBase
{
    [Theory]
    [InlineData("/", "svg.ring")]
    [InlineData("/lab/main", "svg.ring")]
    [InlineData("/not-found", "section.notice")]
    public void Each_url_renders_its_page(string address, string expectedSelector)
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(address);
        var page = BunitContext.Render<Routes>();
        page.WaitForElement(expectedSelector);
        Assert.Single(page.FindAll("main#content"));
    }

    [Theory]
    [InlineData("/runs")]
    [InlineData("/compare")]
    public void List_pages_have_a_single_refresh_button_in_the_header(string address)
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(address);
        var page = BunitContext.Render<Routes>();

        page.WaitForAssertion(() => Assert.Equal([ControlText.Refresh], page.FindAll(".page-acts button").Select(button => button.TextContent.Trim())));
        Assert.Single(page.FindAll("button"), button => button.TextContent.Trim() == ControlText.Refresh);
    }

    [Fact]
    public void The_not_found_page_links_to_the_home_page_without_mentioning_a_cluster()
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/not-found");
        var page = BunitContext.Render<Routes>();

        var link = page.WaitForElement("section.notice a");
        Assert.Equal(("./", ShellText.ToMain), (link.GetAttribute("href"), link.TextContent.Trim()));
        Assert.DoesNotContain("cluster", page.Find("section.notice").TextContent, StringComparison.Ordinal);
    }
}
