using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using DynamoKv.Tests.Client.Examples;
using DynamoKv.Tests.Hosting.Telemetry;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace DynamoKv.Tests.Client.Transport;

/// <summary>Tests what a host does with the client's pending changes when it stops.</summary>
public sealed class HostShutdownTests(ExampleServer server) : IClassFixture<ExampleServer>, IDisposable
{
    private readonly RecordingLoggerProvider _log = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _log.Dispose();

    [Fact]
    public async Task A_stopping_host_writes_pending_changes()
    {
        using var host = await StartWithPendingChangeAsync("stop/written");

        await host.StopAsync(Token);

        using var reader = new DynamoKvClient(server.Address);
        Assert.Equal(1, await new SharedCounter(reader, "stop/written").GetAsync(Token));
        Assert.Empty(_log.Entries);
    }

    [Fact]
    public async Task A_host_without_time_left_logs_what_remains_and_does_not_wait_again()
    {
        using var host = await StartWithPendingChangeAsync("stop/secret");

        await host.StopAsync(new CancellationToken(canceled: true));
        await ((IAsyncDisposable)host).DisposeAsync();

        var line = Assert.Single(_log.Entries).Text;
        Assert.Contains("could not be confirmed. Keys: 1.", line, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", line, StringComparison.Ordinal);
        using var reader = new DynamoKvClient(server.Address);
        Assert.Equal(0, await new SharedCounter(reader, "stop/secret").GetAsync(Token));
    }

    private async Task<IHost> StartWithPendingChangeAsync(string key)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.AddProvider(_log).SetMinimumLevel(LogLevel.Warning);
        builder.Services.AddDynamoKvClient(options =>
        {
            options.Nodes.Add(server.Address);
            options.TimeProvider = new ManualTimeProvider(); // The background flush never starts.
        });
        var host = builder.Build();
        await host.StartAsync(Token);
        var counter = new SharedCounter(host.Services.GetRequiredService<IDynamoKvClient>(), key);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => counter.AddAsync(1, new(canceled: true)));
        return host;
    }
}
