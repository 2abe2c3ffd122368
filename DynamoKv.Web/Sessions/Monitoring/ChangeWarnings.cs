using DynamoKv.Engine.Node.Availability;
using DynamoKv.Engine.Node.FailureDetection;
using DynamoKv.Engine.Node.MembershipChanges;

namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Describes a membership change while members are down, for both the API and the Membership page.</summary>
internal static class ChangeWarnings
{
    /// <summary>Returns the planner's unresponsive peers, except those that a poll shows to be running.</summary>
    /// <remarks>
    /// A poll does not excuse a member that the planner already treats as down or silent, because the change depends
    /// on the planner's view. A joining node is silent until its first heartbeat, so a poll does excuse it.
    /// </remarks>
    public static ImmutableSortedSet<NodeId> FindDownMembers(IClusterMembers session, NodeSnapshot planner)
    {
        var statuses = StopSafety.GetStatuses(session, session.Current.Head);
        var unresponsive = UnresponsivePeers.Find(planner);
        return
        [
            .. from member in planner.Membership.Present
               let id = member.Record.Id
               where unresponsive.Contains(id)
               let isSilent = planner.Membership.Wait?.Silent.Contains(id) == true
               let isDown = member.Status == PeerStatus.Down || (isSilent && member.Record.Phase != MemberPhase.Joining)
               where isDown || statuses.GetValueOrDefault(id) is null
               select id,
        ];
    }

    /// <summary>Returns the <see cref="ChangeForecast"/> as lines, or an empty string if no member is down.</summary>
    /// <param name="plan">The planned changes, or null for the change that is in progress.</param>
    public static string Describe(
        IClusterMembers session, NodeSnapshot planner, MembershipPlan? plan, IReadOnlySet<NodeId> down) =>
        string.Join('\n', Forecast(session, planner, plan, down)?.Describe() ?? []);

    /// <summary>Returns what an operator must know before committing a plan.</summary>
    public static PlanReview Review(IClusterMembers session, NodeSnapshot? planner, MembershipPlan? plan) =>
        planner is not null && Forecast(session, planner, plan, FindDownMembers(session, planner)) is { } forecast
            ? new(string.Join('\n', forecast.Describe()), PlanConsent.Of(forecast.HintsGivenUp))
            : PlanReview.None;

    /// <summary>Says why the change in progress waits for members that are down, if it does, and what to do.</summary>
    public static IEnumerable<string> DescribeWait(IClusterMembers session, NodeSnapshot? member) =>
        member is { IsMember: true, Placement.Next: not null } // Any other node would refuse the next step.
        && Forecast(session, member, plan: null, FindDownMembers(session, member)) is { Awaited: [_, ..] } forecast
            ? MembershipPlanFormatter.DescribeWait(forecast, "is waiting").Concat(DescribeStagedPlan(member))
            : [];

    /// <summary>Adds the members that rebuilds, audits and orphaned rows wait for, which gossip omits.</summary>
    public static ChangeWait? GetWait(IClusterMembers session, NodeSnapshot planner)
    {
        var statuses = StopSafety.GetStatuses(session, session.Current.Head).Values.OfType<NodeSnapshot>().ToList();
        var owners = statuses.SelectMany(status => status.Transfers.Orphans?.WaitingFor ?? []).Distinct().Order();
        var needed = statuses
            .SelectMany(status => (status.AntiEntropy?.FilledFrom ?? []).Concat(status.Audit?.WaitingFor ?? []));
        return planner.Membership.Wait is { } wait
            ? wait with { NeededForRecovery = [.. needed.Distinct().Order()], NeededForOrphans = [.. owners] }
            : null;
    }

    private static string[] DescribeStagedPlan(NodeSnapshot member) => member.Membership.Plan is null
        ? []
        : [$"Before 'admin forget' or 'admin replace', discard the plan on {member.Self} with 'admin clear'."];

    private static ChangeForecast? Forecast(
        IClusterMembers session, NodeSnapshot planner, MembershipPlan? plan, IReadOnlySet<NodeId> down)
    {
        if (down.Count == 0 || planner.Placement is not { } placement)
        {
            return null;
        }

        var (forecaster, cluster) = (AvailabilityForecaster.For(session), session.Current.Head);
        var responding = StopSafety.GetStatuses(session, cluster).Where(node => node.Value is not null).ToList();
        var running = responding.Where(node => !down.Contains(node.Key)).ToDictionary();
        var limits = forecaster.GetLimits(running, cluster.Faults.Values);

        // A member that is down only to the planner still gets requests from the members that hear it.
        NodeId[] disputed = [.. responding.Select(node => node.Key).Where(down.Contains)];
        foreach (var status in running.Values.OfType<NodeSnapshot>())
        {
            var usesDisputed = disputed.Except(StopSafety.GetAvoidedPeers(status)).Any();
            limits[status.Self] |= usesDisputed ? NodeLimits.Unreliable : NodeLimits.None;
        }

        return ChangeForecast.Create(
            planner.Membership with { Wait = GetWait(session, planner) }, plan ?? new([], [], []),
            RingFactory.With(placement.Current.Options), forecaster.Options, forecaster.Profile, down, limits);
    }
}
