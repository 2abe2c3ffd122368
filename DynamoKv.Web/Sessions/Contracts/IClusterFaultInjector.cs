using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>
/// Injects faults into a real cluster on behalf of the web UI. Each affected member applies its part of the fault, and
/// must have been started with --enable-chaos. Every fault expires automatically. Thread-safe.
/// </summary>
public interface IClusterFaultInjector
{
    /// <summary>Injects a fault on all affected members, or on none if any of them fails.</summary>
    /// <param name="fault">A partition, a slow network or a slow disk.</param>
    /// <param name="caller">The user to record in the members' security logs.</param>
    /// <exception cref="FaultRejectedException">A member rejected the fault or did not respond.</exception>
    Task InjectAsync(FaultAction fault, TimeSpan duration, string caller, CancellationToken cancellation);

    /// <summary>Heals a fault on every member where it is active.</summary>
    /// <exception cref="FaultRejectedException">
    /// The fault is not active, or an affected member did not respond. On that member, the fault expires automatically.
    /// </exception>
    Task HealAsync(string id, string caller, CancellationToken cancellation);
}
