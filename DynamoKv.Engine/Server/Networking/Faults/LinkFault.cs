// Faults that can be injected into the links between this node and its peers.
namespace DynamoKv.Engine.Networking.Faults;

/// <summary>The ways in which an injected fault can affect messages.</summary>
internal enum LinkFaultKind
{
    Drop,

    /// <summary>Messages are delayed and may be reordered.</summary>
    Delay,

    Duplicate,

    /// <summary>All traffic is blocked, including handshakes and peer requests.</summary>
    Block,
}

/// <summary>The traffic directions to which a link fault applies.</summary>
[Flags]
internal enum LinkDirections
{
    Outgoing = 1,

    Incoming = 2,

    Both = Outgoing | Incoming,
}

/// <summary>A fault on the links between this node and its peers.</summary>
/// <param name="Peer">The affected peer, or null for all peers.</param>
/// <param name="Probability">The probability per message, from 0 to 1. Ignored for a block.</param>
/// <param name="Delay">The added delay. Applies only to <see cref="LinkFaultKind.Delay"/>.</param>
internal sealed record LinkFault(
    LinkFaultKind Kind, NodeId? Peer = null, LinkDirections Directions = LinkDirections.Both, double Probability = 1, TimeSpan Delay = default)
{
    /// <summary>Draws a delay for each message, and replaces <see cref="Delay"/> if set.</summary>
    internal Func<DeterministicRandom, TimeSpan>? DrawDelay { get; init; }
}

/// <summary>An injected link fault that has not yet expired.</summary>
/// <param name="EndsAfter">The time remaining until the fault expires.</param>
internal sealed record ActiveLinkFault(long Number, LinkFault Fault, TimeSpan EndsAfter);
