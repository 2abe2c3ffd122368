using DynamoKv.Engine.Grading;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.Cli.Grade;

/// <summary>The wall-clock limit for work that the deterministic event limits fail to bound.</summary>
internal sealed class GradingTimeLimit(TimeSpan limit, TimeProvider time)
{
    /// <summary>
    /// Runs the work on its own background thread, so that work that ignores cancellation delays neither the other
    /// submissions nor the end of the process.
    /// </summary>
    /// <exception cref="GradingException">The time limit has passed.</exception>
    public async Task<T> RunAsync<T>(Func<CancellationToken, Task<T>> work, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(limit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        var token = either.Token;
        try
        {
            return await Task.Factory
                .StartNew(() => work(token), token, TaskCreationOptions.LongRunning, TaskScheduler.Default)
                .Unwrap()
                .WaitAsync(token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new GradingException(
                $"The run did not finish within {ScenarioValueFormatter.FormatDuration(limit)}. "
                + "To allow more time, use --timeout.");
        }
    }

    /// <inheritdoc cref="RunAsync{T}(Func{CancellationToken, Task{T}}, CancellationToken)"/>
    public Task<T> RunAsync<T>(Func<CancellationToken, T> work, CancellationToken cancellationToken) =>
        RunAsync<T>(token => Task.FromResult(work(token)), cancellationToken);
}
