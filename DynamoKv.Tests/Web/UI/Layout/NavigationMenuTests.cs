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
    [InlineData("/settings", "Settings")]
    public void The_current_section_is_highlighted(string address, string name)
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo(address);

        var menu = BunitContext.Render<NavMenu>();

        Assert.Equal(name, menu.Find("[aria-current=page]").TextContent.Trim());
    }

    [Theory]
    [InlineData("/scenarios", "Scenarios", "Questions", "Scenarios", "Saved")]
    [InlineData("/compare?a=main&b=run-2", "Runs", "Lab", "Runs")]
    [InlineData("/experiments/saved", "Saved", "Questions", "Scenarios", "Saved")]
    [InlineData("/experiments/a-node-crashes", null)]
    [InlineData("/class", "Class", "Lessons", "Challenges", "Practice", "Homework", "Class")]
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

    [Fact]
    public void The_navigation_bar_shows_five_sections_and_an_overflow_menu()
    {
        var menu = BunitContext.Render<NavMenu>();

        Assert.Equal(["Start", "Learn", "Lab", "Experiments", "Cluster"], menu.FindAll("#places > li > a").Select(link => link.TextContent.Trim()));
        Assert.Equal(["Settings", "Help"], menu.FindAll("#more-places a").Select(link => link.TextContent.Trim()));
    }

    [Fact]
    public void The_overflow_menu_closes_when_it_is_dismissed()
    {
        var menu = BunitContext.Render<NavMenu>();
        string? GetAriaExpanded() => menu.Find(".more-button").GetAttribute("aria-expanded");

        menu.Find(".more-button").Click();
        Assert.Equal("true", GetAriaExpanded());
        menu.Find("nav").KeyDown("Escape");
        Assert.Equal("false", GetAriaExpanded());
        menu.Find(".more-button").Click();
        menu.Find(".places-behind").Click();
        Assert.Equal("false", GetAriaExpanded());
        menu.Find(".more-button").Click();
        menu.Find(".more").FocusOut();
        menu.Find(".more").FocusIn(); // Focus moves to the next menu item.
        Assert.Equal("true", GetAriaExpanded());
        menu.Find(".more").FocusOut();
        menu.WaitForAssertion(() => Assert.Equal("false", GetAriaExpanded()));
        menu.Interact(it => it.Find(".more-button").Click());
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/help");
        menu.WaitForAssertion(() => Assert.Equal("false", GetAriaExpanded()));
        Assert.Contains("is-here", menu.Find(".more-button").ClassName, StringComparison.Ordinal);
    }

    [Fact]
    public void The_overflow_menu_runs_global_actions()
    {
        var callCount = 0;
        Func<Task> action = () =>
        {
            callCount++;
            return Task.CompletedTask;
        };
        var menu = BunitContext.Render<NavMenu>(with => with.Add(it => it.Actions, [("Use the dark theme", action)]));

        menu.Find("#more-places button").Click();

        Assert.Equal(1, callCount);
    }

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
