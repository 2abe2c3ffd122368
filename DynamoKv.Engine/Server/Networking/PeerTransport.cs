using System.Net.Sockets;
using System.Security.Cryptography;
using DynamoKv.Engine.Networking.Faults;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Links;
using DynamoKv.Engine.Networking.Sockets;
using Grpc.Core;

namespace DynamoKv.Engine.Networking;

/// <summary>
/// Carries messages and RPCs between the nodes of a real cluster. Each peer gets one link of batched messages on a
/// plain socket (docs/adr/0077), and each RPC is a gRPC call. Both start with a handshake in which the two sides prove
/// that they know the cluster secret. Thread-safe.
/// </summary>
/// <remarks>
/// At the address passed to <see cref="Advertise"/>, a listener must offer each socket to <see cref="TryServeAsync"/>,
/// and host <see cref="Service"/> on the others. The transport connects only to members, to seeds that a caller
/// specifies by address, and to nodes that are connected to this one.
/// <para>
/// The encoding of wire.proto is handwritten, because generated classes would copy every key and value.
/// Without TLS, frames after the handshake are neither encrypted nor signed.
/// </para>
/// </remarks>
internal sealed class PeerTransport : ITransport, IPeerRequestSender, ISeedRequestSender, IAsyncDisposable
{
    /// <summary>The maximum frame size. The web server must accept messages of this size.</summary>
    public const int MaxFrameBytes = NodeGrpcService.MaxFrameBytes;

    private readonly TransportContext _context;
    private readonly PeerDirectory _peers;
    private readonly OutboundLinks _links;
    private readonly PeerRpcClient _rpcClient;
    private readonly InboundConnections _inbound;

    /// <summary>Creates a transport that connects to peers on demand. Time defaults to the system clock.</summary>
    public PeerTransport(
        TransportOptions options, IMessageReceiver receiver, IPeerRequestHandler answers, TimeProvider? time = null)
    {
        time ??= TimeProvider.System;
        var startedAt = options.StartedAt != 0
            ? options.StartedAt
            : (time.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;
        var identity = new LocalNodeIdentity(options.Self, options.Cluster, startedAt, options.Secrets)
        {
            Guard = options.Guard,
            Versions = options.Versions,
        };
        var seed = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)));
        _context = new TransportContext(options, time, identity, new LinkFaults(time, seed + 1, options.Noticed));
        _peers = new PeerDirectory(_context);

        var dialer = new PeerConnector(_context, _peers.Addresses);
        var delays = new DelayedMessageScheduler(_context);
        _links = new OutboundLinks(_context, _peers, dialer, delays, receiver, new DeterministicRandom(seed));
        _rpcClient = new PeerRpcClient(_context, _peers, dialer);
        var handshakes = new InboundHandshakes(_context, _peers.Addresses, dialer, _links);
        _inbound = new InboundConnections(
            _context, handshakes, _peers.Sessions, new PeerRpcServer(_context, answers), receiver, delays);
        Service = ServerServiceDefinition.CreateBuilder()
            .AddMethod(NodeGrpcService.ConverseMethod, (input, output, call) =>
                _inbound.ServeAsync(input, output, call.CancellationToken))
            .Build();

        // Peers look for the member at its new address only after their streams to this process have ended.
        _ = options.Guard?.Moves.LeftBehind.ContinueWith(_ => _peers.Sessions.CancelAll(), TaskScheduler.Default);
    }

    /// <summary>The TLS certificates for traffic between nodes, or null if that traffic is unencrypted.</summary>
    public NodeCertificates? Certificates => _context.Options.Certificates;

    public LinkFaults Faults => _context.Faults;

    /// <summary>The gRPC service that a web server must host over HTTP/2.</summary>
    public ServerServiceDefinition Service { get; }

    /// <inheritdoc/>
    public SocketSet Links => _context.Standby.Links;

    /// <summary>
    /// Serves an accepted socket until it ends, and returns true. If its first byte shows another protocol, returns
    /// false without consuming anything. The caller disposes the socket.
    /// </summary>
    public Task<bool> TryServeAsync(Socket accepted)
    {
        var serving = _inbound.TryServeAsync(accepted);
        _context.Tasks.Track(serving);
        return serving;
    }

    /// <summary>Sets the address of <see cref="Service"/>, which peers learn in each handshake.</summary>
    /// <exception cref="ArgumentException">The address is invalid.</exception>
    public void Advertise(string address) => _context.Identity.SetAdvertisedAddress(NodeAddress.TryNormalize(address, out var url)
        ? url
        : throw new ArgumentException(
            $"'{address}' is not a valid node address. Use a URL such as http://10.0.0.1:9081.", nameof(address)));

    /// <summary>Sets the members and their join addresses. A member's advertised address takes precedence.</summary>
    public void SetMembers(IEnumerable<(NodeId Node, string Address)> members)
    {
        _peers.SetMembers(members);
        _links.RemoveDisallowed();
    }

    /// <summary>The last known address of a node, or null if there is none.</summary>
    public string? AddressOf(NodeId node) =>
        node == _context.Self ? _context.Identity.Process.Address : _peers.Addresses.Find(node);

    /// <inheritdoc/>
    public void Send(NodeId receiver, Message message) => _links.Send(receiver, message);

    /// <inheritdoc/>
    public void Post(NodeId receiver, Message message) => _links.Post(receiver, message);

    /// <inheritdoc/>
    public void Flush() => _links.Flush();

    /// <inheritdoc/>
    public int? GetWireVersion(NodeId peer) => _links.Find(peer)?.CommonWireVersion;

    /// <inheritdoc/>
    public TimeSpan GetLinkDelay(NodeId peer) => _links.GetDelay(peer);

    /// <inheritdoc/>
    public bool IsAway(NodeId peer) => _links.Find(peer) is { IsAway: true };

    /// <inheritdoc/>
    public bool AnnounceStop()
    {
        _inbound.AnnounceStop();
        return _peers.IsAnyMemberConnected;
    }

    /// <inheritdoc/>
    public Task<ReadOnlyMemory<byte>> AskAsync(
        NodeId peer, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation) =>
        _rpcClient.CallPeerAsync(peer, new PeerRequestFrame(subject, question, IsStreaming: false), cancellation);

    /// <inheritdoc/>
    public Task<ReadOnlyMemory<byte>> AskAsync(
        string address, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation) =>
        _rpcClient.CallSeedAsync(address, new PeerRequestFrame(subject, question, IsStreaming: false), cancellation);

    /// <inheritdoc/>
    public IAsyncEnumerable<ReadOnlyMemory<byte>> FollowAsync(
        NodeId peer, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation) =>
        _rpcClient.StreamAsync(peer, new PeerRequestFrame(subject, question, IsStreaming: true), cancellation);

    /// <summary>Returns the ID of the node at an address. Both nodes learn each other's address.</summary>
    /// <param name="address">A server's HTTP address, or a node address if node port lookup is not configured.</param>
    /// <exception cref="SeedSilentException">No node of this cluster responds at the address.</exception>
    public async Task<NodeId> IntroduceAsync(string address, CancellationToken cancellation)
    {
        var peer = await _rpcClient.IdentifyAsync(address, null, cancellation).ConfigureAwait(false);
        _links.Find(peer)?.RetryNow();
        return peer;
    }

    /// <summary>
    /// Connects back to a node that has just connected. Tries the node's advertised address first, and then the given
    /// server address.
    /// </summary>
    /// <exception cref="SeedSilentException">Neither address responds.</exception>
    public Task<NodeId> CallBackAsync(NodeId caller, string address, CancellationToken cancellation) =>
        _rpcClient.IdentifyAsync(address, _peers.Addresses.Find(caller), cancellation);

    public TransportSnapshot Snapshot() => _context.Monitor.Snapshot(GetPeerMetrics, Faults);

    /// <summary>
    /// Waits briefly for queued messages to be sent, and closes all connections. Call this method before stopping the
    /// web server.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        if (_links.IsClosed)
        {
            return;
        }

        await _links.CloseAsync().ConfigureAwait(false);
        await _context.Tasks.CancelAsync().ConfigureAwait(false);
        _peers.Sessions.CancelAll();
        await _context.Tasks.WhenAll().ConfigureAwait(false);
        await _context.Standby.DisposeAsync().ConfigureAwait(false);
    }

    /// <inheritdoc cref="DuplicateProcessTracker.GetWarnings"/>
    internal IReadOnlyList<string> GetDuplicateWarnings() => _context.Duplicates.GetWarnings();

    /// <summary>Returns the state of a link. A problem counts only once it has outlasted the connect timeout.</summary>
    internal LinkStatus GetLinkStatus(NodeId peer)
    {
        var link = _links.Find(peer);
        LinkStatus status = link is not null && link.TimeSinceChange >= _context.Options.ConnectWithin
            ? new(peer, link.Counters.LastError,
                link is { State: LinkState.Connected, IsAway: false } && !_peers.Sessions.IsConnected(peer), link.Address)
            : new(peer, null, false, null);
        var isTried = link?.Counters is { Connections: > 0 } or { LastError: not null };
        return status with { IsTried = isTried, Rejection = link?.Rejection, Delay = GetConnectedDelay(peer) };
    }

    // Messages also wait for a connection attempt, but such a link is broken rather than slow.
    private TimeSpan GetConnectedDelay(NodeId peer) =>
        _links.Find(peer) is { State: LinkState.Connected } ? GetLinkDelay(peer) : TimeSpan.Zero;

    private PeerMetrics GetPeerMetrics(NodeId peer, PeerCounters counters)
    {
        var link = _links.Find(peer);
        return new PeerMetrics(
            peer, _peers.Addresses.Find(peer), link?.State ?? LinkState.Idle, link?.QueuedMessageCount ?? 0, counters.Sent.Snapshot,
            counters.Received.Snapshot, counters.Dropped, counters.Connections, counters.LastError)
        {
            Delay = GetConnectedDelay(peer),
        };
    }
}
