using DynamoKv.Engine.Networking.Faults;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Sockets;

namespace DynamoKv.Engine.Networking;

/// <summary>The settings and services shared by the components of a <see cref="PeerTransport"/>.</summary>
internal sealed record TransportContext(
    TransportOptions Options, TimeProvider Time, LocalNodeIdentity Identity, LinkFaults Faults)
{
    public NodeId Self => Identity.Self;

    public TransportMonitor Monitor { get; } = new(Options.Noticed);

    public DuplicateProcessTracker Duplicates { get; } = new(Time);

    /// <summary>This process's addresses, formatted for an operator.</summary>
    public string OwnAddresses =>
        DuplicateProcessTracker.FormatAddress(Identity.Guard?.ClientAddress ?? "", Identity.Process);

    public TransportTaskGroup Tasks { get; } = new();

    public StandbyPoller Standby { get; } = new(Identity.Self);

    /// <summary>False only if a test makes this node imitate 0.13.0.</summary>
    public bool OffersLinks => Options.Versions.Newest >= WireVersion.SocketLinks;
}
