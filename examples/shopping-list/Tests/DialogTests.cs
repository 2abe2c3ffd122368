using Bunit;
using DynamoKv.Bunit;
using DynamoKv.Engine.Testing;
using MudBlazor;
using MudBlazor.Services;
using Shopping.Components;
using Xunit;

namespace Shopping.Tests;

/// <summary>Tests the select, the confirmation dialog and the snackbar while the cluster has faults.</summary>
public sealed class DialogTests
{
    [Fact]
    public Task A_clear_survives_a_lost_response() => Simulate.RunAsync(async world =>
    {
        await new SharedSetStore(world.Client("bob"), "office").AddAsync("paper");
        var browser = world.Browser("ann");
        browser.Services.AddMudServices();
        browser.JSInterop.Mode = JSRuntimeMode.Loose;
        var popovers = browser.Render<MudPopoverProvider>();
        var dialogs = browser.Render<MudDialogProvider>();
        var snackbars = browser.Render<MudSnackbarProvider>();
        var page = browser.Render<ShoppingList>();
        await world.WaitForAssertionAsync(() => page.Find("form"));

        page.Find(".mud-select .mud-input-control").MouseDown();
        await world.WaitForAssertionAsync(() => popovers.Find(".mud-list-item"));
        popovers.FindAll(".mud-list-item").Single(option => option.TextContent.Contains("office")).Click();
        await world.WaitForAssertionAsync(() => Assert.Contains("paper", page.Find("li").TextContent));

        world.Faults.LoseNextWriteResponse("ann");
        page.Find("#clear").Click();
        await world.WaitForAssertionAsync(() => dialogs.Find(".mud-dialog button"));
        dialogs.FindAll(".mud-dialog button").Single(button => button.TextContent.Contains("Clear")).Click();

        await world.WaitForAssertionAsync(
            () => Assert.Contains("cleared", snackbars.Find(".mud-snackbar").TextContent));
    });

    [Fact]
    public Task A_list_that_cannot_be_loaded_does_not_show_the_other_lists_items() => Simulate.RunAsync(async world =>
    {
        var ann = await User.OpenAsync(world, "ann");
        await ann.AddAsync("milk");
        world.Faults.Disconnect("ann");

        await ann.SelectListAsync("office");

        Assert.Empty(ann.Items);
        Assert.True(ann.SeesNotice);
        world.Faults.Heal();
        await ann.SelectListAsync("home");
        Assert.Equal(["milk"], ann.Items);
    });

    [Fact]
    public Task A_confirmed_clear_works_while_a_replica_is_down() => Simulate.RunAsync(async world =>
    {
        var ann = await User.OpenAsync(world, "ann");
        await ann.AddAsync("milk");
        world.Faults.Crash(world.ReplicasOf("lists/home")[0]);

        await ann.ClearAsync(answer: "Cancel");
        Assert.Equal(["milk"], ann.Items);

        await ann.ClearAsync(answer: "Clear");
        await world.WaitForAssertionAsync(() => Assert.Empty(ann.Items));
    });

    [Fact]
    public Task The_snackbar_reports_a_failed_clear_and_then_disappears() => Simulate.RunAsync(async world =>
    {
        var ann = await User.OpenAsync(world, "ann");
        await ann.AddAsync("milk");
        world.Faults.Disconnect("ann");

        await ann.ClearAsync(answer: "Clear");

        await world.WaitForAssertionAsync(
            () => Assert.Contains("may still", ann.Snackbars.Find(".mud-snackbar").TextContent));
        await world.WaitForAssertionAsync(() => Assert.Empty(ann.Snackbars.FindAll(".mud-snackbar")));
    });
}
