// Tests that the navigation bar links to existing pages and marks the current one.
using System.Reflection;
using Bunit;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Layout;

public sealed class NavigationMenuTests : ComponentTestBase
{
    private static readonly string[] RouteTemplates =
    [
        .. typeof(Routes).Assembly.GetTypes().SelectMany(type => type.GetCustomAttributes<RouteAttribute>()).Select(route => route.Template),
    ];

    [Theory]
    [InlineData(SessionMode.Simulation)]
    [InlineData(SessionMode.Live)]
    public void Every_navigation_link_matches_a_route(SessionMode mode) => Assert.All(
        NavItem.Create(mode), place => Assert.Contains(RouteTemplates, route => route == place.Path || place.Path == route.Replace("{Run}", "main", StringComparison.Ordinal)));

    [Theory]
    [InlineData("/", "Start")]
    [InlineData("/lab/main", "Lab")]
    [InlineData("/lab/run-7?e=12", "Lab")]
    [InlineData("/keys/cart", "Cluster")]
    [InlineData("/class/K3X9", "Learn")]
    [InlineData("/challenges/any", "Learn")]
    [InlineData("/compare?a=main&b=run-2", "Lab")]
    [InlineData("/scenarios", "Lab")]
    [InlineData("/class", "Learn")]
    [InlineData("/class/teach", "Teach")]
    [InlineData("/lessons/edit", "Teach")]
    public void The_current_section_is_highlighted(string address, string name)
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(address);

        var menu = BunitContext.Render<NavMenu>();

        Assert.Equal(name, menu.Find("[aria-current=page]").TextContent.Trim());
    }

    [Theory]
    [InlineData("/scenarios", null)]
    [InlineData("/compare?a=main&b=run-2", null)]
    [InlineData("/experiments", null)]
    [InlineData("/experiments/a-node-crashes", null)]
    [InlineData("/class", "Join a class", "Lessons", "Challenges", "Practice", "Homework", "Join a class")]
    [InlineData("/class/teach", null)]
    [InlineData("/challenges/any", null)]
    [InlineData("/lessons/two-calls", null)]
    [InlineData("/lab/main", null)]
    [InlineData("/keys", "Keys", "Overview", "Keys", "Membership", "Repairs")]
    [InlineData("/keys/cart", "Keys", "Overview", "Keys", "Membership", "Repairs")]
    [InlineData("/cluster/repairs", "Repairs", "Overview", "Keys", "Membership", "Repairs")]
    public void Pages_in_the_same_section_are_shown_as_tabs(string address, string? currentTab, params string[] expectedTabs)
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(address);

        var tabs = BunitContext.Render<NavTabs>();

        Assert.Equal(expectedTabs, tabs.FindAll("a").Select(link => link.TextContent));
        Assert.Equal(currentTab, tabs.FindAll("[aria-current]").SingleOrDefault()?.TextContent);
    }

    [Theory]
    [InlineData(SessionMode.Simulation, "Start", "Learn", "Lab", "Experiments", "Cluster", "Teach", "Help")]
    [InlineData(SessionMode.Live, "Live", "Lab", "Cluster", "Help")]
    public void The_navigation_bar_shows_only_what_works_on_the_host(SessionMode mode, params string[] expected) =>
        Assert.Equal(expected, NavItem.Create(mode).Select(item => item.Text));

    [Fact]
    public void The_static_site_offers_no_class_to_join() => Assert.DoesNotContain(
        NavItem.Create(SessionMode.Simulation, hasServer: false).SelectMany(item => item.Tabs),
        tab => tab.Path == "/class");

    [Fact]
    public void The_menu_closes_on_escape_and_on_navigation()
    {
        var menu = BunitContext.Render<NavMenu>();
        string? GetAriaExpanded() => menu.Find("button").GetAttribute("aria-expanded");

        menu.Find("button").Click();
        Assert.Equal("true", GetAriaExpanded());
        menu.Find("nav").KeyDown("Escape");
        Assert.Equal("false", GetAriaExpanded());
        menu.Find("button").Click();
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/help");
        menu.WaitForAssertion(() => Assert.Equal("false", GetAriaExpanded()));
    }
}
