// Passes requests through the limiter to the node in this process.
using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Live.Overload;

/// <summary>How a request gets its share of the node's capacity.</summary>
internal enum CapacitySource
{
    /// <summary>The request waits for its turn.</summary>
    Queue,

    /// <summary>The request follows an earlier step of the same HTTP request, which has already waited.</summary>
    EarlierStep,

    /// <summary>The caller holds the capacity, as a stream does for its lines.</summary>
    Caller,
}

/// <summary>Submits client requests to the local node as its <see cref="WorkLimiter"/> allows. Thread-safe.</summary>
internal sealed class LimitedRequestSender(INodeHost host, WorkLimiter limiter, IOperationObserver? observer)
{
    /// <summary>Returns <see cref="ClientResponse.Overloaded"/> if the request could not start in time.</summary>
    /// <exception cref="NodeBusyException">The queue of large puts is full. The put was not attempted.</exception>
    /// <param name="maxWait">The longest wait for capacity, or null for the request's own timeout.</param>
    /// <remarks>A caller that holds the capacity waits for the node, so that it releases none too early.</remarks>
    public Task<ClientResponse> SubmitAsync(
        ClientRequest request, CapacitySource source, TimeSpan? maxWait, CancellationToken cancellation) =>
        source == CapacitySource.Caller
            ? SendAsync(request, WorkLane.Stream, cancellation)
            : AdmitAndSendAsync(request, source, maxWait, cancellation).WaitAsync(cancellation);

    private async Task<ClientResponse> AdmitAndSendAsync(
        ClientRequest request, CapacitySource source, TimeSpan? maxWait, CancellationToken cancellation)
    {
        var bytes = limiter.Weights.EstimateBytes(request);
        var (lane, weight) = (SelectLane(request, bytes), WorkWeights.FromBytes(bytes));
        if (source == CapacitySource.EarlierStep && lane == WorkLane.Small)
        {
            limiter.AcquireImmediately(lane, weight);
        }
        else if (!limiter.TryAcquire(lane, weight))
        {
            var arrivedAt = limiter.Now;
            if (await WaitAsync(request, lane, bytes, maxWait, cancellation) is not { } granted)
            {
                return Refuse(request, limiter.Now - arrivedAt);
            }

            weight = granted;
        }

        try
        {
            return await SendAsync(request, lane, cancellation);
        }
        finally
        {
            limiter.Release(lane, weight);
        }
    }

    // A write that starts late could replace a newer one, so a request waits at most for its timeout. Refusing a large
    // put makes its client upload it again, so the node's default timeout does not apply to its wait.
    private Task<int?> WaitAsync(
        ClientRequest request, WorkLane lane, int bytes, TimeSpan? maxWait, CancellationToken cancellation)
    {
        var isLargePut = lane == WorkLane.LargePut;
        var work = new WaitingWork(
            lane, () => WorkWeights.FromBytes(limiter.Weights.EstimateBytes(request)), isLargePut ? bytes : 0);
        var defaultTimeout = isLargePut ? Timeout.InfiniteTimeSpan : host.Options.RequestTimeout;
        return limiter.WaitAsync(work, maxWait ?? request.Options.Timeout ?? defaultTimeout, cancellation);
    }

    // Cancellation prevents the start. After that, the task ends only when the node responds, so that a client which
    // disconnects does not free capacity that its request still uses.
    private async Task<ClientResponse> SendAsync(ClientRequest request, WorkLane lane, CancellationToken cancellation)
    {
        var startedAt = limiter.Now;
        var response = await OperationTracing.SubmitAsync(host, request.Kind, operation =>
        {
            cancellation.ThrowIfCancellationRequested();
            return request with { Operation = operation };
        });
        var readsFirst = request is ClientRequest.Delete { Context: null } or ClientRequest.Put { OnlyIfAbsent: true };
        limiter.RecordResponse(request.Key, startedAt, response, readsFirst, lane);
        return response;
    }

    private ClientResponse.Overloaded Refuse(ClientRequest request, TimeSpan waited)
    {
        var refusal = new ClientResponse.Overloaded(
            new OperationId(host.Id, 0), host.Id, Participation.None, limiter.Status.Limit);
        observer?.Answered(request.Kind, refusal, waited);
        return refusal;
    }

    private static WorkLane SelectLane(ClientRequest request, int bytes) =>
        bytes < WorkWeights.LargeValueBytes ? WorkLane.Small
        : request.Kind == OperationKind.Put ? WorkLane.LargePut
        : WorkLane.LargeGet;
}
