using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using DynamoKv.Client.Mergeable.Caching;
using DynamoKv.Client.Routing;
using DynamoKv.Client.Transport;
using DynamoKv.Engine.Testing;

namespace DynamoKv.Tests.Client.Mergeable;

/// <summary>Checks that a client's handles do not write back a value that the same client has deleted.</summary>
public sealed class OwnDeleteTests
{
    private static CancellationToken NoToken => CancellationToken.None;

    [Theory]
    [InlineData(false, 1)]
    [InlineData(false, 2)]
    [InlineData(true, 1)]
    [InlineData(true, 2)]
    public Task A_stalled_flush_keeps_a_delete(bool isDecorated, int attempt) => Simulate.RunAsync(async world =>
    {
        var network = new InterceptingTransport(world);
        var client = network.CreateClient(isDecorated);
        await new SharedSet(client, "cart").AddAsync("paid", NoToken);
        network.LosesPuts = true;
        await new SharedSet(client, "cart").AddAsync("pending", NoToken);
        network.BeforeRead = DeleteDuringRead(client, network, attempt);

        var flush = await client.FlushAsync(NoToken);

        Assert.Equal(WriteOutcome.Applied, flush.Outcome);
        Assert.False((await client.GetAsync("cart", null, NoToken)).Exists);
    });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public Task A_stalled_change_continues_from_the_empty_state(bool isDecorated) => Simulate.RunAsync(async world =>
    {
        var network = new InterceptingTransport(world);
        var client = network.CreateClient(isDecorated);
        var cart = new SharedSet(client, "cart");
        await cart.AddAsync("paid", NoToken);
        network.LosesPuts = true;
        await cart.AddAsync("pending", NoToken);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cart.AddAsync("canceled", new(canceled: true)));
        network.BeforeRead = DeleteDuringRead(client, network, attempt: 1);

        await cart.AddAsync("new", NoToken);

        Assert.Equal(["new"], await new SharedSet(world.Client("reader"), "cart").GetAsync(NoToken));
    });

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public Task A_stale_read_does_not_undo_a_delete(bool isDecorated, bool isCached) => Simulate.RunAsync(async world =>
    {
        var network = new InterceptingTransport(world);
        var client = network.CreateClient(isDecorated);
        await new SharedSet(isCached ? client : world.Client("other"), "cart").AddAsync("paid", NoToken);
        network.StaleRead = await client.GetAsync("cart", null, NoToken);
        await client.DeleteAsync(network.StaleRead.Context, null, NoToken);

        await new SharedSet(client, "cart").AddAsync("new", NoToken);

        Assert.Equal(["new"], await new SharedSet(world.Client("reader"), "cart").GetAsync(NoToken));
    });

    [Fact]
    public Task The_flush_after_a_read_does_not_race_with_the_next_delete() => Simulate.RunAsync(async world =>
    {
        var client = world.Client("web");
        var cart = new SharedSet(client, "cart");
        await cart.AddAsync("paid", NoToken);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cart.AddAsync("pending", new(canceled: true)));

        await cart.GetAsync(NoToken);
        var read = await client.GetAsync("cart", null, NoToken);
        await client.DeleteAsync(read.Context, null, NoToken);
        await world.SettleAsync();

        Assert.True(ObservedRemoveSet.FromJson(Assert.Single(read.Siblings).Value).Contains("pending"));
        Assert.False((await client.GetAsync("cart", null, NoToken)).Exists);
    });

    [Fact]
    public void Only_the_latest_deletes_are_remembered()
    {
        var deletes = new RecentDeletes(TimeProvider.System);
        for (var number = 1; number <= 10_000; number++)
        {
            deletes.Add($"cart/{number}", number, deleted: null);
        }

        Assert.Null(deletes.Find("cart/1"));
        Assert.Equal(5_000, deletes.Find("cart/5000")!.Number);
    }

    private static Func<Task> DeleteDuringRead(IDynamoKvClient client, InterceptingTransport network, int attempt) =>
        async () =>
        {
            if (--attempt == 0)
            {
                network.LosesPuts = false;
                await client.DeleteAsync((await client.GetAsync("cart", null, NoToken)).Context, null, NoToken);
            }
        };

    private sealed class InterceptingTransport(SimulatedWorld world) : INodeTransport
    {
        // Separate clients, so that only the client under test knows about a delete when it reads.
        private readonly IDynamoKvClient _reads = world.Client("reads");
        private readonly IDynamoKvClient _writes = world.Client("writes");

        public Func<Task> BeforeRead { get; set; } = () => Task.CompletedTask;

        public GetResult? StaleRead { get; set; }

        public bool LosesPuts { get; set; }

        public Action<Uri, RoutingOffer?>? OnResponse { get; set; }

        public IDynamoKvClient CreateClient(bool isDecorated)
        {
            var options = new DynamoKvClientOptions { Nodes = { new("http://localhost") }, TimeProvider = world.Time };
            var client = new DynamoKvClient(options, this, world.Random);
            return isDecorated ? new ForwardingClient(client) : client;
        }

        public async Task<GetResult> GetAsync(
            Uri node, string key, GetOptions? options, CancellationToken cancellationToken)
        {
            await BeforeRead();
            return StaleRead ?? await _reads.GetAsync(key, options, cancellationToken);
        }

        public Task<WriteResponse> WriteAsync(
            Uri node,
            KeyContext context,
            BinaryData? value,
            WriteOptions? options,
            CancellationToken cancellationToken) =>
            value is null ? _writes.DeleteAsync(context, options, cancellationToken)
            : LosesPuts ? Task.FromResult(new WriteResponse(WriteOutcome.Unknown))
            : _writes.PutAsync(context, value, options, cancellationToken);

        public Task<ReplicaMap?> FetchTableAsync(Uri node, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task<bool> ProbeAsync(Uri node, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task<ListedKeys> ListKeysAsync(
            Uri node, string? prefix, string? cursor, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task<IReadOnlyList<BatchResult>> BatchAsync(
            Uri node, IReadOnlyList<BatchOperation> operations, CancellationToken cancellationToken) =>
            throw new NotSupportedException();
    }
}
