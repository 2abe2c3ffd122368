using DynamoKv.Web.Live;
using DynamoKv.Web.Live.Overload;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Api.Data;

/// <summary>
/// Sends the consecutive steps of one HTTP request, such as the read and the put of a conditional write. Only the first
/// step waits for capacity, so the whole request waits at most for one timeout, and is not refused halfway.
/// </summary>
internal sealed class MultiStepClient(LocalDataClient local) : IDataClient
{
    private ClientResponse? _firstResponse;

    public HashRing Ring => local.Ring;

    public IOperationObserver? OperationObserver => local.OperationObserver;

    /// <summary>Wraps the client if its requests wait for the local node's limiter.</summary>
    /// <param name="timeout">The HTTP request's timeout, if its first step may have another one.</param>
    public static IDataClient For(IDataClient client, TimeSpan? timeout = null) =>
        client is LocalDataClient { Capacity: CapacitySource.Queue } local
            ? new MultiStepClient(local.With(CapacitySource.Queue, timeout))
            : client;

    public async Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation) =>
        _firstResponse switch
        {
            null => _firstResponse = await local.SubmitAsync(request, cancellation),
            ClientResponse.Overloaded refusal => refusal,
            _ => await local.With(CapacitySource.EarlierStep).SubmitAsync(request, cancellation),
        };
}
