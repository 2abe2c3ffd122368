// The reasons why it is not yet safe to stop a member.
namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>The kind of a <see cref="StopBlocker"/>. The API reports these names in snake_case.</summary>
internal enum StopBlockerKind
{
    NotResponding,
    NotOperational,
    Disconnected,
    Auditing,
    Rebuilding,
    CatchingUp,

    /// <summary>The member does not report catching up, and has not completed an exchange with every peer.</summary>
    Unverified,

    Transferring,
}

/// <summary>A condition of one member that makes it unsafe to stop another.</summary>
/// <param name="WaitingFor">The members that the condition depends on. May be empty.</param>
/// <param name="Message">One or more sentences for an operator.</param>
internal sealed record StopBlocker(NodeId Node, StopBlockerKind Kind, ImmutableArray<NodeId> WaitingFor, string Message)
{
    /// <summary>Returns a member's unfinished audit, or null if there is none.</summary>
    public static StopBlocker? FromAudit(NodeSnapshot member)
    {
        if (member.Audit is not { } audit)
        {
            return null;
        }

        var wait = audit.WaitingFor.IsEmpty
            ? ""
            : $" The audit is waiting for {string.Join(", ", audit.WaitingFor)}. Start any stopped members.";
        return new(member.Self, StopBlockerKind.Auditing, audit.WaitingFor,
            $"{member.Self} is checking its data after a disk rollback or a rejoin.{wait}");
    }

    /// <summary>Returns a member's unfinished catch-up, or null if there is none or a rebuild includes it.</summary>
    public static StopBlocker? FromCatchUp(NodeSnapshot member)
    {
        if (member is not { IsRebuilding: false, AntiEntropy: { CatchingUpWith: [_, ..] peers } state })
        {
            return null;
        }

        var isPaused = state.IsPaused || state.Peers.Any(latest => latest.Failure == ExchangeRefusal.Paused);
        var pause = isPaused ? " Resume anti-entropy to let it finish." : "";
        return new(member.Self, StopBlockerKind.CatchingUp, peers,
            $"{member.Self} is catching up with {string.Join(", ", peers)} and may be missing recent writes.{pause}");
    }
}
