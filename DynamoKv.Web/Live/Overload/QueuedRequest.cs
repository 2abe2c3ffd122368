using DynamoKv.Engine.Hosting;

namespace DynamoKv.Web.Live.Overload;

/// <summary>
/// A single request that has to wait for capacity. It starts on the thread that frees the capacity, and reports its
/// latency and releases the capacity on the node's event loop.
/// </summary>
/// <remarks>
/// Under overload, the thread pool is busy with requests that will be refused. Its delay must neither count as the
/// cluster's latency nor leave capacity idle, because a lower rate causes even more refusals.
/// </remarks>
internal sealed class QueuedRequest(INodeHost host, WorkLimiter limiter, ClientRequest request, WorkLane lane)
    : DirectRequest
{
    private readonly TaskCompletionSource<ClientResponse> _response =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private TimeSpan _startedAt;
    private int _weight;

    public Task<ClientResponse> Response => _response.Task;

    /// <inheritdoc/>
    public override OperationKind Kind => request.Kind;

    /// <summary>Submits the request, which takes over the granted weight.</summary>
    public void Start(int weight)
    {
        (_weight, _startedAt) = (weight, limiter.Now);
        host.Submit([this]);
    }

    /// <inheritdoc/>
    public override ClientRequest Named(OperationId operation) => request with { Operation = operation };

    /// <inheritdoc/>
    public override void Answer(ClientResponse response)
    {
        limiter.RecordResponse(request, _startedAt, response, lane);
        limiter.Release(lane, _weight);
        _response.SetResult(response);
    }

    /// <inheritdoc/>
    public override void Fail(Exception why)
    {
        limiter.Release(lane, _weight);
        _response.SetException(why);
    }
}
