// Events that the transport reports for logging.
namespace DynamoKv.Engine.Networking;

/// <summary>The kind of event that the transport reports.</summary>
internal enum TransportNoticeKind
{
    Connected,

    /// <summary>A peer disconnected or was unreachable. Reported once rather than on every retry.</summary>
    Lost,

    /// <summary>An incoming connection failed the authentication, cluster or version check.</summary>
    CallerRefused,

    /// <summary>An outgoing connection reached an untrusted node or was rejected.</summary>
    CalleeRefused,

    /// <summary>Two processes use the same node ID. One of them must be stopped.</summary>
    Twin,

    Malformed,

    /// <summary>A fault was injected or healed.</summary>
    Fault,
}

/// <summary>A transport event for the log. Never contains secrets, keys or values.</summary>
/// <param name="Peer">The ID that the peer claims, or null if unknown.</param>
internal readonly record struct TransportNotice(TransportNoticeKind Kind, NodeId? Peer, string Sentence)
{
    public bool IsSecurity => Kind is not (TransportNoticeKind.Connected or TransportNoticeKind.Lost);
}
