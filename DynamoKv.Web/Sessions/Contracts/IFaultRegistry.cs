// The interface for listing and healing injected faults, and its related types.
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>
/// Lists and heals the injected faults of a cluster. Faults are injected through <see cref="INodeFaultInjector"/> or
/// <see cref="SimulatedFaultRegistry"/>. A real node has a registry only if it was started with --enable-chaos.
/// Thread-safe.
/// </summary>
public interface IFaultRegistry
{
    /// <summary>Returns the active faults, sorted by ID.</summary>
    IReadOnlyList<InjectedFault> GetActiveFaults(IClusterRun session);

    /// <summary>Heals a fault. Returns false if no active fault has the given ID.</summary>
    bool Heal(IClusterRun session, string id, string caller);
}

/// <summary>An injected fault that is currently active.</summary>
/// <param name="ExpiresAt">The time at which the fault expires, or null if it lasts until it is healed.</param>
public sealed record InjectedFault(string Id, string Description, DateTimeOffset? ExpiresAt)
{
    public ImmutableArray<LinkBarrier> Barriers { get; init; } = [];

    /// <summary>Why the fault may not have its intended effect. Set only in the result of an injection.</summary>
    public string? Warning { get; init; }
}

/// <summary>Thrown when a fault cannot be injected or healed. The message is meant for the user.</summary>
public sealed class FaultRejectedException(string message) : Exception(message);
