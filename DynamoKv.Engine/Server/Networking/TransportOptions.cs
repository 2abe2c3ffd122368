using DynamoKv.Engine.Networking.Handshakes;

namespace DynamoKv.Engine.Networking;

/// <summary>The identity and limits of a node's transport.</summary>
/// <param name="Cluster">The cluster name. Nodes of other clusters are rejected even with a valid secret.</param>
internal sealed record TransportOptions(NodeId Self, string Cluster)
{
    public ClusterSecrets Secrets { get; init; } = ClusterSecrets.None;

    /// <summary>The certificates for node-to-node TLS, or null to disable encryption.</summary>
    public NodeCertificates? Certificates { get; init; }

    /// <summary>
    /// A value that increases each time the node starts, so that peers can tell which address is newest. If 0, the
    /// current Unix time in microseconds is used.
    /// </summary>
    public long StartedAt { get; init; }

    /// <summary>True to allow connections to other machines without a cluster secret.</summary>
    public bool IsInsecureAllowed { get; init; }

    /// <summary>Resolves a server's HTTP address to its node address. If null, addresses are used as given.</summary>
    public Func<string, CancellationToken, Task<string>>? FindNodePort { get; init; }

    /// <summary>An optional callback for transport events. It may be called on any thread and must not block.</summary>
    public Action<TransportNotice>? Noticed { get; init; }

    /// <summary>The maximum number of messages queued per peer. Excess messages are dropped.</summary>
    public int MaxQueuedMessages { get; init; } = SendQueueLimits.MaxMessages;

    /// <summary>The approximate maximum size of each peer's queue. A single message may exceed the limit.</summary>
    public long MaxQueuedBytes { get; init; } = SendQueueLimits.MaxBytes;

    /// <summary>The size at which a frame is considered full.</summary>
    public int BatchBytes { get; init; } = 64 * 1024;

    /// <summary>Larger messages are dropped. Smaller messages that exceed a frame are split.</summary>
    /// <remarks>The default fits a row after three replicas have each accepted the most and largest siblings.</remarks>
    public int MaxMessageBytes { get; init; } = 320 * 1024 * 1024;

    public int MaxPeers { get; init; } = 1_000;

    /// <summary>The timeout for connecting to a peer, including the handshake.</summary>
    public TimeSpan ConnectWithin { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>The timeout for a peer request.</summary>
    public TimeSpan AnswerWithin { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The maximum size of a response, which must fit the largest row as Base64.</summary>
    public int MaxAnswerBytes { get; init; } = 448 * 1024 * 1024;

    /// <summary>The initial reconnect delay, which doubles after each failure and is reduced by jitter.</summary>
    public TimeSpan FirstRest { get; init; } = TimeSpan.FromMilliseconds(100);

    public TimeSpan LongestRest { get; init; } = TimeSpan.FromSeconds(3);

    /// <summary>The timeout for an RPC's keep-alive ping, and the idle time before one.</summary>
    /// <remarks>The keep-alive interval and the allowed silence of a message link are multiples of this time.</remarks>
    public TimeSpan PingAfter { get; init; } = TimeSpan.FromSeconds(4);

    /// <summary>How long the transport may spend sending queued messages during shutdown.</summary>
    public TimeSpan StopWithin { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>The maximum number of concurrent incoming handshakes.</summary>
    public int MaxGreetings { get; init; } = 32;

    /// <summary>The maximum number of peer requests served concurrently, including streams.</summary>
    public int MaxOpenQuestions { get; init; } = 256;

    /// <summary>The maximum messages that injected faults can delay at once. Any excess is dropped.</summary>
    public int MaxDelayed { get; init; } = 10_000;

    /// <summary>Checks the cluster identity of each peer, or null to check only the cluster name.</summary>
    internal ClusterGuard? Guard { get; init; }

    /// <summary>The wire versions that the node offers. Tests change them to imitate another release.</summary>
    internal WireVersions Versions { get; init; } = WireVersions.Supported;

    internal bool AllowsRemoteConnections => IsInsecureAllowed || !Secrets.IsOpen;
}
