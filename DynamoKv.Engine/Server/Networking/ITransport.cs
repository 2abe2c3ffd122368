// The interfaces between a node and a real network.
using DynamoKv.Engine.Networking.Sockets;

namespace DynamoKv.Engine.Networking;

/// <summary>
/// Carries messages between the nodes of a real cluster. Thread-safe. The protocol tolerates loss, duplication and
/// reordering, so a full queue drops messages and counts them.
/// </summary>
internal interface ITransport
{
    /// <summary>The sockets that the event loop polls, or null if messages arrive on other threads.</summary>
    SocketSet? Links => null;

    /// <summary>Sends a message without blocking, and may drop it. Call only after the sender has committed.</summary>
    void Send(NodeId receiver, Message message);

    /// <summary>Queues a message until <see cref="Flush"/>, so one commit's messages are sent together.</summary>
    void Post(NodeId receiver, Message message) => Send(receiver, message);

    /// <inheritdoc cref="NodeEnvironment.GetWireVersion"/>
    int? GetWireVersion(NodeId peer) => null;

    /// <summary>
    /// Returns the age of the oldest message that may still reach a peer, or zero if there is none. For a peer that
    /// runs 0.13.0, a message no longer counts once it is written to the connection.
    /// </summary>
    TimeSpan GetLinkDelay(NodeId peer) => TimeSpan.Zero;

    /// <summary>Returns true if the peer announced a shutdown or disconnected, and has not reconnected.</summary>
    bool IsAway(NodeId peer) => false;

    /// <summary>Announces this node's shutdown to its peers. Returns false if no peer is listening.</summary>
    bool AnnounceStop() => false;

    void Flush()
    {
    }
}

/// <summary>Accepts the messages that a transport receives. Thread-safe and nonblocking.</summary>
internal interface IMessageReceiver
{
    /// <summary>Accepts a message from an authenticated peer. Returns false if the message was dropped.</summary>
    bool TryReceive(NodeId sender, Message message);

    /// <summary>Accepts undecoded messages from an authenticated peer and returns the number dropped.</summary>
    int Receive(NodeId sender, IReceivedMessages messages)
    {
        var dropped = 0;
        messages.Read(message => dropped += TryReceive(sender, message) ? 0 : 1);
        return dropped;
    }
}
