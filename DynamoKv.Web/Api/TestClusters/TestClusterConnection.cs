using System.Net.Sockets;
using DynamoKv.Engine.DataApi;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Sessions.Simulation;
using Microsoft.AspNetCore.Connections.Features;

namespace DynamoKv.Web.Api.TestClusters;

/// <summary>Submits the operations of one HTTP request to a test cluster, and closes the connection if one is lost.</summary>
internal sealed class TestClusterConnection(HttpContext http, IRingProvider rings, TestClusterSession cluster, NodeId? via)
    : IDataClient, IConditionalWriteClient
{
    // The segments of /api/v1/runs/{run}.
    private const int RunSegments = 4;

    private readonly string _user = TestClusterMiddleware.GetUser(http);
    private UserTurns.Turn? _turn;
    private int _batchLines;
    private bool _hasOnlyTurn;
    private volatile bool _isClosed;

    public HashRing Ring => rings.Ring;

    /// <summary>
    /// Makes simulated time pass before the client receives an error that it may retry, applies the faults of the
    /// response, and reports a request that could have raced without a turn.
    /// </summary>
    public static void WatchResponse(HttpContext http, TestClusterSession cluster) => http.Response.OnStarting(() =>
    {
        var (response, user) = (http.Response, TestClusterMiddleware.GetUser(http));
        if (response.StatusCode >= StatusCodes.Status500InternalServerError)
        {
            cluster.AdvanceAfterError(
                int.TryParse(response.Headers.RetryAfter, CultureInfo.InvariantCulture, out var seconds)
                    ? TimeSpan.FromSeconds(seconds)
                    : TestCluster.DefaultRetryDelay);
        }
        else if (response.StatusCode == StatusCodes.Status412PreconditionFailed
            && UnappliedWrite.IsWrite(http.Request)
            && cluster.TakeRejectedWriteLoss(user))
        {
            Close(http, cluster);
        }

        if (http.Features.Get<TestClusterConnection>() is { } connection)
        {
            return connection.DelayResponseAsync();
        }

        if (CouldRace(http))
        {
            cluster.RecordGap(new(OrderGapKind.NoTurn, user, DescribeRoute(http)));
        }

        return Task.CompletedTask;
    });

    /// <summary>Takes one turn for all of the request's operations, which then complete synchronously.</summary>
    /// <param name="target">What the request concerns, such as a prefix.</param>
    public async Task TakeOnlyTurnAsync(string target = "")
    {
        await TakeTurnAsync($"{DescribeRoute(http)} {target}".TrimEnd());
        _turn!.Extend();
        _hasOnlyTurn = true;
    }

    /// <summary>Takes one turn for a request whose keys real nodes handle separately.</summary>
    public async Task TakeBulkTurnAsync()
    {
        await TakeOnlyTurnAsync();
        cluster.RecordGap(new(OrderGapKind.OneTurn, _user, DescribeRoute(http)));
    }

    /// <summary>Announces the next line of a batch. The lines beyond the limit share the turn before them.</summary>
    public void BeginBatchLine()
    {
        if (!_hasOnlyTurn && ++_batchLines > UserTurns.MaxBatchLines && _turn is not null)
        {
            _hasOnlyTurn = true;
            cluster.RecordGap(new(OrderGapKind.LargeBatch, _user, DescribeRoute(http)));
        }
    }

    /// <summary>Adds a listing or an export to the story.</summary>
    /// <param name="action">What the user does, as in "lists the keys".</param>
    public void RecordListing(string action) => cluster.AddNote(WorldNoteKind.Listing, $"{_user} {action}.");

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
            await TakeTurnAsync($"{request.Kind.ToString().ToUpperInvariant()} {request.Key.Text}");
        }

        var response = cluster.Send(_user, via, request, steps);
        _turn!.Extend();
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

    // Only the routes that describe the cluster or control the test are known to be independent of the data.
    private static bool CouldRace(HttpContext http) =>
        http.Response.StatusCode is < StatusCodes.Status400BadRequest or StatusCodes.Status404NotFound
        && http.GetEndpoint()?.Metadata.GetMetadata<ApiOperationName>()?.Tag is var tag
        && tag != ApiTag.Cluster && tag != ApiTag.Runs;

    // The name of the run differs between the runs of a hunt, and the program has not written it.
    private static string DescribeRoute(HttpContext http) =>
        $"{http.Request.Method} /{http.Request.Path.Value!.Split('/', RunSegments + 2)[^1]}";

    // The last turn ends with the response, because an error response makes simulated time pass.
    private async Task TakeTurnAsync(string request)
    {
        _turn?.Dispose();
        _turn = await cluster.TakeTurnAsync(_user, request, http.RequestAborted);
        http.Response.RegisterForDispose(_turn);
        http.Features.Set(this);
    }

    private async Task DelayResponseAsync()
    {
        try
        {
            http.Response.RegisterForDispose(await cluster.DelayResponseAsync(_turn!, http.RequestAborted));
        }
        catch (OperationCanceledException)
        {
            // The client has stopped waiting for the response.
        }
    }
}
