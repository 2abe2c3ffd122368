using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Classrooms;

namespace DynamoKv.Web.UI.Layout;

/// <summary>An item in the top navigation bar. Every page belongs to one item.</summary>
/// <param name="PathPrefixes">The path prefixes of the item's pages. Empty if the item is a single page.</param>
public sealed record NavItem(string Path, string Text, params ImmutableArray<string> PathPrefixes)
{
    public const string LabPath = "/lab/main";

    /// <summary>True if the paths below this tab select an item on the same page, which keeps its tabs.</summary>
    public bool HasSelectionInPath { get; init; }

    /// <summary>The item's tabs, or empty if the item has a single page.</summary>
    public ImmutableArray<NavItem> Tabs { get; init; } = [];

    /// <summary>The link relative to the app's base URL, which may differ from the host's root.</summary>
    public string Link => Path == "/" ? "./" : Path[1..];

    /// <summary>In a wide window, Help is a button at the end of the top bar.</summary>
    public static NavItem Help => new("/help", NavText.Help);

    /// <param name="hasServer">False on the static site, which has no classes.</param>
    public static IReadOnlyList<NavItem> Create(SessionMode mode, bool hasServer = true) => mode == SessionMode.Live
        ? [new("/", NavText.Live), Lab, Cluster, Help]
        : [new("/", NavText.Start), CreateLearn(hasServer), Lab, Experiments, Cluster, Teach, Help];

    private static NavItem Lab => new(LabPath, NavText.Lab, "/lab", "/runs", "/compare", "/scenarios");

    private static NavItem Experiments => new("/experiments", NavText.Experiments, "/experiments");

    private static NavItem Teach => new("/" + ClassAddress.TeachPath, NavText.Teach, "/lessons/edit");

    private static NavItem Cluster => Create(
        NavText.Cluster, new("/cluster", NavText.Overview, "/cluster"),
        new("/keys", NavText.Keys, "/keys") { HasSelectionInPath = true },
        new("/cluster/membership", NavText.Membership), new("/cluster/repairs", NavText.Repairs));

    /// <summary>Returns the item to which a path belongs. The path must start with a slash.</summary>
    public static NavItem? Find(IReadOnlyList<NavItem> items, string path) =>
        items.LastOrDefault(item => item.Matches(path)); // The pages of Teach are below the prefixes of Learn.

    /// <summary>Returns the link for a visitor. On a shared server, the Lab opens the visitor's own run.</summary>
    public string GetLink(SessionMode mode, bool isMultiUser) =>
        Path == LabPath && isMultiUser && mode == SessionMode.Simulation ? $"lab/{HomeRunSelector.OwnRunAlias}" : Link;

    /// <summary>Returns true if the path matches this item. The path must start with a slash.</summary>
    public bool Matches(string path) =>
        path == Path || PathPrefixes.Any(prefix => path == prefix || path.StartsWith(prefix + "/", StringComparison.Ordinal));

    private static NavItem CreateLearn(bool hasServer)
    {
        ImmutableArray<NavItem> tabs =
        [
            new("/lessons", NavText.Lessons, "/lessons"), new("/challenges", NavText.Challenges, "/challenges"),
            new("/practice", NavText.Practice, "/practice"), new("/homework", NavText.Homework, "/homework"),
        ];
        return Create(NavText.Learn, hasServer ? tabs.Add(new("/class", NavText.JoinClass, "/class")) : tabs);
    }

    private static NavItem Create(string text, params ImmutableArray<NavItem> tabs) =>
        new(tabs[0].Path, text, [.. tabs.SelectMany(tab => tab.PathPrefixes)]) { Tabs = tabs };
}
