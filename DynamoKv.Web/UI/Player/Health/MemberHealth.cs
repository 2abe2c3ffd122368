using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.UI.Player.Health;

/// <summary>A node's state on the dashboard. The health sentence and the node's row use the same words.</summary>
/// <param name="Words">The words that complete "The node is".</param>
internal sealed record MemberHealth(HealthLevel Level, string Words)
{
    public bool IsMember { get; private init; } = true;

    public string Label => char.ToUpperInvariant(Words[0]) + Words[1..];

    public static MemberHealth Of(NodeView node, StopBlocker? blocker, bool isMember) => node.Condition switch
    {
        _ when !isMember => new(HealthLevel.Neutral, HealthText.StateNotMember) { IsMember = false },
        _ when NodeConditionFormatter.IsAwaitingFirstStatus(node) => new(HealthLevel.Neutral, HealthText.StateUnknown),
        NodeCondition.Unknown => new(HealthLevel.Warning, HealthText.StateUnknown),
        NodeCondition.Silent when blocker?.Kind == StopBlockerKind.SlowLink => Of(blocker.Kind),
        _ when node.IsSilent => new(HealthLevel.Failure, HealthText.StateSilent),
        NodeCondition.Down => new(HealthLevel.Failure, HealthText.StateDown),
        NodeCondition.Paused => new(HealthLevel.Failure, HealthText.StatePaused),
        _ => Of(blocker?.Kind),
    };

    private static MemberHealth Of(StopBlockerKind? kind) => kind switch
    {
        null => new(HealthLevel.Good, HealthText.StateUp),
        StopBlockerKind.NotResponding => new(HealthLevel.Failure, HealthText.StateSilent),
        StopBlockerKind.NotOperational => new(HealthLevel.Failure, HealthText.StateNotOperational),
        StopBlockerKind.Disconnected => new(HealthLevel.Warning, HealthText.StateDisconnected),
        StopBlockerKind.SlowLink => new(HealthLevel.Warning, HealthText.StateSlowLink),
        StopBlockerKind.Auditing => new(HealthLevel.Warning, HealthText.StateAuditing),
        StopBlockerKind.Rebuilding => new(HealthLevel.Warning, HealthText.StateRebuilding),
        StopBlockerKind.CatchingUp => new(HealthLevel.Warning, HealthText.StateCatchingUp),
        _ => new(HealthLevel.Warning, HealthText.StateTransferring),
    };
}
