// The request and response that members exchange to inject or heal a fault.
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.Live.Faults;

/// <summary>A request to inject or heal a fault on a member. Supports only the faults that the UI offers.</summary>
/// <param name="Groups">The groups of a partition, or empty for other faults.</param>
/// <param name="Node">The node with a slow disk, or null for a link fault.</param>
/// <param name="Delay">The added latency. Zero with no groups means that the fault is healed.</param>
/// <param name="Lasts">The time after which the fault expires.</param>
/// <param name="Caller">Identifies the caller in the security log.</param>
internal sealed record PeerFaultRequest(
    string Id, ImmutableArray<ImmutableArray<NodeId>> Groups, NodeId? Node, TimeSpan Delay, TimeSpan Lasts, string Caller)
{
    private const int MaxCallerLength = 200;

    public static PeerFaultRequest ForHealing(string id, string caller) =>
        new(id, [], null, TimeSpan.Zero, TimeSpan.Zero, caller);

    /// <summary>Throws <see cref="FaultRejectedException"/> for a fault that the UI does not offer.</summary>
    public static PeerFaultRequest ForInjection(FaultAction fault, TimeSpan duration, string caller) => fault switch
    {
        PartitionAction partition => new(fault.Fault, partition.Groups, null, TimeSpan.Zero, duration, caller),
        LinkAction { Sender: null, Receiver: null, Loss: 0, Duplicate: 0 } link => new(fault.Fault, [], null, SampleDelay(link.Delay), duration, caller),
        SlowDiskAction disk => new(fault.Fault, [], disk.Node, SampleDelay(disk.Delay), duration, caller),
        _ => throw new FaultRejectedException(
            $"The web interface cannot inject this fault into a real cluster: {fault.Description}. "
            + "Use the node's REST API (POST /api/v1/faults) instead."),
    };

    /// <summary>Injects or heals the fault in this process and describes the result.</summary>
    /// <exception cref="FaultRejectedException">The fault is not valid on this node.</exception>
    public PeerFaultResponse Apply(INodeFaultInjector faults)
    {
        var callerName = Caller.Length <= MaxCallerLength ? Caller : Caller[..MaxCallerLength] + "…";
        if (RequestedFault is not { } fault)
        {
            return faults.Heal(Id, callerName) ? new PeerFaultResponse($"Fault {Id} was healed.") : new PeerFaultResponse($"Fault {Id} had already ended.");
        }

        return new PeerFaultResponse(faults.Inject(fault, Lasts, callerName, isShared: true).Description);
    }

    private FaultAction? RequestedFault => !Groups.IsDefaultOrEmpty ? new PartitionAction(Id, Groups)
        : Delay <= TimeSpan.Zero ? null
        : Node is { } node ? new SlowDiskAction(Id, node, Latency.Constant(Delay))
        : new LinkAction(Id, null, null, Latency.Constant(Delay), 0, 0);

    private static TimeSpan SampleDelay(Latency delay) => delay.Draw(new DeterministicRandom(0));
}

/// <summary>A member's response to a request to inject or heal a fault.</summary>
internal sealed record PeerFaultResponse(string Message);
