using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Access;

/// <summary>
/// A read-only wrapper for a run that another user has reserved. Callers can read, compare and save the run, but cannot
/// modify it or keep it running. The restrictions end when the reservation is released. Thread-safe.
/// </summary>
/// <param name="getRestrictions">Returns the current restrictions and the reasons for them.</param>
internal sealed class ReservedRun(IClusterSession run, Func<SessionRestrictions> getRestrictions) : RestrictedRun(run)
{
    private volatile Func<SessionRestrictions>? _getRestrictions = getRestrictions;

    public override SessionRestrictions Restrictions => _getRestrictions?.Invoke() ?? Inner.Restrictions;

    public override IRunControls? Controls => _getRestrictions is null ? Inner.Controls : null;

    public override IClusterFaultInjector? Faults => _getRestrictions is null ? Inner.Faults : null;

    private string? RestrictionReason => _getRestrictions?.Invoke().FaultsDisabledReason;

    public void Release() => _getRestrictions = null;

    public override Task<IClusterSession> ForkAsync(long eventNumber, ReplayMonitor? monitor = null) =>
        _getRestrictions?.Invoke().RunsDisabledReason is { } reason ? Task.FromException<IClusterSession>(new RunReservedException(reason)) : Inner.ForkAsync(eventNumber, monitor);

    public override Task<ClientResponse> SubmitAsync(NodeId? via, ClientRequest request, Action<OperationId>? watcher, CancellationToken cancellation) =>
        RestrictionReason is { } reason ? Task.FromException<ClientResponse>(new RunReservedException(reason)) : Inner.SubmitAsync(via, request, watcher, cancellation);

    public override Task<CommandAnswer> SendCommandAsync(NodeId node, NodeCommand command, CancellationToken cancellation) =>
        RestrictionReason is { } reason ? Task.FromException<CommandAnswer>(new RunReservedException(reason)) : Inner.SendCommandAsync(node, command, cancellation);

    public override IDisposable KeepAwake() => _getRestrictions is null ? Inner.KeepAwake() : Inner.KeepOpen();
}
