using DynamoKv.Engine.Testing;

namespace DynamoKv.Exercises.Checks;

/// <summary>Checks exercise 1. Two devices add items at the same time.</summary>
internal static class GrowingCartCheck
{
    private const string Key = "cart";

    public static Task<HuntReport> HuntAsync(Func<Device, string, ICart> create, SimulateOptions? options = null) =>
        CheckSteps.HuntAsync(create, options, nodes: 4, quorum: 2, async world =>
        {
            List<string> added = [];
            await world.FinishAndSettleAsync(
                Task.WhenAll(ShopAsync("ann", "milk", "tea"), ShopAsync("bob", "eggs", "jam")));
            await world.RequireStoredCartAsync(Key, added, create);

            async Task ShopAsync(string name, params string[] items)
            {
                var cart = create(Device.Create(world, name), Key);
                await world.DelayAsync(TimeSpan.FromMilliseconds(world.Random.Next(10)));
                foreach (var item in items)
                {
                    await cart.AddAsync(item);
                    world.Note($"{name} has added {item}.");
                    added.Add(item);
                }
            }
        });
}
