using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>
/// Injects faults on the local node only. Every fault expires automatically. Available only if the node was started
/// with --enable-chaos. Thread-safe.
/// </summary>
public interface INodeFaultInjector
{
    /// <summary>Injects a fault. Its ID must be unique among the active faults.</summary>
    /// <param name="duration">The time until the fault expires, or null for the default.</param>
    /// <param name="caller">The user to record in the log.</param>
    /// <param name="isShared">True if other members inject the same fault, so only one end delays a link.</param>
    /// <exception cref="FaultRejectedException">The fault is not valid for this node.</exception>
    InjectedFault Inject(FaultAction fault, TimeSpan? duration, string caller, bool isShared);

    /// <summary>The active faults, sorted by ID.</summary>
    IReadOnlyList<InjectedFault> ActiveFaults { get; }

    /// <summary>Heals a fault. Returns false if no active fault has the given ID.</summary>
    bool Heal(string id, string caller);
}
