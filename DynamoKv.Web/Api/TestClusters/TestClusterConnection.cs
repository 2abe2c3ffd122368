using System.Net.Sockets;
using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Sessions.Simulation;
using Microsoft.AspNetCore.Connections.Features;

namespace DynamoKv.Web.Api.TestClusters;

/// <summary>Submits the operations of one HTTP request to a test cluster, and closes the connection if one is lost.</summary>
internal sealed class TestClusterConnection(HttpContext http, IRingProvider rings, TestClusterSession cluster, NodeId? via)
    : IDataClient, IConditionalWriteClient
{
    private readonly string _user = TestClusterMiddleware.GetUser(http);
    private UserTurns.Turn? _turn;
    private bool _hasOnlyTurn;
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
            && UnappliedWrite.IsWrite(http.Request)
            && cluster.TakeRejectedWriteLoss(TestClusterMiddleware.GetUser(http)))
        {
            Close(http, cluster);
        }

        return Task.CompletedTask;
    });

    /// <summary>Takes one turn for all of the request's operations, which then complete synchronously.</summary>
    public async Task TakeOnlyTurnAsync()
    {
        await TakeTurnAsync();
        _turn!.Extend();
        _hasOnlyTurn = true;
    }

    public Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation) =>
        SendAsync(request, steps: null, cancellation);

    public Task<ClientResponse> SubmitNextAsync(ConditionalWriteSteps steps, CancellationToken cancellation) =>
        SendAsync(steps.Next!, steps, cancellation);

    private async Task<ClientResponse> SendAsync(
        ClientRequest request, ConditionalWriteSteps? steps, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();

        // The server reports an abort asynchronously, so the flag keeps the later lines of a batch from racing with it.
        if (_isClosed)
        {
            throw new ConnectionClosedException();
        }

        // As on a real cluster, another user can write between the read and the write of a conditional put.
        if (!_hasOnlyTurn)
        {
            await TakeTurnAsync();
        }

        var response = cluster.Send(_user, via, request, steps);
        _turn!.Extend(request);
        if (response is null)
        {
            _isClosed = true;
            Close(http, cluster);
        }

        return response ?? throw new ConnectionClosedException();
    }

    // An abort alone resets the connection. HTTP/2 shares its socket with other requests, so it resets only the stream.
    private static void Close(HttpContext http, TestClusterSession cluster)
    {
        if (!cluster.TakeIsReset(TestClusterMiddleware.GetUser(http)) && !HttpProtocol.IsHttp2(http.Request.Protocol))
        {
            try
            {
                http.Features.Get<IConnectionSocketFeature>()?.Socket.Shutdown(SocketShutdown.Send);
            }
            catch (Exception closed) when (closed is SocketException or ObjectDisposedException)
            {
                // The client has already disconnected.
            }
        }

        http.Abort();
    }

    // The last turn ends with the response, because an error response makes simulated time pass.
    private async Task TakeTurnAsync()
    {
        _turn?.Dispose();
        _turn = await cluster.TakeTurnAsync(_user, http.RequestAborted);
        http.Response.RegisterForDispose(_turn);
    }
}
