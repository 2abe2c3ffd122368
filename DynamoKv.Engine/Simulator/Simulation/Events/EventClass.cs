namespace DynamoKv.Engine.Simulation.Events;

/// <summary>The kinds of scheduled events, in the order in which simultaneous events are processed.</summary>
internal enum EventClass : byte
{
    Heal,

    Inject,

    Membership,

    Client,

    Timer,

    /// <summary>The delivery of a message between nodes.</summary>
    Delivery,

    /// <summary>The delivery of a client request to a node, or of a response to a client.</summary>
    ClientDelivery,

    Commit,

    /// <summary>The next slice of a link's backlog, in a run with bandwidth.</summary>
    Departure,
}
