namespace DynamoKv.Tests.UI.RandomUse;

/// <summary>
/// Waits for the work that pages pass to the thread pool, so that its speed cannot affect simulated time. Use it on a
/// dedicated thread, while no other test runs.
/// </summary>
internal sealed class ThreadPoolWatcher
{
    private int _blockedThreads = int.MaxValue; // The test host may occupy threads for the whole run.

    public ThreadPoolWatcher() => SpinWait.SpinUntil(() => IsIdle() && _blockedThreads == 0, TimeSpan.FromSeconds(1));

    public void WaitUntilIdle() =>
        Assert.True(SpinWait.SpinUntil(IsIdle, Eventually.Timeout), "Background work never ends.");

    private bool IsIdle()
    {
        var wasEmpty = ThreadPool.PendingWorkItemCount == 0;
        ThreadPool.GetMaxThreads(out var limit, out _);
        ThreadPool.GetAvailableThreads(out var available, out _);
        _blockedThreads = Math.Min(_blockedThreads, limit - available);
        return wasEmpty && limit - available == _blockedThreads && ThreadPool.PendingWorkItemCount == 0;
    }
}
