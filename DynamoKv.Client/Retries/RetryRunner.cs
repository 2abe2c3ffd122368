using System.Runtime.ExceptionServices;

namespace DynamoKv.Client.Retries;

/// <summary>Runs the attempts of a request, with timeouts, failover and backoff.</summary>
/// <remarks>
/// Only an attempt that throws is repeated. A write that may have been applied returns, so it is never sent twice.
/// </remarks>
internal sealed class RetryRunner(DynamoKvClientOptions options, Random random)
{
    private readonly NodeRotation _nodes = new([.. options.Nodes], options.TimeProvider, random.NextDouble());

    public BackoffPolicy Policy { get; } = new(options.Retry, options.TimeProvider, random);

    public async Task<T> RunAsync<T>(RetriedCall<T> call, CancellationToken cancellationToken)
    {
        using var activity = ClientTracing.Start(call.Name, call.BatchSize);
        try
        {
            var attempts = new RequestAttempts(_nodes, Policy, options.TimeProvider, _nodes.Choose());
            while (true)
            {
                cancellationToken.ThrowIfCancellationRequested();
                ClientTracing.RecordAttempt(activity, _nodes[attempts.Node], attempts.Failures);
                attempts.MarkSent();
                try
                {
                    var result = await AttemptAsync(call, _nodes[attempts.Node], cancellationToken)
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

    private async Task<T> AttemptAsync<T>(RetriedCall<T> call, Uri node, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(options.AttemptTimeout, options.TimeProvider);
        using var link = cancellationToken.UnsafeRegister(
            static source => ((CancellationTokenSource)source!).Cancel(), timeout);
        try
        {
            return await call.SendAsync(node, timeout.Token).ConfigureAwait(ISimulationContext.IsActive);
        }
        catch (OperationCanceledException canceled)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var seconds = options.AttemptTimeout.TotalSeconds.ToString(CultureInfo.InvariantCulture);
            var reason = timeout.IsCancellationRequested
                ? $"{node} did not respond within {seconds} s."
                : $"The HttpClient timed out or was disposed before {node} responded.";
            var advice = call.OnTimeout is null
                ? "Check the node, or increase the timeout."
                : "A write may have been applied, so read the key before you write it again.";
            var error = new DynamoKvException(DynamoKvError.Timeout, $"{reason} {advice}", canceled) { Node = node };
            return call.OnTimeout is { } toUnknownOutcome ? toUnknownOutcome(error) : throw error;
        }
    }
}
