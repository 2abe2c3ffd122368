namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>The restrictions on a session. Each is a user-facing reason, or null if the action is allowed.</summary>
/// <param name="FaultsDisabledReason">Applies to crashing, pausing, partitioning and restarting nodes.</param>
/// <param name="RunsDisabledReason">Applies to creating and forking runs.</param>
/// <param name="ConfirmationPrompt">The confirmation that is required before any change.</param>
public sealed record SessionRestrictions(string? FaultsDisabledReason, string? SpeedDisabledReason, string? RunsDisabledReason, string? ConfirmationPrompt)
{
    /// <summary>The text that the user must type to confirm changes, or null if no confirmation is needed.</summary>
    public string? ConfirmationText { get; init; }

    /// <summary>Why gets are disabled, or null if they are allowed.</summary>
    public string? ReadsDisabledReason { get; init; }

    /// <summary>Why puts and deletes are disabled even after the user confirms, or null if they are allowed.</summary>
    public string? WritesDisabledReason { get; init; }

    /// <summary>The reason that administrative commands are disabled, or null if they are allowed.</summary>
    public string? CommandsDisabledReason { get; init; }

    public static SessionRestrictions None { get; } = new(null, null, null, null);
}
