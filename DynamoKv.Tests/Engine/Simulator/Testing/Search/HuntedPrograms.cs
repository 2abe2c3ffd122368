using DynamoKv.Client;
using DynamoKv.Engine.Testing;

namespace DynamoKv.Tests.Testing.Search;

/// <summary>Small applications, with and without bugs, and the tests that their authors would write.</summary>
internal static class HuntedPrograms
{
    public static Task UnionCart(SimulatedWorld world) => FillCart(world, carts => [.. carts.SelectMany(cart => cart)]);

    public static Task FirstSiblingCart(SimulatedWorld world) => FillCart(world, carts => carts[0]);

    /// <summary>Increments a counter once, but repeats the increment if its outcome is unknown.</summary>
    public static async Task RetriedCounter(SimulatedWorld world)
    {
        var client = world.Client("ann");
        await RetryAsync(world, () => client.UpdateAsync<int>("visits", count => count + 1, counts => counts.Max()));
        await world.SettleAsync();
        Assert.Equal(1, (await client.GetAsync("visits")).ResolveJson<int>(counts => counts.Max()));
    }

    private static async Task FillCart(
        SimulatedWorld world, Func<IReadOnlyList<SortedSet<string>>, SortedSet<string>> merge)
    {
        var (ann, bob) = (world.Client("ann"), world.Client("bob"));
        await Task.WhenAll(AddAsync(ann, "milk"), AddAsync(bob, "eggs"));
        await world.SettleAsync();
        Assert.Equal(["eggs", "milk"], (await ann.GetAsync("cart")).ResolveJson(merge)?.ToArray() ?? []);

        Task AddAsync(IDynamoKvClient client, string item) =>
            RetryAsync(world, () => client.UpdateAsync("cart", cart => [.. cart ?? [], item], merge));
    }

    private static async Task RetryAsync(SimulatedWorld world, Func<Task<WriteResponse>> write)
    {
        while (true)
        {
            try
            {
                if ((await write()).Outcome == WriteOutcome.Applied)
                {
                    return;
                }
            }
            catch (DynamoKvException exception)
            {
                world.Note($"The update was not applied: {exception.Error}.");
            }

            await world.DelayAsync(TimeSpan.FromMilliseconds(100));
        }
    }
}
