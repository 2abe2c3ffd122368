using System.Runtime.ExceptionServices;
using DynamoKv.Client.Routing;
using DynamoKv.Client.Transport;

namespace DynamoKv.Client.Retries;

/// <summary>Runs the attempts of a request, with routing, timeouts, failover and backoff.</summary>
/// <remarks>
/// Only an attempt that throws is repeated. A write that may have been applied returns, so it is never sent twice.
/// </remarks>
internal sealed class RetryRunner : IDisposable
{
    private readonly DynamoKvClientOptions _options;
    private readonly INodeTransport _transport;
    private readonly NodeRotation _nodes;
    private readonly ReplicaRouter _router;

    public RetryRunner(DynamoKvClientOptions options, INodeTransport transport, Random random)
    {
        (_options, _transport) = (options, transport);
        _nodes = new NodeRotation(
            [.. options.Nodes], options.TimeProvider, random.NextDouble(), options.AttemptTimeout, StartProbe);
        _router = new ReplicaRouter(_nodes, options.TimeProvider, StartFetch);
        Policy = new BackoffPolicy(options.Retry, options.TimeProvider, random);
        transport.OnResponse = (address, offer) => _router.RecordResponse(_nodes.IndexOf(address), offer);
    }

    public BackoffPolicy Policy { get; }

    public async Task<T> RunAsync<T>(RetriedCall<T> call, CancellationToken cancellationToken)
    {
        // The choice precedes the span, so that a fetch or probe that it starts is not traced as a part of it.
        var first = call.Key is { } key ? _router.Choose(key, call.IsWrite) : _nodes.Choose();
        using var activity = ClientTracing.Start(call.Name, call.BatchSize);
        try
        {
            var attempts = new RequestAttempts(_nodes, Policy, _options.TimeProvider, first);
            while (true)
            {
                cancellationToken.ThrowIfCancellationRequested();
                ClientTracing.RecordAttempt(activity, _nodes[attempts.Node], attempts.Failures);
                attempts.MarkSent();
                try
                {
                    var result = await AttemptAsync(call, attempts, cancellationToken)
                        .ConfigureAwait(ISimulationContext.IsActive);
                    var unknownCause = call.FindUnknownCause?.Invoke(result);
                    attempts.RecordResult(unknownCause);
                    if (unknownCause is not null)
                    {
                        ClientTracing.RecordUnknownOutcome(activity, unknownCause);
                    }

                    return result;
                }
                catch (DynamoKvException error)
                {
                    if (!attempts.TryContinue(error, out var delay))
                    {
                        ExceptionDispatchInfo.Throw(attempts.Explain(error));
                    }

                    await Policy.WaitAsync(delay, cancellationToken).ConfigureAwait(ISimulationContext.IsActive);
                }
            }
        }
        catch (Exception error) when (activity is not null)
        {
            ClientTracing.RecordError(activity, error);
            throw;
        }
    }

    public void Dispose()
    {
        _router.Dispose();
        _nodes.Dispose();
    }

    // A background call has no timeout, is never retried, and spends nothing from the retry budget.
    private static async Task CompleteInBackgroundAsync<T>(
        Task<T> call, Action<T> onResult, CancellationToken cancellationToken)
    {
        try
        {
            var result = await call.ConfigureAwait(ISimulationContext.IsActive);
            if (!cancellationToken.IsCancellationRequested)
            {
                onResult(result);
            }
        }
        catch (Exception error) when (error is OperationCanceledException or ObjectDisposedException)
        {
            // A later call has replaced this one, or the client or its HttpClient was disposed.
        }
    }

    // CancelAsync would run the callbacks on the thread pool, outside a simulation.
    private static void Cancel(object? source) => ((CancellationTokenSource)source!).Cancel();

    // A failed fetch says nothing about the node's health.
    private void StartFetch(int node, CancellationToken cancellationToken) => _ = CompleteInBackgroundAsync(
        _transport.FetchTableAsync(_nodes[node], cancellationToken),
        map =>
        {
            if (map is not null)
            {
                _router.Install(map);
            }
        },
        cancellationToken);

    private void StartProbe(int node, CancellationToken cancellationToken) => _ = CompleteInBackgroundAsync(
        _transport.ProbeAsync(_nodes[node], cancellationToken),
        hasPassed => _nodes.EndProbe(node, hasPassed),
        cancellationToken);

    private async Task<T> AttemptAsync<T>(
        RetriedCall<T> call, RequestAttempts attempts, CancellationToken cancellationToken)
    {
        var (node, limit) = (_nodes[attempts.Node], _options.AttemptTimeout);
        using var timeout = new CancellationTokenSource(limit, _options.TimeProvider);
        using var link = cancellationToken.UnsafeRegister(Cancel, timeout);
        try
        {
            call.Read?.HasResponseStarted = false;
            var sending = call.SendAsync(node, timeout.Token);
            if (call.Read is { } read && attempts.GetReadPatience(read.QuorumTimeout, limit) is { } patience)
            {
                await ((Task)sending).WaitAsync(patience, _options.TimeProvider, CancellationToken.None)
                    .ConfigureAwait(ISimulationContext.AwaitOptions | ConfigureAwaitOptions.SuppressThrowing);
                if (!sending.IsCompleted && !read.HasResponseStarted && attempts.TryAbandonRead())
                {
                    limit = patience;
                    Cancel(timeout);
                }
            }

            return await sending.ConfigureAwait(ISimulationContext.IsActive);
        }
        catch (OperationCanceledException canceled)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var seconds = limit.TotalSeconds.ToString(CultureInfo.InvariantCulture);
            var reason = timeout.IsCancellationRequested
                ? $"{node} did not respond within {seconds} s."
                : $"The HttpClient timed out or was disposed before {node} responded.";
            var advice = call.IsWrite
                ? "A write may have been applied, so read the key before you write it again."
                : "Check the node, or increase the timeout.";
            var error = new DynamoKvException(DynamoKvError.Timeout, $"{reason} {advice}", canceled) { Node = node };
            return call.OnTimeout is { } toUnknownOutcome ? toUnknownOutcome(error) : throw error;
        }
    }
}
