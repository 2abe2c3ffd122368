using DynamoKv.Client;
using DynamoKv.Engine.Testing;

namespace DynamoKv.Tests.Testing.Examples;

/// <summary>Hunts in a cart that never gives up, so that its test can expect every item.</summary>
[Slow]
public sealed class RetryingCartTests
{
    [Fact]
    public Task No_item_is_lost() => Simulate.HuntAsync(runs: 1000, async world =>
    {
        var (ann, bob) = (new Cart(world.Client("ann")), new Cart(world.Client("bob")));
        await Task.WhenAll(ann.AddAsync("milk"), bob.AddAsync("eggs"));
        await world.SettleAsync();
        Assert.Equal(["eggs", "milk"], await ann.ItemsAsync());
    });

    private sealed class Cart(IDynamoKvClient client)
    {
        private readonly Examples.Cart _cart = new(client);

        // Adding an item twice changes nothing, so it is safe to repeat a write whose outcome is unknown.
        public async Task AddAsync(string item)
        {
            var isApplied = false;
            while (!isApplied)
            {
                isApplied = await _cart.AddAsync(item);
            }
        }

        public Task<string[]> ItemsAsync() => _cart.ItemsAsync();
    }
}
