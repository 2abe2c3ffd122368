using System.Runtime.InteropServices;
using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Live.Overload;

namespace DynamoKv.Web.Api.Batch;

/// <summary>
/// Executes batch operations concurrently, except that operations on the same key run in order. Otherwise, two puts in
/// one batch would be concurrent writes. Operations start in request order, and only one caller may start them at a
/// time.
/// </summary>
/// <param name="maxInFlight">The maximum number of operations in flight.</param>
/// <param name="limiter">The limiter shared by all requests to the node, or null for no limit.</param>
/// <param name="authorizer">Checks each line again when it starts.</param>
/// <param name="localHost">The node behind the client, if it runs in this process.</param>
internal sealed class BatchExecutor(
    IDataClient client, int maxInFlight, WorkLimiter? limiter, BatchAuthorizer authorizer, INodeHost? localHost = null)
{
    private readonly List<DirectRequest> _pendingDirectRequests = [];
    private readonly RecentBatchLineIndex _recentLines = new(maxInFlight);
    private readonly Lock _gate = new();
    // The capacity held by operations that are waiting for an earlier operation on the same key.
    private int _heldWeight;
    private bool _isStopped;

    public async ValueTask StartAsync(BatchChunk chunk, CancellationToken cancellation)
    {
        if (limiter is not null && chunk.Weight > 0)
        {
            await limiter.AcquireForStreamAsync(chunk.Weight, cancellation);
        }

        StartChunk(chunk);
    }

    /// <summary>Completes one operation at a time, in place of <see cref="StartAsync"/>.</summary>
    /// <param name="chunk">The operations.</param>
    /// <param name="beginLine">Runs before each operation.</param>
    public async Task RunInOrderAsync(BatchChunk chunk, Action beginLine)
    {
        foreach (var pending in chunk.Operations)
        {
            if (pending.Line is { } line)
            {
                beginLine();
                await SubmitAsync(pending, line);
            }
        }
    }

    /// <summary>Stops the batch and releases its capacity. Operations that have not started are abandoned.</summary>
    public void Stop()
    {
        lock (_gate)
        {
            limiter?.Release(WorkLane.Stream, _heldWeight);
            (_isStopped, _heldWeight) = (true, 0);
        }
    }

    /// <summary>Operations that the local node can handle directly are submitted in one call.</summary>
    private void StartChunk(BatchChunk chunk)
    {
        var now = limiter?.Now;
        foreach (var pending in chunk.Operations)
        {
            if (pending.Line is not { } line)
            {
                continue;
            }

            pending.Limiter = limiter;
            if (_recentLines.Add(line.Key, pending) is { } previous && TryQueueBehind(previous, pending))
            {
                continue;
            }

            if (CanSubmitDirectly(line))
            {
                PrepareDirectRequest(pending, now);
                _pendingDirectRequests.Add(pending);
            }
            else
            {
                SubmitDirectRequests(); // Submit the pending local requests first to preserve request order.
                _ = SubmitAsync(pending, line);
            }
        }

        SubmitDirectRequests();
    }

    /// <summary>
    /// Queues an operation behind the previous operation on the same key. Returns false if that operation has already
    /// completed.
    /// </summary>
    private bool TryQueueBehind(PendingBatchOperation previous, PendingBatchOperation pending)
    {
        lock (_gate)
        {
            if (!previous.TrySetSuccessor(pending, StartQueuedOperation))
            {
                return false;
            }

            var heldWeight = _isStopped ? 0 : pending.Weight - pending.InheritedWeight;
            _heldWeight += heldWeight;
            // Release capacity while the operation waits. Otherwise, a single hot key would throttle all other batches.
            limiter?.Release(WorkLane.Stream, pending.Weight - heldWeight);
            return true;
        }
    }

    private void SubmitDirectRequests()
    {
        if (_pendingDirectRequests.Count > 0)
        {
            localHost!.Submit(CollectionsMarshal.AsSpan(_pendingDirectRequests));
            _pendingDirectRequests.Clear();
        }
    }

    /// <summary>
    /// Starts an operation after its predecessor has completed. This method can run on the node's event loop, so it
    /// must not block.
    /// </summary>
    private void StartQueuedOperation(PendingBatchOperation pending)
    {
        lock (_gate)
        {
            if (_isStopped)
            {
                return;
            }

            _heldWeight -= pending.Weight - pending.InheritedWeight;
        }

        limiter?.AcquireImmediately(WorkLane.Stream, pending.InheritedWeight);
        if (CanSubmitDirectly(pending.Line!))
        {
            PrepareDirectRequest(pending, limiter?.Now);
            localHost!.Submit([pending]);
        }
        else
        {
            SubmitOnThreadPool(pending);
        }
    }

    private void PrepareDirectRequest(PendingBatchOperation pending, TimeSpan? now)
    {
        pending.SubmittedAt = now;
        pending.Resubmit = pending.Line!.IsDeleteWithoutContext ? SubmitOnThreadPool : null;
    }

    private void SubmitOnThreadPool(PendingBatchOperation pending) => ThreadPool.UnsafeQueueUserWorkItem(
        static state => _ = state.Executor.SubmitAsync(state.Pending, state.Pending.Line!),
        (Executor: this, Pending: pending), preferLocal: false);

    private bool CanSubmitDirectly(BatchLine line) =>
        line.Conditions is null && localHost is not null && !OperationTracing.IsEnabled && authorizer.Allows(line);

    // A started operation runs to completion even if the client disconnects, so no cancellation token is needed.
    private async Task SubmitAsync(PendingBatchOperation pending, BatchLine line)
    {
        if (authorizer.FindDenial(line) is { } denial)
        {
            pending.Answer(denial);
            return;
        }

        try
        {
            var request = line.ToClientRequest(default);
            var (response, failure) = line.Conditions is { } conditions
                ? await ConditionalWrite.SubmitAsync(client, request, conditions, CancellationToken.None)
                : (await client.SubmitAsync(request, CancellationToken.None), null);
            if (failure is null)
            {
                pending.Answer(response);
            }
            else
            {
                pending.Answer(BatchResponseFactory.FromResponse(line, response) with { Error = failure });
            }
        }
        catch (Exception problem)
        {
            pending.Fail(problem);
        }
    }
}
