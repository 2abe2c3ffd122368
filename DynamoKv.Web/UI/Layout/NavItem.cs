using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.UI.Layout;

/// <summary>An item in the top navigation bar. Every page belongs to one item.</summary>
/// <param name="PathPrefixes">The path prefixes of the item's pages. Empty if the item is a single page.</param>
public sealed record NavItem(string Path, string Text, params ImmutableArray<string> PathPrefixes)
{
    public const string LabPath = "/lab/main";

    public bool IsInOverflowMenu { get; init; }

    /// <summary>True if the paths below this tab select an item on the same page, which keeps its tabs.</summary>
    public bool HasSelectionInPath { get; init; }

    /// <summary>The item's tabs, or empty if the item has a single page.</summary>
    public ImmutableArray<NavItem> Tabs { get; init; } = [];

    /// <summary>The link relative to the app's base URL, which may differ from the host's root.</summary>
    public string Link => Path == "/" ? "./" : Path[1..];

    public static IReadOnlyList<NavItem> Create(SessionMode mode) => mode == SessionMode.Live
        ? [new("/", NavText.Live), LabPage, Cluster, Scenarios with { IsInOverflowMenu = true }, .. OverflowItems]
        : [new("/", NavText.Start), Learn, Lab, Experiments, Cluster, .. OverflowItems];

    private static NavItem LabPage => new(LabPath, NavText.Lab, "/lab");

    private static NavItem Lab => Create(NavText.Lab, LabPage, new("/runs", NavText.Runs, "/runs", "/compare"));

    private static NavItem Learn => Create(
        NavText.Learn, new("/lessons", NavText.Lessons, "/lessons"),
        new("/challenges", NavText.Challenges, "/challenges"), new("/practice", NavText.Practice, "/practice"),
        new("/homework", NavText.Homework, "/homework"), new("/class", NavText.Class, "/class"));

    private static NavItem Experiments => Create(
        NavText.Experiments, new("/experiments", NavText.Questions, "/experiments"), Scenarios,
        new("/experiments/saved", NavText.Saved));

    private static NavItem Scenarios => new("/scenarios", NavText.Scenarios, "/scenarios");

    private static NavItem Cluster => Create(
        NavText.Cluster, new("/cluster", NavText.Overview, "/cluster"),
        new("/keys", NavText.Keys, "/keys") { HasSelectionInPath = true },
        new("/cluster/membership", NavText.Membership), new("/cluster/repairs", NavText.Repairs));

    private static NavItem[] OverflowItems =>
        [new("/settings", NavText.Settings) { IsInOverflowMenu = true }, new("/help", NavText.Help) { IsInOverflowMenu = true }];

    /// <summary>Returns the link for a visitor. On a shared server, the Lab opens the visitor's own run.</summary>
    public string GetLink(SessionMode mode, bool isMultiUser) =>
        Path == LabPath && isMultiUser && mode == SessionMode.Simulation ? $"lab/{HomeRunSelector.OwnRunAlias}" : Link;

    /// <summary>Returns true if the path matches this item. The path must start with a slash.</summary>
    public bool Matches(string path) =>
        path == Path || PathPrefixes.Any(prefix => path == prefix || path.StartsWith(prefix + "/", StringComparison.Ordinal));

    private static NavItem Create(string text, params ImmutableArray<NavItem> tabs) =>
        new(tabs[0].Path, text, [.. tabs.SelectMany(tab => tab.PathPrefixes)]) { Tabs = tabs };
}
