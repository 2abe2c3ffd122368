// Read-only wrappers for a run that another visitor owns.
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Access;

/// <summary>
/// A read-only view of another visitor's run. Only the owner controls the simulation, so a spectator must fork the run
/// to make changes. Thread-safe.
/// </summary>
internal sealed class SpectatorRun(IClusterSession run) : RestrictedRun(run)
{
    public const string ReadOnlyMessage = "This run belongs to another visitor. Fork it to make your own changes.";

    public override bool IsOwnedByAnotherVisitor => true;

    public override SessionRestrictions Restrictions => Inner.Restrictions with { SpeedDisabledReason = Inner.Restrictions.SpeedDisabledReason ?? ReadOnlyMessage };

    public override IRunControls? Controls => Inner.Controls is { } controls ? new SpectatorRunControls(controls) : null;

    public override Task<ClientResponse> SubmitAsync(NodeId? via, ClientRequest request, Action<OperationId>? watcher, CancellationToken cancellation) =>
        Task.FromException<ClientResponse>(new RunReservedException(ReadOnlyMessage));

    public override Task<CommandAnswer> SendCommandAsync(NodeId node, NodeCommand command, CancellationToken cancellation) =>
        Task.FromException<CommandAnswer>(new RunReservedException(ReadOnlyMessage));

    public override IDisposable KeepAwake() => Inner.KeepOpen();
}

/// <summary>Run controls for a spectator, which allow forking and reject all other changes. Thread-safe.</summary>
internal sealed class SpectatorRunControls(IRunControls controls) : IRunControls
{
    public OperationId? LatestRequest => controls.LatestRequest;

    public IReadOnlyList<string> ScenarioLines => controls.ScenarioLines;

    public Instant? FirstActionTime => controls.FirstActionTime;

    public Key? FindRequestedKey(Instant until) => controls.FindRequestedKey(until);

    public IDisposable KeepAwake() => new RunLease(() => { });

    public void SetSpeed(double virtualSecondsPerSecond) => throw CreateReadOnlyException();

    public void Pause() => throw CreateReadOnlyException();

    public void Resume() => throw CreateReadOnlyException();

    public void StepForward() => throw CreateReadOnlyException();

    public void AdvanceTo(Instant time, CancellationToken cancellation = default) => throw CreateReadOnlyException();

    public void Apply(ScenarioAction action) => throw CreateReadOnlyException();

    public ActivePlannedFault Apply(PlannedFault fault) => throw CreateReadOnlyException();

    public Task<IClusterSession> ForkAsync(long eventNumber, ReplayMonitor? monitor = null) => controls.ForkAsync(eventNumber, monitor);

    private static RunReservedException CreateReadOnlyException() => new(SpectatorRun.ReadOnlyMessage);
}
