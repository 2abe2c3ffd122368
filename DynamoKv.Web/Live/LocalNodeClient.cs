using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Live.Overload;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Live;

/// <summary>
/// Submits reads and writes to the node in this process when its <see cref="WorkLimiter"/> allows. Thread-safe, except
/// for the result of <see cref="ForSteps"/>.
/// </summary>
/// <param name="session">Completes deletes of corrupt keys. Null if the sender of the requests does that.</param>
/// <param name="maxFirstWait">The first step's longest wait for capacity, or null for its own timeout.</param>
internal sealed class LocalNodeClient(
    INodeHost host, WorkLimiter limiter, IOperationObserver? observer, LiveSession? session = null,
    LocalNodeClient.Admission admission = LocalNodeClient.Admission.EachRequest, TimeSpan? maxFirstWait = null)
    : IDataClient
{
    private ClientResponse? _firstResponse; // Set only with Admission.FirstStep.

    /// <summary>Which requests wait for the limiter.</summary>
    internal enum Admission
    {
        EachRequest,
        FirstStep,
        None,
    }

    public INodeHost Host => host;

    public WorkLimiter Limiter => limiter;

    public HashRing Ring => host.Ring;

    public IOperationObserver? OperationObserver => observer;

    public LocalNodeClient ForSession(LiveSession owner) => new(host, limiter, observer, owner);

    /// <summary>Returns a client for a stream, which holds each line's capacity until the node responds.</summary>
    public IDataClient ForStream() => new LocalNodeClient(host, limiter, observer, session, Admission.None);

    public IDataClient ForSteps(TimeSpan? timeout) => admission == Admission.EachRequest
        ? new LocalNodeClient(host, limiter, observer, session, Admission.FirstStep, timeout)
        : this;

    /// <summary>Returns <see cref="ClientResponse.Overloaded"/> if the request could not start in time.</summary>
    /// <exception cref="NodeBusyException">The queue of large puts is full. The put was not attempted.</exception>
    public Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation) =>
        _firstResponse switch
        {
            null when admission == Admission.FirstStep => SubmitFirstStepAsync(request, cancellation),
            ClientResponse.Overloaded refusal => Task.FromResult<ClientResponse>(refusal),
            _ => SubmitStepAsync(request, cancellation),
        };

    private async Task<ClientResponse> SubmitFirstStepAsync(ClientRequest request, CancellationToken cancellation) =>
        _firstResponse = await SubmitStepAsync(request, cancellation);

    private Task<ClientResponse> SubmitStepAsync(ClientRequest request, CancellationToken cancellation) =>
        request is ClientRequest.Delete delete && session is not null
            ? CorruptKeyDelete.SubmitAsync(session, delete, StartAsync, cancellation)
            : StartAsync(request, cancellation);

    private Task<ClientResponse> StartAsync(ClientRequest request, CancellationToken cancellation) =>
        admission == Admission.None
            ? SendAsync(request, WorkLane.Stream, cancellation)
            : AdmitAndSendAsync(request, cancellation).WaitAsync(cancellation);

    private async Task<ClientResponse> AdmitAndSendAsync(ClientRequest request, CancellationToken cancellation)
    {
        var bytes = limiter.Weights.EstimateBytes(request);
        var (lane, weight) = (SelectLane(request, bytes), WorkWeights.FromBytes(bytes));
        if (_firstResponse is not null && lane == WorkLane.Small)
        {
            limiter.AcquireImmediately(lane, weight);
        }
        else if (!limiter.TryAcquire(lane, weight))
        {
            cancellation.ThrowIfCancellationRequested();
            var arrivedAt = limiter.Now;

            // A traced request must start in its caller's context, which holds the parent activity.
            var queued = OperationTracing.IsEnabled ? null : new QueuedRequest(host, limiter, request, lane);
            if (await WaitAsync(request, lane, bytes, queued, cancellation) is not { } granted)
            {
                return Refuse(request, limiter.Now - arrivedAt);
            }

            if (queued is not null)
            {
                return await queued.Response;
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
        ClientRequest request, WorkLane lane, int bytes, QueuedRequest? queued, CancellationToken cancellation)
    {
        var isLargePut = lane == WorkLane.LargePut;
        var work = new WaitingWork(
            lane, () => WorkWeights.FromBytes(limiter.Weights.EstimateBytes(request)), isLargePut ? bytes : 0)
        {
            Start = queued is null ? null : queued.Start,
        };
        var defaultTimeout = isLargePut ? Timeout.InfiniteTimeSpan : host.Options.RequestTimeout;
        var maxWait = _firstResponse is null ? maxFirstWait : null;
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
        limiter.RecordResponse(request, startedAt, response, lane);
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
