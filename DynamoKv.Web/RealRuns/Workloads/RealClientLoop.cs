using System.Runtime.ExceptionServices;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.RealRuns.Faults;

namespace DynamoKv.Web.RealRuns.Workloads;

/// <summary>Runs a <see cref="RealClientHost"/> once, in real time, on a thread of its own.</summary>
internal sealed class RealClientLoop : IRequestSender
{
    /// <summary>
    /// The number of requests that stay open after their clients gave up. A late response tells which operation the
    /// request became, but each request holds a connection, and a paused node accepts only a few hundred.
    /// </summary>
    public const int MaxAbandonedRequests = 256;

    private readonly Func<ClientRequest, CancellationToken, Task<SendResult>> _send;
    private readonly RealRunClock _clock;
    private readonly Dictionary<OperationId, OpenRequest> _open = [];
    private readonly HashSet<OperationId> _abandoned = [];
    private readonly PreciseInbox<(OperationId Operation, Instant At)> _completions = new();

    public RealClientLoop(
        Scenario scenario,
        IEntryNodes nodes,
        IClientCuts? cuts,
        Func<ClientRequest, CancellationToken, Task<SendResult>> send,
        RealRunClock clock,
        int attemptLimit)
    {
        (_send, _clock) = (send, clock);
        Host = new RealClientHost(scenario, nodes, cuts, this) { AttemptLimit = attemptLimit };
    }

    /// <summary>The host, which other threads may read only while the loop is not running.</summary>
    public RealClientHost Host { get; }

    /// <summary>Runs until the clients have nothing left to do, or until the end, and closes all requests.</summary>
    public async Task RunAsync(Instant end, CancellationToken cancellationToken)
    {
        try
        {
            await Task.Factory.StartNew(
                () => Run(end, cancellationToken),
                cancellationToken,
                TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously,
                TaskScheduler.Default);
        }
        finally
        {
            foreach (var (result, cancellation) in _open.Values)
            {
                await cancellation.CancelAsync();
                await ((Task)result).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                cancellation.Dispose();
            }
        }
    }

    public void Send(ClientRequest request)
    {
        var cancellation = new CancellationTokenSource();
        var result = _send(request, cancellation.Token);
        _open.Add(request.Operation, new OpenRequest(result, cancellation));
        _ = result.ContinueWith(
            _ => _completions.Add((request.Operation, _clock.Now)),
            CancellationToken.None,
            TaskContinuationOptions.ExecuteSynchronously,
            TaskScheduler.Default);
    }

    public void Abandon(OperationId operation)
    {
        if (!_open.TryGetValue(operation, out var request))
        {
            return;
        }

        if (_abandoned.Count < MaxAbandonedRequests)
        {
            _abandoned.Add(operation);
        }
        else
        {
            request.Cancellation.Cancel();
        }
    }

    private void Run(Instant end, CancellationToken cancellationToken)
    {
        while (Host.NextDue is not null || _open.Count > 0)
        {
            cancellationToken.ThrowIfCancellationRequested();
            while (_completions.TryTake(out var completion))
            {
                Complete(completion.Operation, completion.At);
            }

            var now = _clock.Now;
            if (now >= end)
            {
                return;
            }

            var next = Host.NextDue is { } due && due < end ? due : end;
            if (next <= now)
            {
                Host.RunNext(now);
            }
            else
            {
                _completions.Wait(next - now);
            }
        }
    }

    private void Complete(OperationId operation, Instant at)
    {
        _open.Remove(operation, out var request);
        _abandoned.Remove(operation);
        request.Cancellation.Dispose();
        if (request.Result.Exception is { InnerException: { } error })
        {
            ExceptionDispatchInfo.Throw(error);
        }

        Host.Receive(operation, request.Result.Result, at);
    }

    private readonly record struct OpenRequest(Task<SendResult> Result, CancellationTokenSource Cancellation);
}
