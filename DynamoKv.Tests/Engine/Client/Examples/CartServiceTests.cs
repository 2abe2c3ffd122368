using CartService;
using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using DynamoKv.Engine.Testing;

namespace DynamoKv.Tests.Client.Examples;

/// <summary>Hunts the logic of the manual's cart service, on two web servers whose requests are often aborted.</summary>
public sealed class CartServiceTests
{
    [Slow]
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task Every_change_that_was_not_refused_takes_effect(bool isStrict) => Simulate.HuntAsync(
        new SimulateOptions { Runs = 250, Scenario = isStrict ? "cluster: { quorum: { sloppy: false } }" : null },
        world => ShopAsync(world, isStrict));

    private static async Task ShopAsync(SimulatedWorld world, bool isStrict)
    {
        IDynamoKvClient[] servers = [world.Client("web-1"), world.Client("web-2")];
        List<(string User, string Item, bool IsPresent)> expected = [];

        await AddAndRemoveAsync("bob", "ham", (carts, token) => carts.ClearAsync("bob", token));
        await Task.WhenAll("abcd".Select(name => AddAndRemoveAsync(
            "ann", $"{name}", name < 'c' ? null : (carts, token) => carts.RemoveAsync("ann", $"{name}", token))));
        await world.SettleAsync();
        await Task.WhenAll(servers.Select(server => server.FlushAsync(CancellationToken.None)));
        await world.SettleAsync();

        var reader = new Carts(world.Client("reader"));
        foreach (var (user, item, isPresent) in expected)
        {
            var cart = await reader.GetAsync(user, CancellationToken.None);
            Assert.Equal((item, isPresent), (item, cart.Contains(item)));
        }

        async Task AddAndRemoveAsync(
            string user, string item, Func<Carts, CancellationToken, Task<WriteResponse>>? remove)
        {
            var (adder, remover) = (servers[world.Random.Next(2)], servers[world.Random.Next(2)]);
            var added = await SendAsync(token => new Carts(adder).AddAsync(user, item, token));
            var removed = added is null || remove is null
                ? null
                : await SendAsync(token => remove(new(remover), token));

            // Another server is certain to read an add only if the add was confirmed and the quorums overlap.
            if (removed is null || adder == remover || (isStrict && added == WriteOutcome.Applied))
            {
                expected.Add((user, item, added is not null && removed is null));
            }
        }

        // Returns null if the change was refused.
        async Task<WriteOutcome?> SendAsync(Func<CancellationToken, Task<WriteResponse>> request)
        {
            using var aborted = new CancellationTokenSource(TimeSpan.FromMilliseconds(1 << world.Random.Next(16)), world.Time);
            var outcome = WriteOutcome.Unknown;
            var error = await Record.ExceptionAsync(async () => outcome = (await request(aborted.Token)).Outcome);
            world.Sometimes("a request was aborted", error is OperationCanceledException);
            Assert.True(error is null or OperationCanceledException or DynamoKvException, error?.ToString());
            return error is DynamoKvException ? null : outcome;
        }
    }
}
