using System.Collections.Concurrent;
using DynamoKv.Client;
using DynamoKv.Engine.Simulation.Runtime;

namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>Queues a test's continuations for one thread, and detects code that runs on any other thread.</summary>
/// <remarks>
/// An escape is recorded on the other thread before the escaped code starts, or before its result is delivered, so a
/// test cannot await escaped code without being detected. Escaped code is never given an exception, which could crash
/// the process. Its calls have no effect, and its tasks never complete.
/// </remarks>
internal sealed class WorldScheduler : SynchronizationContext, ISimulationContext
{
    private const int MaxThreadPoolPolls = 200;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    // Flows with the execution context into tasks, threads and timers, and reports its arrival there.
    private static readonly AsyncLocal<WorldScheduler?> Ambient = new(
        static change => change.CurrentValue?.CheckArrival());

    private readonly Queue<(SendOrPostCallback Callback, object? State, ExecutionContext? Context)> _callbacks = new();
    private readonly TaskCompletionSource<WorldProblem> _escape = new();
    private readonly TaskCompletionSource<EscapeLocation> _escapeLocation = new();
    private readonly ConcurrentDictionary<int, bool> _harmlessTaskIds = [];
    private readonly int _threadId = Environment.CurrentManagedThreadId;
    private volatile bool _isOver;

    public WorldScheduler(SimulationWorld engine)
    {
        Time = new VirtualTimeProvider(engine, this);
        ActorRandom = new SeededRandom(engine.RootRandom.Stream("test/actors"), this);
    }

    public VirtualTimeProvider Time { get; }

    public Random ActorRandom { get; }

    /// <summary>The first escape that was detected, or null.</summary>
    public WorldProblem? Escape => _escape.Task.IsCompleted ? _escape.Task.Result : null;

    public bool HasCallbacks => _callbacks.Count > 0;

    public bool IsOver => _isOver;

    /// <summary>True on the run's thread while the run lasts.</summary>
    public bool IsInside => !_isOver && Environment.CurrentManagedThreadId == _threadId;

    public WriteCallRecorder? Calls { get; init; }

    TimeProvider ISimulationContext.Time => Time;

    Task<WriteResponse> ISimulationContext.ObserveAsync(
        IDynamoKvClient client, string call, string key, Task<WriteResponse> outcome) =>
        Calls?.ObserveAsync(client, call, key, outcome) ?? outcome;

    /// <summary>Runs the event loop with this scheduler installed, and then ends the run.</summary>
    public void Own(Action loop)
    {
        var (outerContext, outerScheduler) = (Current, Ambient.Value);
        SetSynchronizationContext(this);
        Ambient.Value = this;
        try
        {
            loop();
        }
        finally
        {
            _isOver = true;
            _callbacks.Clear();
            Ambient.Value = outerScheduler;
            SetSynchronizationContext(outerContext);
        }
    }

    /// <summary>Guards an entry into the world. Returns false for escaped code, which must change nothing.</summary>
    /// <exception cref="InvalidOperationException">The run is over, and the caller did not escape from it.</exception>
    public bool TryEnter() =>
        CheckThread("it used the world or a client from another thread")
        || (_isOver && Escape is null && Ambient.Value != this ? throw WorldProblems.UsedAfterRun() : false);

    /// <summary>Returns <see cref="IsInside"/>, and records an escape if the run is active on another thread.</summary>
    public bool CheckThread(string evidence, object? continuation = null)
    {
        if (!_isOver && Environment.CurrentManagedThreadId != _threadId)
        {
            _escape.TrySetResult(WorldProblems.Escape(evidence));
        }

        if (Escape is not null && Environment.CurrentManagedThreadId != _threadId && !_escapeLocation.Task.IsCompleted
            && EscapeLocation.FindOnOtherThread(continuation) is { } location)
        {
            _escapeLocation.TrySetResult(location);
        }

        return IsInside;
    }

    /// <summary>Lets a library's task run on the thread pool. It must run none of the test's code.</summary>
    public void AllowOnThreadPool(Task harmless) => _harmlessTaskIds[harmless.Id] = true;

    /// <summary>Returns the escape, if any. The escaped code gets a moment to call back and reveal its location.</summary>
    public WorldProblem? LocateEscape() =>
        Escape?.In(_escapeLocation.Task.Wait(10 * PollInterval) ? _escapeLocation.Task.Result : null);

    public override void Post(SendOrPostCallback d, object? state) => Post(d, state, ExecutionContext.Capture());

    public void Post(Action action) => Post(static state => ((Action)state!)(), action);

    public void Post(SendOrPostCallback callback, object? state, ExecutionContext? context)
    {
        if (CheckThread("it awaited a task that a real timer, real I/O or another thread completed", state))
        {
            _callbacks.Enqueue((callback, state, context));
        }
    }

    public override void Send(SendOrPostCallback d, object? state)
    {
        if (CheckThread("another thread called its synchronization context"))
        {
            d(state);
        }
    }

    public override SynchronizationContext CreateCopy() => this;

    /// <summary>Runs the oldest callback. Changes that it makes to the thread's contexts are undone.</summary>
    public void RunNext()
    {
        var (callback, state, context) = _callbacks.Dequeue();
        ExecutionContext.Run(context ?? ExecutionContext.Capture()!, callback.Invoke, state);
    }

    /// <summary>Gives escaped code a bounded real time to appear. Returns as soon as it does.</summary>
    public void WaitForEscape(TimeSpan wait, WorldHeartbeat heartbeat)
    {
        // On a busy machine, the wait begins only when the thread pool has reached the work that was queued earlier.
        var probe = new TaskCompletionSource();
        ThreadPool.UnsafeQueueUserWorkItem(static probe => probe.SetResult(), probe, preferLocal: false);
        Task[] signals = [_escape.Task, probe.Task];
        for (var polls = 0; polls < MaxThreadPoolPolls && Task.WaitAny(signals, PollInterval) < 0; polls++)
        {
            heartbeat.Beat();
        }

        for (var waited = TimeSpan.Zero; waited < wait && !_escape.Task.Wait(PollInterval); waited += PollInterval)
        {
            heartbeat.Beat();
        }
    }

    private void CheckArrival()
    {
        if (Task.CurrentId is not { } id || !_harmlessTaskIds.ContainsKey(id))
        {
            CheckThread("its code ran on another thread");
        }
    }
}
