using System.Diagnostics.CodeAnalysis;
using DynamoKv.Engine.Networking.Faults;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Links;
using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;

namespace DynamoKv.Engine.Networking;

/// <summary>
/// Authenticates inbound connections, rejects a second process that uses a running node's ID, and records the
/// addresses that peers advertise. Thread-safe.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "The semaphore never creates a wait handle.")]
internal sealed class InboundHandshakes(
    TransportContext context, AddressBook addresses, PeerConnector dialer, OutboundLinks links)
{
    private readonly SemaphoreSlim _handshakeSlots = new(context.Options.MaxGreetings, context.Options.MaxGreetings);

    /// <summary>Performs the server side of the handshake.</summary>
    /// <exception cref="RpcException">The peer was rejected.</exception>
    public async Task<Hello> AcceptAsync(
        IAsyncStreamReader<WireFrame> input, IServerStreamWriter<WireFrame> output, CancellationToken cancellation)
    {
        if (!await _handshakeSlots.WaitAsync(0, cancellation).ConfigureAwait(false))
        {
            throw HandshakeResponder.CreateRejection(
                StatusCode.ResourceExhausted, $"{context.Self} has too many handshakes in progress. Try again.");
        }

        try
        {
            using var timeout = new LinkedTimeout(context.Options.ConnectWithin, context.Time, cancellation);
            var responder = new HandshakeResponder(context.Identity);
            var peer = await responder.AuthenticateAsync(input, output, timeout.Token).ConfigureAwait(false);
            if (context.Identity.Guard?.Admit(peer.Hello.Sender, peer.Credentials, isInbound: true) is { } rejection)
            {
                await responder.SendWelcomeAsync(peer, output, [], timeout.Token).ConfigureAwait(false);
                throw rejection;
            }

            await CheckIdentityAsync(peer, timeout.Token).ConfigureAwait(false);
            RecordAddresses(peer);
            await responder.SendWelcomeAsync(peer, output, addresses.All, timeout.Token).ConfigureAwait(false);
            return peer.Hello;
        }
        catch (RpcException error) when (error.StatusCode != StatusCode.Unavailable) // A disconnect is not a rejection.
        {
            var isDuplicate = error.StatusCode == StatusCode.AlreadyExists;
            context.Monitor.ReportInboundRejected(
                isDuplicate ? TransportNoticeKind.Twin : TransportNoticeKind.CallerRefused, error.Status.Detail);
            throw;
        }
        finally
        {
            _handshakeSlots.Release();
        }
    }

    private RpcException RejectDuplicate(AuthenticatedPeer caller, string runningAt)
    {
        var node = caller.Hello.Sender;
        var callerAt = DuplicateProcessTracker.FormatAddress(caller.Credentials.ClientAddress, caller.Hello.Process);
        context.Duplicates.RecordPair(node, runningAt, callerAt);
        return HandshakeResponder.CreateRejection(
            StatusCode.AlreadyExists,
            $"Another process with the node ID {node} is already running at {runningAt}. "
            + "Stop that process, or give this node a different ID.");
    }

    // The peer has proven that it knows the secret, but another process may be using the same node ID.
    private async Task CheckIdentityAsync(AuthenticatedPeer caller, CancellationToken cancellation)
    {
        var peer = caller.Hello;
        if (context.Faults.IsBlocked(peer.Sender, LinkDirections.Incoming))
        {
            throw HandshakeResponder.CreateRejection(
                StatusCode.Unavailable, $"An injected fault is blocking traffic from {peer.Sender}.");
        }

        var isSelf = peer.Sender == context.Self;
        if (isSelf && !peer.Process.IsSameInstance(context.Identity.Process))
        {
            throw RejectDuplicate(caller, context.OwnAddresses);
        }

        if (isSelf && peer.ConnectionPurpose == ConnectionPurpose.Messages)
        {
            throw HandshakeResponder.CreateRejection(StatusCode.InvalidArgument, $"{context.Self} tried to connect to itself.");
        }

        if (!isSelf && peer.ConnectionPurpose != ConnectionPurpose.Probe && addresses.Find(peer.Sender) is { } previous
            && previous != peer.Process.Address
            && await FindOtherProcessAsync(peer, previous, cancellation).ConfigureAwait(false) is { } runningAt)
        {
            throw RejectDuplicate(caller, runningAt);
        }
    }

    /// <summary>Returns the addresses of another process that responds with the peer's ID, or null.</summary>
    private async Task<string?> FindOtherProcessAsync(Hello peer, string address, CancellationToken cancellation)
    {
        try
        {
            using var call = await dialer.ConnectAsync(address, ConnectionPurpose.Probe, peer.Sender, cancellation)
                .WaitAsync(context.Options.ConnectWithin / 3, context.Time, cancellation).ConfigureAwait(false);
            var running = call.Stream.ServerChallenge.Process with { Address = address };
            return running.IsSameInstance(peer.Process)
                ? null
                : DuplicateProcessTracker.FormatAddress(call.Stream.Welcome.ClientAddress, running);
        }
        catch (Exception error) when (TransportErrors.IsNetworkFailure(error) && !cancellation.IsCancellationRequested)
        {
            return null;
        }
    }

    private void RecordAddresses(AuthenticatedPeer peer)
    {
        var (sender, process) = (peer.Hello.Sender, peer.Hello.Process);
        if (peer.Hello.ConnectionPurpose == ConnectionPurpose.Probe || sender == context.Self)
        {
            return;
        }

        if (process.Address.Length > 0)
        {
            addresses.RecordSelfReported(sender, process.Address, process.StartedAt);
        }

        addresses.MergeReported(peer.Credentials.KnownAddresses, context.Self);
        links.Find(sender)?.RetryNow(process.StartedAt);
    }
}
