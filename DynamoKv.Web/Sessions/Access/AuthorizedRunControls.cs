// Decorators that check the visitor's access scopes before a run is controlled or a fault is injected.
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Access;

/// <summary>Wraps a run's controls and checks the visitor's current scopes on every call. Thread-safe.</summary>
internal sealed class AuthorizedRunControls(IRunControls controls, IVisitorAccessor visitor, Func<IClusterSession, IClusterSession> authorize) : IRunControls
{
    public OperationId? LatestRequest => controls.LatestRequest;

    public IReadOnlyList<string> ScenarioLines => controls.ScenarioLines;

    public Instant? FirstActionTime => controls.FirstActionTime;

    public Key? FindRequestedKey(Instant until) => controls.FindRequestedKey(until);

    public IDisposable KeepAwake() => controls.KeepAwake();

    public void SetSpeed(double virtualSecondsPerSecond) => RequireScope(AccessScope.Admin).SetSpeed(virtualSecondsPerSecond);

    public void Pause() => RequireScope(AccessScope.Admin).Pause();

    public void Resume() => RequireScope(AccessScope.Admin).Resume();

    public void StepForward() => RequireScope(AccessScope.Admin).StepForward();

    public void AdvanceTo(Instant time, CancellationToken cancellation = default) =>
        RequireScope(AccessScope.Admin).AdvanceTo(time, cancellation);

    public void Apply(ScenarioAction action) => RequireScope(GetRequiredScope(ActKinds.Of(action)[0])).Apply(action);

    public ActivePlannedFault Apply(PlannedFault fault) => RequireScope(AccessScope.Chaos).Apply(fault);

    public async Task<IClusterSession> ForkAsync(long eventNumber, ReplayMonitor? monitor = null) =>
        authorize(await RequireScope(AccessScope.Admin).ForkAsync(eventNumber, monitor));

    private static AccessScope GetRequiredScope(ActKind kind) => kind switch
    {
        ActKind.Get => AccessScope.Read,
        ActKind.Put or ActKind.Delete => AccessScope.Write,
        ActKind.Hints or ActKind.Repair or ActKind.Members => AccessScope.Admin,
        _ => AccessScope.Chaos,
    };

    private IRunControls RequireScope(AccessScope needed)
    {
        visitor.Current.RequireScopes(needed);
        return controls;
    }
}

/// <summary>Wraps fault injection for a live cluster and requires the chaos scope. Thread-safe.</summary>
internal sealed class AuthorizedMemberFaults(IClusterFaultInjector faults, IVisitorAccessor visitor) : IClusterFaultInjector
{
    public Task InjectAsync(FaultAction fault, TimeSpan duration, string caller, CancellationToken cancellation) =>
        AuthorizationError is { } error ? Task.FromException(error) : faults.InjectAsync(fault, duration, caller, cancellation);

    public Task HealAsync(string id, string caller, CancellationToken cancellation) =>
        AuthorizationError is { } error ? Task.FromException(error) : faults.HealAsync(id, caller, cancellation);

    private FaultRejectedException? AuthorizationError =>
        visitor.Current.GetDenialReason(AccessScope.Chaos) is { } reason ? new FaultRejectedException(reason) : null;
}
