using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace DynamoKv.Client;

/// <summary>Writes the pending changes of the container's client when the host stops, and logs what remains.</summary>
/// <remarks>It runs after the web server and the other services, which can make changes while they stop.</remarks>
internal sealed partial class ShutdownFlushService(ILogger<DynamoKvClient> logger) : IHostedLifecycleService
{
    private volatile DynamoKvClient? _client;

    /// <summary>Called when the container creates the client. A host that never uses it has nothing to flush.</summary>
    public DynamoKvClient Watch(DynamoKvClient client) => _client = client;

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public async Task StoppedAsync(CancellationToken cancellationToken)
    {
        if (_client?.FinalFlush is not { } flush || flush.GetPending() is not { Length: > 0 } pending)
        {
            return;
        }

        LogFlushing(logger, pending.Length);
        var error = await flush.RunAsync(cancellationToken).ConfigureAwait(ISimulationContext.IsActive);
        if (flush.GetPending() is { Length: > 0 } remaining)
        {
            LogRemaining(logger, remaining.Length, error);
            Array.ForEach(remaining, entry => LogRemainingKey(logger, entry.Key));
        }
    }

    [LoggerMessage(1, LogLevel.Information, "Writing pending changes before the host stops. Keys: {KeyCount}.")]
    private static partial void LogFlushing(ILogger logger, int keyCount);

    [LoggerMessage(2, LogLevel.Error, "The host stopped with pending changes that could not be confirmed. Keys: "
        + "{KeyCount}. Each change was applied either once or not at all. Check the cluster, or increase "
        + "HostOptions.ShutdownTimeout. The Debug level lists the keys.")]
    private static partial void LogRemaining(ILogger logger, int keyCount, Exception? error);

    // Keys can be secrets, such as session IDs, so the default log level omits them.
    [LoggerMessage(3, LogLevel.Debug, "The key {Key} has pending changes that could not be confirmed.")]
    private static partial void LogRemainingKey(ILogger logger, string key);
}
