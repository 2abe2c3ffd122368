using System.Runtime.CompilerServices;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Shared.Interop;

/// <summary>Tracks the script starts and storage reads that one browser tab has not finished yet.</summary>
internal sealed class PendingScripts
{
    private static readonly ConditionalWeakTable<IJSRuntime, PendingScripts> Tabs = new();

    private readonly Lock _gate = new();
    private readonly HashSet<Work> _pending = [];
    private int _startedCount;

    public static PendingScripts Of(IJSRuntime browser) => Tabs.GetValue(browser, _ => new PendingScripts());

    /// <summary>Marks work as pending until the caller disposes the result.</summary>
    public IDisposable Begin()
    {
        var work = new Work(this);
        lock (_gate)
        {
            _pending.Add(work);
            _startedCount++;
        }

        return work;
    }

    /// <summary>Called by <c>ready.js</c>. Waits for the pending work, and returns how much had started before.</summary>
    [JSInvokable]
    public async Task<int> WaitForPendingAsync()
    {
        Task[] pending;
        int startedCount;
        lock (_gate)
        {
            pending = [.. _pending.Select(work => work.Finished.Task)];
            startedCount = _startedCount;
        }

        await Task.WhenAll(pending);
        return startedCount;
    }

    private sealed class Work(PendingScripts owner) : IDisposable
    {
        public TaskCompletionSource Finished { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Dispose()
        {
            lock (owner._gate)
            {
                owner._pending.Remove(this);
            }

            Finished.TrySetResult();
        }
    }
}
