using DynamoKv.Engine.Testing.Runtime;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Bunit;

/// <summary>Runs a renderer's work on the simulator's thread.</summary>
/// <remarks>
/// Like Blazor's dispatcher, it has its own synchronization context. Code outside that context, such as a timer's
/// callback, must therefore call InvokeAsync before it renders, and its work waits while the page is busy.
/// </remarks>
internal sealed class SimulatedDispatcher : Dispatcher
{
    private readonly NestedScheduler _context;
    private readonly Action _beforeWork, _afterWork;
    private readonly Queue<Action> _queued = [];
    private int _depth;

    /// <param name="scheduler">The run's scheduler.</param>
    /// <param name="beforeWork">Runs before each work item.</param>
    /// <param name="afterWork">Runs after each work item and each continuation.</param>
    public SimulatedDispatcher(WorldScheduler scheduler, Action beforeWork, Action afterWork) =>
        (_context, _beforeWork, _afterWork) = (new NestedScheduler(scheduler, FinishWork), beforeWork, afterWork);

    private bool IsBusy => _depth > 0 || _context.IsRunningCallback;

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
        : !_context.TryEnter() ? new TaskCompletionSource<TResult>().Task
        : IsBusy ? Enqueue(workItem)
        : RunInline(() => EnterAsync(workItem));

    private Task<TResult> Enqueue<TResult>(Func<Task<TResult>> workItem)
    {
        var started = new TaskCompletionSource<Task<TResult>>();
        _queued.Enqueue(() => started.SetResult(RunInline(() => EnterAsync(workItem))));
        return started.Task.Unwrap();
    }

    // An async method restores its caller's synchronization context when it returns or first waits.
    private async Task<TResult> EnterAsync<TResult>(Func<Task<TResult>> workItem)
    {
        SynchronizationContext.SetSynchronizationContext(_context);
        return await workItem();
    }

    private T RunInline<T>(Func<T> work)
    {
        _depth++;
        try
        {
            _beforeWork();
            return work();
        }
        finally
        {
            _depth--;
            FinishWork();
        }
    }

    // Queued work runs as soon as the page is idle, so that the test's next event cannot overtake it.
    private void FinishWork()
    {
        _afterWork();
        if (IsBusy)
        {
            return;
        }

        _depth++;
        while (_queued.TryDequeue(out var next))
        {
            next();
        }

        _depth--;
    }
}
