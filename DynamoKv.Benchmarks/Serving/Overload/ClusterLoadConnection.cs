using System.Diagnostics;

namespace DynamoKv.Benchmarks.Serving.Overload;

/// <summary>A connection to one node that counts the outcome of each operation.</summary>
internal sealed class ClusterLoadConnection : IDisposable
{
    // Much longer than a node's own timeout, so that the node decides the outcome.
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(60);

    // A round starts with a jump in load. The limit can take one timeout of 1 s to see it, and the requests that have
    // started by then end within another.
    private static readonly TimeSpan AdaptedAfter = TimeSpan.FromSeconds(2);
    private static readonly byte[] HealthCheck = LoadRequests.BuildBareGet("/health/ready");

    private readonly LoadConnection _connection;
    private readonly ClusterLoad _load;
    private readonly LoadRequestFactory _buildRequest;
    private long? _requestNumber;
    private (OutcomeCounts Counts, TimeSpan? RetryAfter) _outcome;

    public ClusterLoadConnection(int port, ClusterLoad load) =>
        (_connection, _load, _buildRequest) = (new LoadConnection(port, Read), load, load.CreateFactory());

    public OutcomeCounts Counts { get; private set; }

    /// <summary>The outcomes that arrived after the work limit had time to adapt to the load.</summary>
    public OutcomeCounts AdaptedCounts { get; private set; }

    public List<int> LatenciesMicroseconds { get; } = [];

    public TimeSpan LastResponseAt { get; private set; }

    /// <summary>Connects, and waits for a response to be sure that the node has accepted the connection.</summary>
    public async ValueTask OpenAsync() => await _connection.SendAsync(HealthCheck, RequestTimeout);

    /// <summary>Sends one request, and returns the response's Retry-After delay, if any.</summary>
    public async ValueTask<TimeSpan?> SendAsync(long number, Stopwatch watch)
    {
        _requestNumber = number;
        _outcome = (new OutcomeCounts { Other = _load.OperationsPerRequest }, null);
        var request = _buildRequest(number);
        var sentAt = watch.Elapsed;
        await _connection.SendAsync(request, RequestTimeout);
        (LastResponseAt, Counts) = (watch.Elapsed, Counts.Add(_outcome.Counts));
        AdaptedCounts = LastResponseAt > AdaptedAfter ? AdaptedCounts.Add(_outcome.Counts) : AdaptedCounts;
        LatenciesMicroseconds.Add((int)(LastResponseAt - sentAt).TotalMicroseconds);
        return _outcome.RetryAfter;
    }

    public void Dispose() => _connection.Dispose();

    private int? Read(Span<byte> received)
    {
        if (!HttpResponses.TryRead(received, out var reply))
        {
            return null;
        }

        if (_requestNumber is { } number)
        {
            _outcome = (OutcomeCounts.Of(reply, _load.OperationsPerRequest), reply.RetryAfter);
            _load.OnReply?.Invoke(number, reply);
        }

        return (int)_outcome.Counts.Succeeded;
    }
}
