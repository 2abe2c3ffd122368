using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Access;

/// <summary>
/// Restricts a run to what the user's access token currently allows. The scopes are the same as in the REST API: read
/// and write for values, chaos for faults, and admin for commands, speed and new runs. Thread-safe.
/// </summary>
/// <param name="wrapFork">Wraps a fork of this run as a run that the visitor created.</param>
internal sealed class AuthorizedRun(IClusterSession run, IVisitorAccessor visitor, Func<IClusterSession, IClusterSession> wrapFork) : RestrictedRun(run)
{
    public override SessionRestrictions Restrictions
    {
        get
        {
            var (limits, user) = (Inner.Restrictions, visitor.Current);
            var adminDenial = user.GetDenialReason(AccessScope.Admin);
            return limits with
            {
                FaultsDisabledReason = limits.FaultsDisabledReason ?? user.GetDenialReason(AccessScope.Chaos),
                SpeedDisabledReason = limits.SpeedDisabledReason ?? adminDenial,
                RunsDisabledReason = limits.RunsDisabledReason ?? user.GetDenialReason(ForkScope),
                WritesDisabledReason = limits.WritesDisabledReason ?? user.GetDenialReason(AccessScope.Write),
                CommandsDisabledReason = limits.CommandsDisabledReason ?? adminDenial,
            };
        }
    }

    public override IRunControls? Controls =>
        Inner.Controls is { } controls ? new AuthorizedRunControls(controls, visitor, wrapFork) : null;

    public override IClusterFaultInjector? Faults => Inner.Faults is { } faults ? new AuthorizedMemberFaults(faults, visitor) : null;

    // The teacher decides when students may fork a class's run, and the reservation enforces that decision.
    private AccessScope ForkScope => Inner is ReservedRun ? AccessScope.Read : AccessScope.Admin;

    /// <summary>Returns the run inside an authorization wrapper, or else the session itself.</summary>
    public static IClusterSession Unwrap(IClusterSession session) =>
        session is AuthorizedRun permitted ? permitted.Inner : session;

    public override async Task<IClusterSession> ForkAsync(long eventNumber, ReplayMonitor? monitor = null)
    {
        visitor.Current.RequireScopes(ForkScope);
        return wrapFork(await Inner.ForkAsync(eventNumber, monitor));
    }

    public override Task<ClientResponse> SubmitAsync(NodeId? via, ClientRequest request, Action<OperationId>? watcher, CancellationToken cancellation) =>
        GetDenialReason(request) is { } reason ? Task.FromException<ClientResponse>(new ScopeMissingException(reason)) : Inner.SubmitAsync(via, request, watcher, cancellation);

    public override Task<CommandAnswer> SendCommandAsync(NodeId node, NodeCommand command, CancellationToken cancellation) =>
        visitor.Current.GetDenialReason(AccessScope.Admin) is { } reason
            ? Task.FromException<CommandAnswer>(new ScopeMissingException(reason))
            : Inner.SendCommandAsync(node, command, cancellation);

    private string? GetDenialReason(ClientRequest request) =>
        visitor.Current.GetDenialReason(request.Kind == OperationKind.Get ? AccessScope.Read : AccessScope.Write);
}
