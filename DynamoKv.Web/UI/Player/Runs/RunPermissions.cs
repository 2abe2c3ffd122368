using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Web.UI.Player.Runs;

/// <summary>
/// Decides what the user may do to the displayed run. Each <c>DisabledReason</c> property is the text to show next to a
/// disabled control, or null if the action is allowed.
/// </summary>
internal sealed class RunPermissions(DisplayedRun run, IVisitorAccessor visitor)
{
    /// <summary>Whether the user has typed the cluster's name, which is required to change a real cluster.</summary>
    public bool IsUnlocked { get; set; }

    /// <summary>Returns why the page forbids a kind of action, as in a lesson, or null if it is allowed.</summary>
    public Func<ActKind, string?> GetRestrictionReason { get; set; } = _ => null;

    /// <summary>Whether the run is a simulation that accepts scenario actions.</summary>
    public bool CanApplyActions => run.Session.Controls is not null && run.Session.Restrictions.FaultsDisabledReason is null;

    public bool CanInjectFaults => CanApplyActions || (run.IsLive && FaultsDisabledReason is null);

    public bool CanSendCommands => (run.Session.Controls is not null || run.IsLive) && CommandsDisabledReason is null;

    public string? WritesDisabledReason => Explain(run.Session.Restrictions.WritesDisabledReason);

    public string? CommandsDisabledReason => Explain(run.Session.Restrictions.CommandsDisabledReason);

    public string? FaultsDisabledReason => run.Session.Restrictions.FaultsDisabledReason ?? LockedReason;

    public string? ProcessFaultsDisabledReason => run.IsLive ? LiveText.NoNodeControl : null;

    public string? NewRunsDisabledReason => visitor.Current.GetDenialReason(AccessScope.Read);

    public bool CanHunt => visitor.Current.GetDenialReason(AccessScope.Admin) is null;

    private string? LockedReason => IsUnlocked ? null : run.Session.Restrictions.ConfirmationPrompt;

    public bool AllowsAny(params ActKind[] kinds) => kinds.Any(kind => GetRestrictionReason(kind) is null);

    /// <exception cref="InvalidOperationException">None of the given kinds of action is allowed.</exception>
    public void RequireAny(params ActKind[] kinds)
    {
        if (!AllowsAny(kinds))
        {
            throw new InvalidOperationException(GetRestrictionReason(kinds[0]));
        }
    }

    // Typing a real cluster's name does not help a user who lacks the scope.
    private string? Explain(string? denial) => run.IsLive ? denial ?? LockedReason : LockedReason ?? denial;
}
