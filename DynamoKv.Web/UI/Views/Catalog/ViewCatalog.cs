using DynamoKv.Web.UI.Views.Flow;
using DynamoKv.Web.UI.Views.Gossip;
using DynamoKv.Web.UI.Views.Log;
using DynamoKv.Web.UI.Views.Merkle;
using DynamoKv.Web.UI.Views.Plots;
using DynamoKv.Web.UI.Views.Ring;
using DynamoKv.Web.UI.Views.State;
using DynamoKv.Web.UI.Views.Topology;
using DynamoKv.Web.UI.Views.Versions;
using MudBlazor;

namespace DynamoKv.Web.UI.Views.Catalog;

/// <summary>The registry of Lab views, in the order of their keyboard shortcuts.</summary>
public static class ViewCatalog
{
    public const int MaxVisibleViews = 4;

    /// <summary>The four pictures, on which the Lab opens.</summary>
    public static IReadOnlyList<ViewKind> Overview { get; } =
        [ViewKind.Ring, ViewKind.Flow, ViewKind.Versions, ViewKind.Merkle];

    public static IReadOnlyList<ViewDescriptor> All { get; } =
    [
        new(ViewKind.Ring, ViewText.Ring, Icons.Material.Filled.DonutLarge, typeof(RingView)),
        new(ViewKind.Flow, ViewText.Flow, Icons.Material.Filled.SwapCalls, typeof(FlowView)),
        new(ViewKind.Versions, ViewText.Versions, Icons.Material.Filled.AccountTree, typeof(VersionsView)),
        new(ViewKind.Merkle, ViewText.Merkle, Icons.Material.Filled.Compare, typeof(MerkleTreesView)),
        new(ViewKind.State, ViewText.State, Icons.Material.Filled.Memory, typeof(StateView)) { HasDiagram = false },
        new(ViewKind.Log, ViewText.Log, Icons.Material.Filled.ListAlt, typeof(LogView)) { HasDiagram = false },
        new(ViewKind.Plots, ViewText.Plots, Icons.Material.Filled.ShowChart, typeof(PlotsView)),
        new(ViewKind.Topology, ViewText.Topology, Icons.Material.Filled.Hub, typeof(TopologyView)),
        new(ViewKind.Gossip, ViewText.Gossip, Icons.Material.Filled.GridOn, typeof(GossipView)),
    ];

    public static ViewDescriptor? Find(ViewKind kind) => All.FirstOrDefault(view => view.Kind == kind);

    /// <summary>Parses "ring,flow", skipping unknown and duplicate names. Defaults to the first view.</summary>
    public static IReadOnlyList<ViewKind> Parse(string? text) =>
        FromNames((text ?? string.Empty).Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries));

    public static IReadOnlyList<ViewKind> FromNames(IEnumerable<string> names)
    {
        var kinds = names.Select(name => All.FirstOrDefault(view => view.UrlName == name)).OfType<ViewDescriptor>()
            .Select(view => view.Kind).Distinct().Take(MaxVisibleViews).ToArray();
        return kinds.Length == 0 ? [All[0].Kind] : kinds;
    }

    public static string Format(IReadOnlyList<ViewKind> kinds) =>
        string.Join(',', kinds.Select(kind => Find(kind)!.UrlName));

    /// <summary>Adds or removes a view, keeping at least one. Exceeding the limit drops the oldest view.</summary>
    public static IReadOnlyList<ViewKind> Toggle(IReadOnlyList<ViewKind> shown, ViewKind kind)
    {
        if (shown.Contains(kind))
        {
            return shown.Count == 1 ? shown : [.. shown.Where(other => other != kind)];
        }

        return [.. shown.Skip(shown.Count >= MaxVisibleViews ? 1 : 0), kind];
    }
}
