using System.Runtime.CompilerServices;
using DynamoKv.Engine.Testing;

namespace DynamoKv.Bunit;

/// <summary>Wakes a waiting test whenever a page of its world may have rendered, so that no state is missed.</summary>
internal sealed class PageActivity
{
    private static readonly ConditionalWeakTable<SimulatedWorld, PageActivity> ByWorld = [];

    private readonly List<TaskCompletionSource> _waiters = [];

    public static PageActivity Of(SimulatedWorld world) => ByWorld.GetOrCreateValue(world);

    public void Notify() => _waiters.ForEach(waiter => waiter.TrySetResult());

    /// <summary>Waits for the next activity, or until the simulated delay has passed.</summary>
    public async Task WaitAsync(TimeProvider time, TimeSpan maxDelay)
    {
        var waiter = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var timer = time.CreateTimer(_ => waiter.TrySetResult(), null, maxDelay, Timeout.InfiniteTimeSpan);
        _waiters.Add(waiter);
        await waiter.Task;
        _waiters.Remove(waiter);
    }
}
