using DynamoKv.Engine.DataApi;

namespace DynamoKv.Engine.Testing.Transport;

/// <summary>The connections from simulated clients to simulated nodes. Used only on the simulation's thread.</summary>
internal interface IRequestChannel
{
    /// <summary>Every node that has an address.</summary>
    ImmutableArray<NodeId> Nodes { get; }

    /// <summary>The settings of the nodes, with the quorum that is currently active.</summary>
    NodeOptions Options { get; }

    /// <summary>The current simulated time, which determines whether a listed value has expired.</summary>
    Instant Now { get; }

    /// <summary>Sends one request to one node. If no reply ever comes, only cancellation completes the task.</summary>
    /// <param name="isConditionCheck">
    /// True for the read that a server performs before a conditional write. That read never crosses the client's
    /// connection, so it does not count as one of the client's requests, and its response cannot be lost by a fault.
    /// </param>
    /// <remarks>Cancellation stops the wait. A request that was already sent can still be applied.</remarks>
    Task<ChannelReply> SendAsync(
        string client, NodeId node, ClientRequest request, bool isConditionCheck, CancellationToken cancellationToken);

    /// <summary>
    /// Reports a conditional write that ended with its condition check. Returns true if its response is lost.
    /// </summary>
    bool EndAtCheck(string client, NodeId node, ConditionalWriteSteps steps);

    /// <summary>Returns the placement that a node knows, or null if the node has none or is not running.</summary>
    Placement? FindPlacement(NodeId node);

    /// <summary>
    /// Asks a node for its placement, and returns null if that fails. This is not one of the client's requests: nothing
    /// counts or records it, it uses up no fault, and a run does not wait for it.
    /// </summary>
    Task<Placement?> FetchPlacementAsync(string client, NodeId node);

    /// <summary>Returns true if a node passes a probe. Like a fetch, it is none of the client's requests.</summary>
    Task<bool> ProbeAsync(string client, NodeId node);

    /// <summary>Asks one node for a page of the cluster's keys. The reply is never a <c>Responded</c>.</summary>
    Task<ChannelReply> ScanAsync(
        string client, NodeId node, string prefix, Key? after, CancellationToken cancellationToken);
}
