using System.Runtime.CompilerServices;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Links;

namespace DynamoKv.Engine.Networking;

/// <summary>
/// Makes RPCs to other nodes, each on its own connection. Timeouts and network errors surface as
/// <see cref="PeerSilentException"/> for a peer and <see cref="SeedSilentException"/> for an address. Thread-safe.
/// </summary>
internal sealed class PeerRpcClient(TransportContext context, PeerDirectory peers, PeerConnector connector)
{
    private readonly PeerErrorDeduplicator _errorDeduplicator = new();

    public Task<ReadOnlyMemory<byte>> CallPeerAsync(NodeId peer, PeerRequestFrame request, CancellationToken cancellation)
    {
        return RunAsync(peer.Value, peer, CallAsync, cancellation);

        async Task<ReadOnlyMemory<byte>> CallAsync(CancellationToken token)
        {
            using var call = await StartCallAsync(peer, request, token).ConfigureAwait(false);
            return await ReadResponseAsync(call, token).ConfigureAwait(false);
        }
    }

    public Task<ReadOnlyMemory<byte>> CallSeedAsync(
        string address, PeerRequestFrame request, CancellationToken cancellation)
    {
        return RunAsync(address, null, CallAsync, cancellation);

        async Task<ReadOnlyMemory<byte>> CallAsync(CancellationToken token)
        {
            var nodeAddress = await peers.ResolveNodePortAsync(address, token).ConfigureAwait(false);
            using var call = await connector.ConnectAsync(nodeAddress, ConnectionPurpose.Question, null, token).ConfigureAwait(false);
            await WriteRequestAsync(call, request, token).ConfigureAwait(false);
            return await ReadResponseAsync(call, token).ConfigureAwait(false);
        }
    }

    /// <summary>Makes a streaming RPC. The timeout applies only until the request has been sent.</summary>
    public async IAsyncEnumerable<ReadOnlyMemory<byte>> StreamAsync(
        NodeId peer, PeerRequestFrame request, [EnumeratorCancellation] CancellationToken cancellation)
    {
        using var stream = CancellationTokenSource.CreateLinkedTokenSource(cancellation, context.Tasks.ShutdownToken);
        using var call = await RunAsync(
            peer.Value, peer, _ => StartCallAsync(peer, request, stream.Token), cancellation).ConfigureAwait(false);
        var reader = new PeerResponseReader(context.Options.MaxAnswerBytes);
        while (true)
        {
            ReadOnlyMemory<byte>? response;
            try
            {
                response = await reader.ReadNextAsync(call.Stream, stream.Token).ConfigureAwait(false);
            }
            catch (Exception error) when (TransportErrors.IsNetworkFailure(error))
            {
                cancellation.ThrowIfCancellationRequested();
                throw new PeerSilentException(peer, TransportErrors.Describe(peer.Value, error));
            }

            if (response is not { } bytes)
            {
                yield break;
            }

            yield return bytes;
        }
    }

    /// <summary>Performs a handshake with the node at a server address and returns the node's ID.</summary>
    /// <param name="advertised">A node address to try before the server address, or null.</param>
    public Task<NodeId> IdentifyAsync(string address, string? advertised, CancellationToken cancellation)
    {
        return RunAsync(address, null, TryAddressesAsync, cancellation);

        async Task<NodeId> TryAddressesAsync(CancellationToken token)
        {
            try
            {
                if (advertised is not null)
                {
                    return await HandshakeAsync(advertised, token).ConfigureAwait(false);
                }
            }
            catch (Exception error) when (TransportErrors.IsNetworkFailure(error) && !token.IsCancellationRequested)
            {
                // The advertised address failed, so fall back to the server address.
            }

            var nodeAddress = await peers.ResolveNodePortAsync(address, token).ConfigureAwait(false);
            return await HandshakeAsync(nodeAddress, token).ConfigureAwait(false);
        }
    }

    private async Task<NodeId> HandshakeAsync(string address, CancellationToken token)
    {
        using var call = await connector.ConnectAsync(address, ConnectionPurpose.Introduction, null, token).ConfigureAwait(false);
        return call.Stream.ServerChallenge.Receiver;
    }

    private async Task<OutgoingPeerConnection> StartCallAsync(NodeId peer, PeerRequestFrame request, CancellationToken cancellation)
    {
        var address = await peers.ResolveAsync(peer, 0, cancellation).ConfigureAwait(false);
        var call = await connector.ConnectWithRetryAsync(address, ConnectionPurpose.Question, peer, cancellation)
            .ConfigureAwait(false);
        try
        {
            await WriteRequestAsync(call, request, cancellation).ConfigureAwait(false);
            return call;
        }
        catch
        {
            call.Dispose();
            throw;
        }
    }

    private Task WriteRequestAsync(OutgoingPeerConnection call, PeerRequestFrame request, CancellationToken cancellation)
    {
        context.Monitor.CountRpcSent();
        return call.Stream.SendAndCompleteAsync(request.ToFrame(), cancellation);
    }

    private async Task<ReadOnlyMemory<byte>> ReadResponseAsync(OutgoingPeerConnection call, CancellationToken cancellation) =>
        await new PeerResponseReader(context.Options.MaxAnswerBytes).ReadNextAsync(call.Stream, cancellation)
            .ConfigureAwait(false)
        ?? throw new HandshakeException(
            $"{call.Stream.ServerChallenge.Receiver} closed the connection without responding.");

    // Applies the RPC timeout and translates errors. The target is the peer's ID, or an address if the peer is null.
    private async Task<T> RunAsync<T>(
        string target, NodeId? peer, Func<CancellationToken, Task<T>> operation, CancellationToken cancellation)
    {
        var limit = context.Options.AnswerWithin;
        using var timeout = new LinkedTimeout(limit, context.Time, cancellation, context.Tasks.ShutdownToken);
        try
        {
            var result = await operation(timeout.Token).ConfigureAwait(false);
            _errorDeduplicator.ClearError(target);
            return result;
        }
        catch (Exception error) when (TransportErrors.IsNetworkFailure(error))
        {
            cancellation.ThrowIfCancellationRequested();
            var message = TransportErrors.Describe(target, error);
            if (TransportErrors.GetNoticeKind(error) is var kind and not TransportNoticeKind.Lost)
            {
                var isRepeat = !_errorDeduplicator.RecordIfChanged(target, message);
                context.Monitor.ReportOutbound(new TransportNotice(kind, null, message), isRepeat);
            }

            message = timeout.HasExpired ? $"{target} did not respond within {limit.TotalSeconds:0.#} s." : message;
            throw peer is { } id
                ? new PeerSilentException(id, message)
                : (Exception)new SeedSilentException(target, message)
                {
                    IsOtherCluster = TransportErrors.IsFromOtherCluster(error),
                    IsTooOld = error is UnsupportedReleaseException,
                };
        }
    }
}
