using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.UI.Player.Health;

/// <summary>A node's state on the dashboard. The health sentence and the node's row use the same words.</summary>
/// <param name="Words">The words that complete "The node is".</param>
internal sealed record MemberHealth(HealthLevel Level, string Words)
{
    public string Label => char.ToUpperInvariant(Words[0]) + Words[1..];

    public static MemberHealth Of(NodeView node, StopBlocker? blocker, bool isMember) => node.Condition switch
    {
        _ when !isMember => new(HealthLevel.Neutral, DashboardText.StateNotMember),
        NodeCondition.Unknown => new(HealthLevel.Warning, DashboardText.StateUnknown),
        _ when node.IsSilent => new(HealthLevel.Failure, DashboardText.StateSilent),
        NodeCondition.Down => new(HealthLevel.Failure, DashboardText.StateDown),
        NodeCondition.Paused => new(HealthLevel.Failure, DashboardText.StatePaused),
        _ => Of(blocker?.Kind),
    };

    private static MemberHealth Of(StopBlockerKind? kind) => kind switch
    {
        null => new(HealthLevel.Good, DashboardText.StateUp),
        StopBlockerKind.NotResponding => new(HealthLevel.Failure, DashboardText.StateSilent),
        StopBlockerKind.NotOperational => new(HealthLevel.Failure, DashboardText.StateNotOperational),
        StopBlockerKind.Disconnected => new(HealthLevel.Warning, DashboardText.StateDisconnected),
        StopBlockerKind.Auditing => new(HealthLevel.Warning, DashboardText.StateAuditing),
        StopBlockerKind.Rebuilding => new(HealthLevel.Warning, DashboardText.StateRebuilding),
        StopBlockerKind.CatchingUp => new(HealthLevel.Warning, DashboardText.StateCatchingUp),
        StopBlockerKind.Transferring => new(HealthLevel.Warning, DashboardText.StateTransferring),
        _ => new(HealthLevel.Warning, DashboardText.StateUnverified),
    };
}
