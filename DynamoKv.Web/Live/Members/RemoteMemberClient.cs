using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Threading.Channels;
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Listings;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Live.Faults;
using DynamoKv.Web.Sessions.Serialization;

namespace DynamoKv.Web.Live.Members;

/// <summary>The client for a member in another process. Each request has its own timeout.</summary>
internal sealed class RemoteMemberClient(NodeId node, IPeerRequestSender questions, LiveOptions options, TimeProvider time) : IMemberClient
{
    /// <summary>
    /// The limit on concurrent forwarded requests. Each request is a separate call, and a node accepts only 32
    /// handshakes at a time.
    /// </summary>
    private const int MaxConcurrentRequests = 16;

    private readonly Channel<bool> _requestSlots = Channel.CreateBounded<bool>(MaxConcurrentRequests);

    private volatile bool _mayHaveLargeRows;

    public NodeId Node => node;

    // One row can hold a hundred large siblings, which take seconds to send.
    public TimeSpan RowTimeout => _mayHaveLargeRows ? options.CommandTimeout : options.RequestTimeout;

    public static string FormatQueueFull(NodeId node) =>
        $"The request was rejected because too many requests are waiting to be forwarded to {node} "
        + $"(the limit is {MaxConcurrentRequests} at a time). Send it directly to {node}.";

    public async Task<MemberReport> GetReportAsync(CancellationToken cancellation)
    {
        var report = await SendRequestAsync<EmptyPeerRequest, MemberReport>(
            PeerRpcMethods.Report, new EmptyPeerRequest(), options.CommandTimeout, cancellation);
        _mayHaveLargeRows = report is { Said.Store.Bytes: > 8 << 20 };
        return report;
    }

    public Task<HostReport> GetHostReportAsync(CancellationToken cancellation) =>
        SendRequestAsync<EmptyPeerRequest, HostReport>(
            PeerRpcMethods.Host, new EmptyPeerRequest(), options.RequestTimeout, cancellation);

    public Task<RowPage> ReadRowsAsync(RowQuery query, CancellationToken cancellation) =>
        SendRequestAsync<RowQuery, RowPage>(PeerRpcMethods.Rows, query, options.CommandTimeout, cancellation);

    public Task<NodeKeyState> GetKeyStateAsync(Key key, CancellationToken cancellation) =>
        SendRequestAsync<PeerKeyRequest, NodeKeyState>(PeerRpcMethods.KeyState, new PeerKeyRequest(key), RowTimeout, cancellation);

    public async Task<IReadOnlyList<TracedStep>> GetKeyEventsAsync(Key key, CancellationToken cancellation) =>
        TraceBatch.Deserialize(await SendRequestAsync<PeerKeyRequest, byte[]>(PeerRpcMethods.Events, new PeerKeyRequest(key), options.RequestTimeout, cancellation)).Steps;

    public Task<IReadOnlyList<TargetHintSummary>> GetHintsAsync(CancellationToken cancellation) =>
        SendRequestAsync<EmptyPeerRequest, IReadOnlyList<TargetHintSummary>>(PeerRpcMethods.Hints, new EmptyPeerRequest(), options.RequestTimeout, cancellation);

    public Task<NodeStorageInfo> GetStorageInfoAsync(CancellationToken cancellation) =>
        SendRequestAsync<EmptyPeerRequest, NodeStorageInfo>(PeerRpcMethods.Storage, new EmptyPeerRequest(), options.RequestTimeout, cancellation);

    public async Task<MerkleNode?> GetMerkleTreeAsync(RingPosition position, int levels, CancellationToken cancellation) =>
        (await SendRequestAsync<PeerMerkleRequest, PeerMerkleResponse>(PeerRpcMethods.Merkle, new PeerMerkleRequest(position, levels), options.RequestTimeout, cancellation)).Root;

    public async Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation)
    {
        // A serializable placeholder ID, which the receiving member replaces.
        var forwarded = request with { Operation = new OperationId(node, 0) };
        var timeout = ((request.Options.Timeout ?? TimeSpan.FromSeconds(1)) * 2) + options.RequestTimeout;
        if (!_requestSlots.Writer.TryWrite(true))
        {
            await WaitForSlotAsync(cancellation);
        }

        try
        {
            return await SendRequestAsync<ClientRequest, ClientResponse>(
                PeerRpcMethods.Request, forwarded, timeout, cancellation);
        }
        finally
        {
            _requestSlots.Reader.TryRead(out _);
        }
    }

    public Task<CommandAnswer> SendCommandAsync(NodeCommand command, CancellationToken cancellation) =>
        SendRequestAsync<NodeCommand, CommandAnswer>(PeerRpcMethods.Command, command, options.CommandTimeout, cancellation);

    public Task<PeerFaultResponse> ApplyFaultAsync(PeerFaultRequest request, CancellationToken cancellation) =>
        SendRequestAsync<PeerFaultRequest, PeerFaultResponse>(PeerRpcMethods.Fault, request, options.RequestTimeout, cancellation);

    public async IAsyncEnumerable<TraceBatch> StreamTraceAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        await foreach (var batch in questions.FollowAsync(node, PeerRpcMethods.Trace, LiveJson.Serialize(new EmptyPeerRequest()), cancellation))
        {
            yield return TraceBatch.Deserialize(batch);
        }
    }

    private async Task WaitForSlotAsync(CancellationToken cancellation)
    {
        using var deadline = new CancellationTokenSource(options.CommandTimeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellation, deadline.Token);
        try
        {
            await _requestSlots.Writer.WriteAsync(true, linked.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new NodeBusyException(FormatQueueFull(node));
        }
    }

    private async Task<TResponse> SendRequestAsync<TRequest, TResponse>(string subject, TRequest request, TimeSpan timeout, CancellationToken cancellation)
    {
        using var deadline = new CancellationTokenSource(timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellation, deadline.Token);
        try
        {
            var response = await questions.AskAsync(node, subject, LiveJson.Serialize(request), linked.Token);
            return LiveJson.Deserialize<PeerReply<TResponse>>(response).Unwrap(node);
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested && !cancellation.IsCancellationRequested)
        {
            throw new PeerSilentException(node, $"{node} did not respond within {timeout.TotalSeconds:0.#} s.");
        }
        catch (Exception error) when (error is JsonException or NotSupportedException)
        {
            throw new PeerSilentException(node, $"The response from {node} could not be parsed. That node may be running a different version.");
        }
    }
}
