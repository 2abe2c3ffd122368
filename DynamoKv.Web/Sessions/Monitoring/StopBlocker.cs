// The reasons why it is not yet safe to stop a member.
namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>The kind of a <see cref="StopBlocker"/>. The API reports these names in snake_case.</summary>
internal enum StopBlockerKind
{
    NotResponding,
    NotOperational,
    Disconnected,
    SlowLink,
    Auditing,
    Rebuilding,
    CatchingUp,
    Transferring,
}

/// <summary>A condition of one member that makes it unsafe to stop another.</summary>
/// <param name="WaitingFor">The members that the condition depends on. May be empty.</param>
/// <param name="Message">One or more sentences for an operator.</param>
internal sealed record StopBlocker(NodeId Node, StopBlockerKind Kind, ImmutableArray<NodeId> WaitingFor, string Message)
{
    /// <summary>Returns a member's unfinished audit, or null if there is none.</summary>
    public static StopBlocker? FromAudit(NodeSnapshot member) => member.Audit is { } audit
        ? new(member.Self, StopBlockerKind.Auditing, audit.WaitingFor, DescribeAudit([member.Self], audit.WaitingFor))
        : null;

    /// <summary>Returns a member's unfinished catch-up, or null if there is none or a rebuild includes it.</summary>
    public static StopBlocker? FromCatchUp(NodeSnapshot member) =>
        member is { IsRebuilding: false, AntiEntropy.CatchingUpWith: [_, ..] peers }
            ? new(member.Self, StopBlockerKind.CatchingUp, peers,
                DescribeCatchUp([member.Self], peers, IsPaused(member)))
            : null;

    /// <summary>Describes the audits and catch-ups. Members that wait for the same peers share a warning.</summary>
    public static IEnumerable<string> DescribeRecoveries(IEnumerable<NodeSnapshot> members) =>
        from member in members
        let blocker = FromAudit(member) ?? FromCatchUp(member)
        where blocker is not null
        let isAudit = blocker.Kind == StopBlockerKind.Auditing
        group blocker by (isAudit, isPaused: !isAudit && IsPaused(member), peers: string.Join(' ', blocker.WaitingFor))
        into same
        let nodes = same.Select(one => one.Node).ToArray()
        select same.Key.isAudit
            ? DescribeAudit(nodes, same.First().WaitingFor)
            : DescribeCatchUp(nodes, same.First().WaitingFor, same.Key.isPaused);

    private static bool IsPaused(NodeSnapshot member) => member.AntiEntropy is { } state
        && (state.IsPaused || state.Peers.Any(latest => latest.Failure == ExchangeRefusal.Paused));

    private static string DescribeAudit(NodeId[] members, ImmutableArray<NodeId> peers)
    {
        var wait = peers.IsEmpty
            ? ""
            : $" The audit is waiting for {string.Join(", ", peers)}. Start any stopped members.";
        return $"{string.Join(", ", members)} {(members.Length == 1 ? "is checking its" : "are checking their")} "
            + $"data after a disk rollback or a rejoin.{wait}";
    }

    private static string DescribeCatchUp(NodeId[] members, ImmutableArray<NodeId> peers, bool isPaused) =>
        $"{string.Join(", ", members)} {(members.Length == 1 ? "is" : "are")} catching up with "
        + $"{string.Join(", ", peers)} and may be missing recent writes."
        + (isPaused ? " Resume anti-entropy to let it finish." : "");
}
