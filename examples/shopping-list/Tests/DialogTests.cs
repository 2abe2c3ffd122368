using Bunit;
using DynamoKv.Bunit;
using DynamoKv.Engine.Testing;
using Xunit;

namespace Shopping.Tests;

/// <summary>Tests the select, the confirmation dialog and the snackbar while the cluster has faults.</summary>
public sealed class DialogTests
{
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

        await world.WaitForAssertionAsync(() => Assert.Contains("may still", ann.Page.Find(".mud-snackbar").TextContent));
        await world.WaitForAssertionAsync(() => Assert.Empty(ann.Page.FindAll(".mud-snackbar")));
    });
}
