using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Web.UI.Player.Workspace;

/// <summary>Tracks which views a page shows side by side, how they are drawn, and what they highlight.</summary>
internal sealed class ViewArrangement(DisplayedRun run, PageUrl url, Action render)
{
    public IReadOnlyList<ViewKind> VisibleViews { get; set; } = ViewCatalog.Parse(null);

    public HashSet<ViewKind> TableViews { get; } = [];

    public Dictionary<ViewKind, ViewPane> Panes { get; } = [];

    /// <summary>Whether events are spaced evenly, in causal order, instead of by time.</summary>
    public bool UsesCausalSpacing { get; private set; } = true;

    /// <summary>The assertion result whose events are highlighted, if any.</summary>
    public AssertionVerdict? CounterexampleVerdict { get; set; }

    /// <summary>Applies the view, selection and key query parameters, unless the page itself set them.</summary>
    public void ReadQuery(string? views, string? selection, string? key)
    {
        if (!url.IsSelfNavigation)
        {
            VisibleViews = ViewCatalog.Parse(views);
            run.Selection = SelectionSerializer.Parse(selection, key);
        }
    }

    /// <summary>Shows the named views for a lesson without updating the URL. An empty list has no effect.</summary>
    public void ShowByName(IReadOnlyCollection<string> names) => VisibleViews = names.Count > 0 ? ViewCatalog.FromNames(names) : VisibleViews;

    public void Show(IReadOnlyList<ViewKind> kinds)
    {
        VisibleViews = kinds;
        url.Sync();
    }

    public void ShowOnly(ViewKind kind) => Show([kind]);

    public void Toggle(ViewKind kind) => Show(ViewCatalog.Toggle(VisibleViews, kind));

    public void ToggleTable(ViewKind kind)
    {
        if (!TableViews.Remove(kind))
        {
            TableViews.Add(kind);
        }
    }

    public void ToggleAllTables()
    {
        if (TableViews.Count == 0)
        {
            TableViews.UnionWith(VisibleViews);
        }
        else
        {
            TableViews.Clear();
        }
    }

    public void ToggleSpacing()
    {
        UsesCausalSpacing = !UsesCausalSpacing;
        render();
    }

    public void Select(Selection selection)
    {
        run.Selection = selection.AlignedAfter(run.Selection, run.State.Snapshot);
        url.Sync();
        render();
    }

    public void SelectNode(NodeId node) => Select(run.Selection with { Node = node });

    public void SelectKey(Key key) => Select(run.Selection with { Key = key });

    /// <summary>
    /// Selects a key and releases the selected request, so that the views show the key's next request.
    /// </summary>
    public void FollowKey(Key key) =>
        Select(run.Selection with { Key = key, Operation = null, Message = null, Version = null });

    public void ClearSelection()
    {
        if (run.IsOpen && run.Selection != Selection.None)
        {
            Select(new Selection { ShowsAllMessages = run.Selection.ShowsAllMessages });
        }
    }

    public async ValueTask AnimateAsync(IRunPlaybackView viewer)
    {
        foreach (var kind in VisibleViews)
        {
            if (Panes.GetValueOrDefault(kind)?.AnimatedView is { } view)
            {
                await view.PushFrameAsync(viewer);
            }
        }
    }
}
