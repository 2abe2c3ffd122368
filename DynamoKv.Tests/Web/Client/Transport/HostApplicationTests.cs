using System.Net;
using System.Net.Sockets;
using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using DynamoKv.Client.Transport;
using DynamoKv.Tests.Client.Examples;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Client.Transport;

/// <summary>Tests the client with the handlers, proxies, threads and addresses of ordinary applications.</summary>
public sealed class HostApplicationTests(ExampleServer server) : IClassFixture<ExampleServer>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Failover_works_with_a_default_resilience_handler(bool areDefaultsFirst)
    {
        using var dead = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        dead.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var services = new ServiceCollection();
        Action[] steps =
        [
            () => services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler()),
            () => services.AddDynamoKvClient(options =>
            {
                options.Nodes.Add(new Uri($"http://{dead.LocalEndPoint}"));
                options.Nodes.Add(server.Address);
                (options.ConnectTimeout, options.AttemptTimeout) = (TimeSpan.FromSeconds(20), TimeSpan.FromMinutes(2));
            }),
        ];
        Array.ForEach(areDefaultsFirst ? steps : [steps[1], steps[0]], step => step());
        await using var provider = services.BuildServiceProvider();
        var client = provider.GetRequiredService<IDynamoKvClient>();

        var puts = await Task.WhenAll(
            Enumerable.Range(0, 60).Select(key => client.PutAsync(KeyContext.Blind($"aspire/{key}"), "v", null, Token)));

        Assert.All(puts, put => Assert.Equal(WriteOutcome.Applied, put.Outcome));
    }

    [Theory]
    [InlineData("localhost", true)]
    [InlineData("node.localhost", true)]
    [InlineData("127.0.0.2", true)]
    [InlineData("[::1]", true)]
    [InlineData("localhost.example.com", false)]
    public void Only_loopback_bypasses_the_proxy(string host, bool isBypassed)
    {
        using var handler = HttpHandlerFactory.Create(new());
        var proxy = new LoopbackBypassProxy(new WebProxy("http://proxy.example.com"));

        Assert.IsType<LoopbackBypassProxy>(handler.Proxy);
        Assert.Equal(isBypassed, proxy.IsBypassed(new Uri($"http://{host}:8080")));
    }

    [Fact]
    public async Task An_address_that_never_responds_does_not_hold_up_the_next_one()
    {
        var silent = new TaskCompletionSource<Stream>();

        var stream = await StaggeredConnector.RaceAsync(
            [IPAddress.IPv6Loopback, IPAddress.Loopback],
            (address, token) => address.Equals(IPAddress.Loopback) ? Task.FromResult(Stream.Null) : silent.Task.WaitAsync(token),
            Token);

        Assert.Same(Stream.Null, stream);
    }

    [Fact]
    public async Task No_call_resumes_on_the_context_of_a_blocked_thread()
    {
        using var client = server.Connect();
        var (original, blocked) = (SynchronizationContext.Current, new CountingContext());
        SynchronizationContext.SetSynchronizationContext(blocked);
        var calls = Task.WhenAll(
            new SharedSet(client, "ui").AddAsync("milk", Token),
            new SharedSet(client, "ui").GetAsync(Token),
            client.DeleteAsync(KeyContext.Blind("missing"), null, Token),
            client.BatchAsync([new BatchOperation.Get("ui")], Token),
            client.ListKeysAsync("ui", Token).GetAsyncEnumerator(Token).MoveNextAsync().AsTask());
        SynchronizationContext.SetSynchronizationContext(original);

        await calls;

        Assert.Equal(0, blocked.Posts);
    }

    [Fact]
    public async Task Changes_from_many_threads_count_once_whether_or_not_they_are_canceled()
    {
        using var client = server.Connect();
        using var reader = server.Connect();

        await Parallel.ForAsync(0, 400, new ParallelOptions { MaxDegreeOfParallelism = 50 }, async (number, _) =>
        {
            using var aborted = new CancellationTokenSource(number % 4 == 0 ? Timeout.Infinite : number % 7);
            var error = await Record.ExceptionAsync(() => new SharedCounter(client, "threads").AddAsync(1, aborted.Token));
            Assert.True(error is null or OperationCanceledException, error?.ToString());
        });

        Assert.Equal(WriteOutcome.Applied, (await client.FlushAsync(Token)).Outcome);
        Assert.Equal(400, await new SharedCounter(reader, "threads").GetAsync(Token));
    }

    [Fact]
    public async Task An_update_can_keep_the_expiration_and_a_record_reads_back()
    {
        using var client = server.Connect();
        foreach (var days in (int[])[1, 9])
        {
            var options = new UpdateOptions { KeepTimeToLive = true, Write = new() { TimeToLive = TimeSpan.FromDays(days) } };
            await client.UpdateAsync<Visit>("kept", _ => new(days), all => all[0], options, Token);
        }

        var stored = Assert.Single((await client.GetAsync("kept", null, Token)).Siblings);
        Assert.Equal(new Visit(9), stored.ReadJson<Visit>());
        Assert.InRange((stored.ExpiresAt - stored.WrittenAt)!.Value.TotalDays, 0.99, 1.01);
    }

    [Theory]
    [InlineData("expires_at_ms=soon")]
    [InlineData("expires_at_ms=9223372036854775807")]
    [InlineData("expires_at_ms=5&ttl_seconds=5")]
    public async Task An_invalid_expiration_is_rejected(string query)
    {
        using var response = await server.Client.PutAsync($"/api/v1/data/late?{query}", new StringContent("v"), Token);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
    }

    private sealed record Visit(int Days);

    private sealed class CountingContext : SynchronizationContext
    {
        public int Posts { get; private set; }

        public override void Post(SendOrPostCallback d, object? state)
        {
            Posts++;
            base.Post(d, state);
        }
    }
}
