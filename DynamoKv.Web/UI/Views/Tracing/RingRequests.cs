namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>What the ring shows about the recent requests for the selected key.</summary>
/// <param name="Clients">The most recent clients, in the order in which they first used the key.</param>
/// <param name="Quorum">The quorum of the latest request, or null until a node coordinates that request.</param>
/// <param name="LostMessages">The messages of the latest request that were not delivered.</param>
public sealed record RingRequests(
    ImmutableArray<ClientMark> Clients, QuorumMeter? Quorum, ImmutableArray<MessageView> LostMessages)
{
    public static RingRequests None { get; } = new([], null, []);

    /// <summary>The user's client before it has sent a request.</summary>
    public static RingRequests Idle { get; } =
        new([new ClientMark(RingText.ClientYou, RingText.NoContext) { Verb = RingText.ClientReady }], null, []);

    /// <summary>The messages and events of the request whose quorum is shown, or null if there is none.</summary>
    internal RequestFlow? Flow { get; init; }

    /// <summary>The number of the event at which the shown request arrived, or 0 if there is no request.</summary>
    internal long ArrivalEvent { get; init; }

    /// <summary>The hints of the shown request that were lost with a disk.</summary>
    internal ImmutableArray<(NodeId Holder, NodeId Target)> LostHints { get; init; } = [];

    /// <summary>The latest copy of the key between two nodes, or null if none is known.</summary>
    internal ReplicaCopy? LastCopy { get; init; }

    /// <summary>The latest of the recent writes that some node stored, or null if there is none.</summary>
    public ClientRequest? LastWrite { get; init; }

    /// <summary>Says which write the shown read missed. Null unless that request is a stale read.</summary>
    public string? StaleReadNote => Flow?.Client.StaleReadNote;

    /// <summary>The active cuts that were made after the shown request arrived.</summary>
    public ImmutableArray<LinkBarrier> LaterCuts { get; init; } = [];

    /// <summary>Returns only the clients, as a reminder of what each of them last saw.</summary>
    internal RingRequests KeepOnlyClients() => new(Clients, null, []);

    /// <summary>Returns true if a later cut separates two nodes, so that the request's arrow would cross it.</summary>
    public bool IsCutLater(NodeId one, NodeId other) =>
        LaterCuts.Any(cut => cut.IsBetween(one, other) || cut.IsBetween(other, one));
}
