using DynamoKv.Engine.Projections.Graphs;

namespace DynamoKv.Web.UI.Views.Versions;

/// <summary>The visible part of a key's version graph, with older versions collapsed. Immutable.</summary>
/// <param name="ChildrenOfHidden">The visible versions that have a hidden parent.</param>
public sealed record VisibleVersionGraph(VersionGraph Graph, int HiddenCount, ImmutableArray<Dot> ChildrenOfHidden)
{
    public static VisibleVersionGraph ShowAll(VersionGraph graph) => new(graph, 0, []);

    /// <summary>
    /// Shows the current versions and, optionally, their parents and the versions that they overwrote under
    /// last-write-wins. The latest write is shown even if it lost.
    /// </summary>
    public static VisibleVersionGraph ShowRecent(VersionGraph graph, bool hasParents)
    {
        var current = graph.Current.ToArray();
        var shown = current.Select(version => version.Written.Dot).ToHashSet();
        var lost = graph.Versions
            .Where(version => version is { IsLost: true, LostTo: { } to } && shown.Contains(to))
            .Select(version => version.Written.Dot).ToArray();
        var replaced = current.SelectMany(version => version.Parents).Distinct().ToArray();
        shown.UnionWith(hasParents ? replaced.Concat(lost) : []);
        if (graph.LostLatestWrite is { } latest)
        {
            shown.Add(latest.Written.Dot);
        }

        var hiddenCount = graph.Versions.Length - shown.Count + graph.LeftOut;
        if (shown.Count == 0 || hiddenCount == 0)
        {
            return ShowAll(graph);
        }

        var versions = graph.Versions.Where(version => shown.Contains(version.Written.Dot)).ToArray();
        return new VisibleVersionGraph(
            graph with { Versions = [.. versions.Select(version => version with { Parents = [.. version.Parents.Where(shown.Contains)] })] },
            hiddenCount,
            [.. versions.Where(version => version.Parents.Any(parent => !shown.Contains(parent)))
                .Select(version => version.Written.Dot)]);
    }
}
