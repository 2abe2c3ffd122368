using DynamoKv.Engine.Testing;

namespace DynamoKv.Exercises.Checks;

/// <summary>Checks exercise 2. In each round, two devices add or remove different items at the same time.</summary>
internal static class EditableCartCheck
{
    private const string Key = "cart";
    private const int Rounds = 4;

    public static Task<HuntReport> HuntAsync(
        Func<Device, string, IEditableCart> create, SimulateOptions? options = null) =>
        CheckSteps.HuntAsync(create, options, nodes: 3, quorum: 1, async world =>
        {
            var (ann, bob) = (CreateShopper("ann"), CreateShopper("bob"));
            Item[] items = [new("milk"), new("eggs"), new("tea")];
            await world.FinishAndSettleAsync(ShopAsync(world, ann, bob, items));
            await world.RequireStoredCartAsync(
                Key, items.Where(item => item.AddedBy is not null).Select(item => item.Name), create);

            Shopper CreateShopper(string name) => new(name, create(Device.Create(world, name), Key));
        });

    private static async Task ShopAsync(SimulatedWorld world, Shopper ann, Shopper bob, Item[] items)
    {
        var rounds = Enumerable.Range(0, Rounds).Select(_ =>
        {
            world.Random.Shuffle(items);
            return (Ann: items[0], Bob: items[1]);
        });
        foreach (var round in rounds.ToArray())
        {
            await Task.WhenAll(ToggleAsync(world, ann, round.Ann), ToggleAsync(world, bob, round.Bob));
        }
    }

    private static async Task ToggleAsync(SimulatedWorld world, Shopper shopper, Item item)
    {
        if (item.AddedBy is null)
        {
            await shopper.Cart.AddAsync(item.Name);
            world.Note($"{shopper.Name} has added {item.Name}.");
            item.AddedBy = shopper;
            item.Additions++;
        }
        else if (item.AddedBy == shopper || await HasSeenAsync(shopper, item))
        {
            await shopper.Cart.RemoveAsync(item.Name);
            world.Note($"{shopper.Name} has removed {item.Name}.");
            item.AddedBy = null;
        }
    }

    // If the item was added more than once, a stale read can show an earlier addition, so it proves nothing.
    private static async Task<bool> HasSeenAsync(Shopper shopper, Item item) =>
        item.Additions == 1 && (await shopper.Cart.GetItemsAsync()).Contains(item.Name);

    private sealed record Shopper(string Name, IEditableCart Cart);

    private sealed class Item(string name)
    {
        public string Name => name;

        /// <summary>Null while the item should not be in the cart.</summary>
        public Shopper? AddedBy { get; set; }

        public int Additions { get; set; }
    }
}
