namespace DynamoKv.Client.Mergeable;

/// <summary>Runs asynchronous calls one at a time, in order, without using the thread pool.</summary>
internal sealed class SerialTaskChain
{
    private Task _last = Task.CompletedTask;

    /// <summary>Runs a call after all earlier calls have finished.</summary>
    /// <param name="call">The call.</param>
    /// <param name="whenSkipped">Runs in the call's place in the order, if the call is canceled while it waits.</param>
    /// <param name="cancellationToken">Stops waiting for the earlier calls.</param>
    public async Task<T> RunAsync<T>(Func<Task<T>> call, Action? whenSkipped, CancellationToken cancellationToken)
    {
        var finished = new TaskCompletionSource();
        var previous = Interlocked.Exchange(ref _last, finished.Task);
        try
        {
            await previous.WaitAsync(cancellationToken);
            cancellationToken.ThrowIfCancellationRequested();
        }
        catch (OperationCanceledException)
        {
            _ = SkipAsync(previous, whenSkipped, finished);
            throw;
        }

        try
        {
            return await call();
        }
        finally
        {
            finished.SetResult();
        }
    }

    private static async Task SkipAsync(Task previous, Action? whenSkipped, TaskCompletionSource finished)
    {
        await previous;
        whenSkipped?.Invoke();
        finished.SetResult();
    }
}
