// The connector that opens authenticated peer connections, and the types that it takes and returns.
using System.Security.Authentication;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>Opens authenticated connections to peers and records the addresses that they report.</summary>
internal sealed class PeerConnector(TransportContext context, AddressBook addressBook)
{
    /// <summary>Connects to a node address and performs the handshake.</summary>
    /// <param name="receiver">The expected peer, or null to accept any peer.</param>
    /// <param name="cancellation">Closes the connection, even after this method returns.</param>
    /// <exception cref="HandshakeException">The address is not allowed or the peer is not accepted.</exception>
    /// <exception cref="RpcException">The peer is unreachable or too old, or rejected this node.</exception>
    /// <exception cref="TimeoutException">The connect timeout expired.</exception>
    public Task<OutgoingPeerConnection> ConnectAsync(
        string address, ConnectionPurpose purpose, NodeId? receiver, CancellationToken cancellation) =>
        ConnectAsync(new GrpcCall(context.Options), address, purpose, receiver, cancellation);

    /// <summary>Like the other overload, but on the given kind of connection, of which it takes ownership.</summary>
    public async Task<OutgoingPeerConnection> ConnectAsync(
        IPeerCall peerCall, string address, ConnectionPurpose purpose, NodeId? receiver, CancellationToken cancellation)
    {
        if (!addressBook.TryNormalizeAllowed(address, out var normalized))
        {
            peerCall.Dispose();
            throw new HandshakeException(
                $"Cannot connect to {address}. Without a cluster secret, a node can connect only to nodes on the same machine.");
        }

        var (self, options, time) = (context.Identity, context.Options, context.Time);
        using var timeout = new CancellationTokenSource(options.ConnectWithin, time);
        // Disposing the timeout source stops its timer.
        var lifetime = CancellationTokenSource.CreateLinkedTokenSource(cancellation, timeout.Token);
        var hasSeenCertificate = false;
        try
        {
            var call = await peerCall.OpenAsync(normalized, () => hasSeenCertificate = true, lifetime.Token)
                .ConfigureAwait(false);
            var stream = await AuthenticatedPeerStream
                .HandshakeAsync(call, self, purpose, receiver, () => addressBook.All, lifetime.Token).ConfigureAwait(false);
            if (purpose != ConnectionPurpose.Probe)
            {
                RecordAddresses(stream, normalized);
            }

            return new OutgoingPeerConnection(peerCall, stream, lifetime);
        }
        catch (Exception error)
        {
            peerCall.Dispose();
            lifetime.Dispose();
            if (error is RpcException { StatusCode: StatusCode.AlreadyExists } duplicate)
            {
                context.Duplicates.RecordRejection(context.Self, context.OwnAddresses, duplicate.Status.Detail);
            }

            if (timeout.IsCancellationRequested && !cancellation.IsCancellationRequested)
            {
                throw new TimeoutException($"The connection to {normalized} timed out after {options.ConnectWithin.TotalSeconds:0.#} s.", error);
            }

            // With TLS 1.3, a peer that does not trust this node closes the connection without giving a reason.
            if (hasSeenCertificate && !cancellation.IsCancellationRequested && TransportErrors.IsConnectionLoss(error))
            {
                var cause = new AuthenticationException("The peer closed the TLS connection.", error);
                throw new RpcException(new Status(StatusCode.Unavailable, cause.Message, cause));
            }

            throw;
        }
    }

    /// <summary>
    /// Connects, retrying with backoff while the peer has too many handshakes in progress. Retries are safe because no
    /// request has been sent yet.
    /// </summary>
    public async Task<OutgoingPeerConnection> ConnectWithRetryAsync(
        string address, ConnectionPurpose purpose, NodeId? receiver, CancellationToken cancellation)
    {
        var (options, time) = (context.Options, context.Time);
        var startedAt = time.GetTimestamp();
        var backoff = new ReconnectBackoff(options.FirstRest, options.LongestRest, new DeterministicRandom((ulong)startedAt));
        while (true)
        {
            try
            {
                return await ConnectAsync(address, purpose, receiver, cancellation).ConfigureAwait(false);
            }
            catch (RpcException full) when (full.StatusCode == StatusCode.ResourceExhausted)
            {
                var delay = backoff.NextDelay();
                if (time.GetElapsedTime(startedAt) + delay > options.ConnectWithin)
                {
                    throw;
                }

                await Task.Delay(delay, time, cancellation).ConfigureAwait(false);
            }
        }
    }

    private void RecordAddresses(AuthenticatedPeerStream stream, string dialedAddress)
    {
        var (callee, process) = (stream.ServerChallenge.Receiver, stream.ServerChallenge.Process);
        if (callee == context.Self)
        {
            return;
        }

        addressBook.RecordSelfReported(callee, process.Address.Length > 0 ? process.Address : dialedAddress, process.StartedAt);
        addressBook.MergeReported(stream.Welcome.KnownAddresses, context.Self);
    }
}

/// <summary>A connection on which <see cref="PeerConnector"/> can perform the handshake.</summary>
internal interface IPeerCall : IDisposable
{
    /// <summary>Connects to a node address, with the certificate that is current now.</summary>
    /// <param name="onCertificate">Called when the peer has presented its certificate.</param>
    Task<AsyncDuplexStreamingCall<WireFrame, WireFrame>> OpenAsync(
        string address, Action onCertificate, CancellationToken cancellation);
}

/// <summary>Owns an authenticated peer stream, its connection and its cancellation source.</summary>
internal sealed class OutgoingPeerConnection(
    IPeerCall call, AuthenticatedPeerStream stream, CancellationTokenSource lifetime) : IDisposable
{
    public AuthenticatedPeerStream Stream => stream;

    public void Dispose()
    {
        stream.Dispose();
        call.Dispose();
        lifetime.Dispose();
    }
}
