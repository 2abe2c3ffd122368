using DynamoKv.Engine.Testing.Runtime;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Bunit;

/// <summary>Runs a renderer's work on the simulator's thread.</summary>
/// <remarks>
/// Like Blazor's dispatcher, it has its own synchronization context. Code outside that context, such as a timer's
/// callback, must therefore call InvokeAsync before it renders.
/// </remarks>
/// <param name="afterWork">Runs after each work item and each continuation.</param>
internal sealed class SimulatedDispatcher(WorldScheduler scheduler, Action afterWork) : Dispatcher
{
    private readonly NestedScheduler _context = new(scheduler, afterWork);

    public override bool CheckAccess() => SynchronizationContext.Current == _context;

    public override Task InvokeAsync(Action workItem) => InvokeAsync(() =>
    {
        workItem();
        return true;
    });

    public override Task InvokeAsync(Func<Task> workItem) => CheckAccess() ? RunInline(workItem) : InvokeAsync(async () =>
    {
        await workItem();
        return true;
    });

    public override Task<TResult> InvokeAsync<TResult>(Func<TResult> workItem) =>
        InvokeAsync(() => Task.FromResult(workItem()));

    public override Task<TResult> InvokeAsync<TResult>(Func<Task<TResult>> workItem) =>
        CheckAccess() ? RunInline(workItem)
        : _context.TryEnter() ? RunInline(() => EnterAsync(workItem))
        : new TaskCompletionSource<TResult>().Task;

    // An async method restores its caller's synchronization context when it returns or first waits.
    private async Task<TResult> EnterAsync<TResult>(Func<Task<TResult>> workItem)
    {
        SynchronizationContext.SetSynchronizationContext(_context);
        return await workItem();
    }

    private T RunInline<T>(Func<T> work)
    {
        try
        {
            return work();
        }
        finally
        {
            afterWork();
        }
    }
}
