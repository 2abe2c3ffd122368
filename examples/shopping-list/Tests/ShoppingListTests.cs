using Bunit;
using DynamoKv.Bunit;
using DynamoKv.Client;
using DynamoKv.Engine.Testing;
using MudBlazor;
using MudBlazor.Services;
using Shopping.Components;
using Xunit;

namespace Shopping.Tests;

/// <summary>Tests what the list's users see while the cluster has faults.</summary>
public sealed class ShoppingListTests(ITestOutputHelper output)
{
    private static readonly SimulateOptions Hunt = new() { Runs = 200 };

    [Fact]
    public Task A_failed_save_shows_an_error() => Simulate.RunAsync(async world =>
    {
        var browser = world.Browser("ann");
        browser.Services.AddMudServices();
        browser.JSInterop.Mode = JSRuntimeMode.Loose;
        browser.Render<MudPopoverProvider>();
        var page = browser.Render<ShoppingList>();
        await world.WaitForAssertionAsync(() => page.Find("form"));

        world.Faults.Disconnect("ann");
        page.Find("input").Change("milk");
        page.Find("form").Submit();

        await world.WaitForAssertionAsync(() => Assert.Contains("not saved", page.Find("[role=alert]").TextContent));
    });

    [Fact]
    public Task A_partition_gives_two_users_different_lists_until_it_heals() => Simulate.RunAsync(async world =>
    {
        var (ann, bob) = (await User.OpenAsync(world, "ann"), await User.OpenAsync(world, "bob"));
        var replicas = world.ReplicasOf("lists/home");
        string[] annsSide = [replicas[0], world.Nodes.Except(replicas).First()];
        await world.DelayAsync(TimeSpan.FromSeconds(10)); // A node misses only the peers that it has heard from.
        world.Faults.Partition(annsSide);
        world.Faults.Disconnect("ann", [.. world.Nodes.Except(annsSide)]);
        world.Faults.Disconnect("bob", annsSide);
        await world.DelayAsync(TimeSpan.FromMinutes(1)); // The nodes detect the partition.

        await ann.AddAsync("milk");
        await bob.AddAsync("eggs");
        await Task.WhenAll(ann.RefreshAsync(), bob.RefreshAsync());
        Assert.Equal(["milk"], ann.Items);
        Assert.Equal(["eggs"], bob.Items);

        await world.SettleAsync();
        await Task.WhenAll(ann.RefreshAsync(), bob.RefreshAsync());
        Assert.All([ann, bob], user => Assert.Equal(["eggs", "milk"], user.Items));
    });

    [Fact]
    public Task A_write_with_an_unknown_outcome_is_not_shown_as_failed() => Simulate.RunAsync(
        new SimulateOptions { Scenario = "cluster: { nodes: 3, quorum: { n: 3, r: 1, w: 3 } }" },
        async world =>
        {
            var ann = await User.OpenAsync(world, "ann");
            world.Faults.Disconnect("ann", "C");
            world.Faults.Pause("C"); // Reads succeed, and writes time out.

            await ann.AddAsync("milk");
            Assert.Contains("not confirmed", ann.Page.Find("[role=status]").TextContent);
            Assert.Empty(ann.Page.FindAll("[role=alert]"));

            await world.SettleAsync();
            await ann.RefreshAsync();
            Assert.Equal(["milk"], ann.Items);
            Assert.False(ann.SeesNotice);
        });

    [Fact]
    public Task A_slow_cluster_keeps_the_spinner_visible_until_time_passes() => Simulate.RunAsync(async world =>
    {
        var ann = await User.OpenAsync(world, "ann");
        foreach (var node in world.Nodes)
        {
            world.Faults.Slow(node, by: TimeSpan.FromMilliseconds(100));
        }

        var adding = ann.AddAsync("milk");
        await world.DelayAsync(TimeSpan.FromMilliseconds(200));
        Assert.True(ann.SeesSpinner);

        await adding;
        Assert.Equal(["milk"], ann.Items);
    });

    [Fact]
    public async Task A_hunt_finds_the_removed_item_that_a_union_brings_back()
    {
        var failure = await Assert.ThrowsAsync<SimulationFailedException>(() =>
            Simulate.HuntAsync(Hunt, world => RemoveThenAddAsync(world, client => new UnionStore(client))));

        output.WriteLine(failure.Message);
        Assert.Contains("The milk came back", failure.Message);
    }

    [Fact]
    public Task A_shared_set_passes_the_same_hunt() =>
        Simulate.HuntAsync(Hunt, world => RemoveThenAddAsync(world, client => new SharedSetStore(client)));

    private static async Task RemoveThenAddAsync(SimulatedWorld world, Func<IDynamoKvClient, IListStore> createStore)
    {
        User ann = null!, bob = null!;
        await world.SetUpAsync(async () =>
        {
            (ann, bob) = (await User.OpenAsync(world, "ann", createStore), await User.OpenAsync(world, "bob", createStore));
            await ann.AddAsync("milk");
        });

        await ann.RemoveAsync("milk");
        var isRemovalConfirmed = !ann.SeesNotice;
        await bob.AddAsync("eggs");
        await world.SettleAsync();

        await ann.RefreshAsync();
        Assert.False(isRemovalConfirmed && ann.Items.Contains("milk"), "The milk came back after its removal.");
    }
}
