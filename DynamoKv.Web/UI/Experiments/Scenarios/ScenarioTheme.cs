using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Web.UI.Experiments.Scenarios;

/// <summary>A group of scenarios that share a theme on the Scenarios page.</summary>
/// <param name="Id">The theme's identifier in URLs.</param>
/// <param name="Entries">The introductory scenarios, and then the others in library order. Never empty.</param>
public sealed record ScenarioTheme(string Id, string Title, IReadOnlyList<ScenarioEntry> Entries)
{
    /// <summary>The ID of the group that holds all user-saved scenarios, regardless of their theme.</summary>
    public const string UserSavedId = "mine";

    private const string OtherId = "other";

    private static readonly string[] Introductory =
        ["availability-with-one-node-down", "quorum-overlap-reads-fresh", "stale-read-under-partition"];

    private static (string Id, string Title)[] KnownThemes =>
    [
        (UserSavedId, LibraryText.Saved), ("quorums", LibraryText.Quorums), ("nodes", LibraryText.NodeFailures),
        ("networks", LibraryText.Networks), ("versions", LibraryText.Versions), ("membership", LibraryText.Membership),
        ("disks", LibraryText.Disks), ("repair", LibraryText.Repair), ("load", LibraryText.Load),
        ("famous", LibraryText.Famous), ("experiments", LibraryText.Experiments),
    ];

    /// <summary>
    /// Groups scenarios by theme. Known themes come first in a fixed order, then unknown themes by ID, then scenarios
    /// without a theme.
    /// </summary>
    public static IReadOnlyList<ScenarioTheme> GroupByTheme(IEnumerable<ScenarioEntry> entries) =>
    [
        .. entries.GroupBy(entry => entry.Origin == ScenarioOrigin.UserSaved ? UserSavedId : entry.Theme.Length > 0 ? entry.Theme : OtherId)
            .Select(group => new ScenarioTheme(group.Key, GetTitle(group.Key), [.. group.OrderBy(entry => !Introductory.Contains(entry.Id))]))
            .OrderBy(theme => GetSortOrder(theme.Id)).ThenBy(theme => theme.Id, StringComparer.Ordinal),
    ];

    private static string GetTitle(string id) => id == OtherId ? LibraryText.Other : KnownThemes.FirstOrDefault(known => known.Id == id).Title ?? id;

    private static int GetSortOrder(string id) => id == OtherId ? int.MaxValue : Array.FindIndex(KnownThemes, known => known.Id == id) is >= 0 and var index ? index : KnownThemes.Length;
}
