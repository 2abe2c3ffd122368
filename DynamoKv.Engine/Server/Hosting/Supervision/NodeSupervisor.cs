using DynamoKv.Engine.Hosting.EventLoop;

namespace DynamoKv.Engine.Hosting.Supervision;

/// <summary>
/// Owns a real node's thread. When the node fails, the supervisor reopens the store and restarts the node with
/// exponential backoff. A failure during the first start is fatal unless the disk is full.
/// </summary>
/// <param name="alarm">Disposed when the thread ends.</param>
/// <param name="openNode">Opens the store and creates a node that uses it.</param>
internal sealed class NodeSupervisor(
    EventLoopContext context, NodeEventLoop loop, EventLoopAlarm alarm, Func<HostedIncarnation> openNode)
{
    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _stopped = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Thread? _thread;
    private TimeSpan _backoff;

    public Action<Exception>? Failed { get; init; }

    public Action? Recovered { get; init; }

    public Task Stopped => _stopped.Task;

    public Task StartAsync()
    {
        _thread ??= new Thread(Supervise) { IsBackground = true, Name = $"node {context.Id}" };
        _thread.Start();
        return _started.Task;
    }

    private void Supervise()
    {
        while (!context.Inbox.IsStopping && RunNode() is { } failure)
        {
            if (!_started.Task.IsCompleted && failure is not StoreFullException)
            {
                context.Inbox.UnavailableReason = failure.Message;
                Finish(failure);
                return;
            }

            _started.TrySetResult();
            WaitBeforeRestart();
        }

        Finish(null);
    }

    // Returns the exception that stopped the node, or null after a clean shutdown.
    private Exception? RunNode()
    {
        HostedIncarnation? incarnation = null;
        try
        {
            context.Clock.Read();
            incarnation = openNode();
            loop.Run(incarnation, OnReady);
            return null;
        }
        catch (Exception failure)
        {
            OnFailure(failure, incarnation);
            return failure;
        }
        finally
        {
            Close(incarnation);
        }
    }

    // The queue must already be open, because a caller that sees the node as available may submit a request
    // immediately.
    private void OnReady()
    {
        context.Inbox.UnavailableReason = null;
        if (!_started.TrySetResult())
        {
            Recovered?.Invoke();
        }
    }

    private void OnFailure(Exception failure, HostedIncarnation? incarnation)
    {
        var reason = failure is StoreFullException or StoreFailedException or StoreRefusedException
            ? failure.Message
            : $"{context.Id} failed and is restarting from its data on disk "
                + $"({failure.GetType().Name}: {failure.Message})";
        context.Inbox.UnavailableReason = reason;
        if (incarnation is not null && context.Clock.Elapsed - incarnation.StartedAt >= context.Options.GoodLife)
        {
            _backoff = TimeSpan.Zero;
        }

        loop.Abort($"{context.Id} failed while the request was in progress, so the outcome is unknown. {reason}");
        Failed?.Invoke(failure);
    }

    // A failure to close is only reported. The store can still be reopened, because its lock is released with its
    // files.
    private void Close(HostedIncarnation? incarnation)
    {
        try
        {
            incarnation?.Dispose();
        }
        catch (Exception failure)
        {
            Failed?.Invoke(failure);
        }
    }

    private void WaitBeforeRestart()
    {
        var (doubled, min, max) = (_backoff * 2, context.Options.FirstRetry, context.Options.LongestRetry);
        _backoff = doubled < min ? min : doubled > max ? max : doubled;
        context.Clock.Read();
        var until = context.Clock.Elapsed + _backoff;
        while (!context.Inbox.IsStopping && context.Clock.Elapsed < until)
        {
            alarm.SleepUntil(until);
            context.Clock.Read();
        }
    }

    private void Finish(Exception? startFailure)
    {
        alarm.Dispose();
        loop.Abort($"{context.Id} stopped while the request was in progress, so the outcome is unknown.");
        context.Inbox.UnavailableReason ??= $"{context.Id} has stopped.";
        if (startFailure is not null)
        {
            _started.TrySetException(startFailure);
        }

        _started.TrySetResult();
        _stopped.TrySetResult();
    }
}
