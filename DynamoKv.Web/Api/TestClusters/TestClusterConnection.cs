using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Api.TestClusters;

/// <summary>Submits the operations of one HTTP request to a test cluster, and closes the connection if one is lost.</summary>
internal sealed class TestClusterConnection(HttpContext http, IRingProvider rings, TestClusterSession cluster, NodeId? via)
    : IDataClient
{
    private volatile bool _isClosed;

    public HashRing Ring => rings.Ring;

    /// <summary>Makes simulated time pass before the client receives an error that it may retry.</summary>
    public static void WatchResponse(HttpContext http, TestClusterSession cluster) => http.Response.OnStarting(() =>
    {
        var response = http.Response;
        if (response.StatusCode >= StatusCodes.Status500InternalServerError)
        {
            cluster.AdvanceAfterError(
                int.TryParse(response.Headers.RetryAfter, CultureInfo.InvariantCulture, out var seconds)
                    ? TimeSpan.FromSeconds(seconds)
                    : TestCluster.DefaultRetryDelay);
        }
        else if (response.StatusCode == StatusCodes.Status412PreconditionFailed
            && UnappliedWrite.IsWrite(http.Request) && cluster.TakeRejectedWriteLoss())
        {
            http.Abort();
        }

        return Task.CompletedTask;
    });

    public Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation)
    {
        try
        {
            cancellation.ThrowIfCancellationRequested();
            return Task.FromResult(Submit(request));
        }
        catch (Exception exception)
        {
            return Task.FromException<ClientResponse>(exception);
        }
    }

    // The server reports an abort asynchronously, so the flag keeps the later lines of a batch from racing with it.
    private ClientResponse Submit(ClientRequest request)
    {
        if (!_isClosed && cluster.Send(via, request) is { } response)
        {
            return response;
        }

        if (!_isClosed)
        {
            _isClosed = true;
            http.Abort();
        }

        throw new ConnectionClosedException();
    }
}
