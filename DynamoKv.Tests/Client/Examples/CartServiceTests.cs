using CartService;
using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using DynamoKv.Engine.Testing;

namespace DynamoKv.Tests.Client.Examples;

/// <summary>Hunts the logic of the manual's cart service, on two web servers whose requests are often aborted.</summary>
public sealed class CartServiceTests
{
    [Slow]
    [Fact]
    public Task Every_change_that_was_not_refused_takes_effect() => Simulate.HuntAsync(runs: 500, async world =>
    {
        IDynamoKvClient[] servers = [world.Client("web-1"), world.Client("web-2")];
        var expected = new SortedSet<string>(StringComparer.Ordinal);

        var wasCleared = await CountsAsync(token => new Carts(servers[0]).AddAsync("bob", "ham", token))
            && await CountsAsync(token => new Carts(servers[0]).ClearAsync("bob", token));
        await Task.WhenAll(Enumerable.Range(0, 4).Select(async number =>
        {
            var (carts, item) = (new Carts(servers[number % 2]), $"item-{number}");
            if (await CountsAsync(token => carts.AddAsync("ann", item, token))
                && (number < 2 || !await CountsAsync(token => carts.RemoveAsync("ann", item, token))))
            {
                expected.Add(item);
            }
        }));
        await world.SettleAsync();
        await Task.WhenAll(servers.Select(server => server.FlushAsync(CancellationToken.None)));
        await world.SettleAsync();

        var reader = new Carts(world.Client("reader"));
        Assert.Equal(expected.ToArray(), (await reader.GetAsync("ann", CancellationToken.None)).ToArray());
        Assert.True(!wasCleared || (await reader.GetAsync("bob", CancellationToken.None)).Count == 0);

        async Task<bool> CountsAsync(Func<CancellationToken, Task> request)
        {
            using var aborted = new CancellationTokenSource(TimeSpan.FromMilliseconds(1 << world.Random.Next(16)), world.Time);
            var error = await Record.ExceptionAsync(() => request(aborted.Token));
            world.Sometimes("a request was aborted", error is OperationCanceledException);
            Assert.True(error is null or OperationCanceledException or DynamoKvException, error?.ToString());
            return error is not DynamoKvException;
        }
    });
}
