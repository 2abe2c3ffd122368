using DynamoKv.Engine.Projections.Graphs;
using DynamoKv.Web.UI.Shared.Board;
using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Versions;

/// <summary>Shows the selected key's version history up to the cursor and lets the user resolve siblings.</summary>
public sealed partial class VersionsView
{
    /// <summary>The width that is assumed until the browser reports the actual width.</summary>
    private const double DefaultWidth = 550;

    private readonly LastResult<VersionGraph> _graphs = new();
    private readonly LastResult<(Drawing, Extent)> _wholeGraph = new();
    private IReadOnlyList<Dot> _comparedDots = [];
    private IncrementalLogProjection<VersionHistory>? _historyProjection;
    private VersionGraph? _graph;
    private double _availableWidth = DefaultWidth;
    private bool _showsAllVersions;

    [Parameter, EditorRequired]
    public ViewContext Context { get; set; } = null!;

    private bool IsLastWriteWins => Context.Options.VersionMode == VersionMode.LastWriteWins;

    private object PictureInputs => (_graph, Context.Selection, Context.OwnOperations, Context.Stage);

    private string Label => TextTemplate.Format(VersionsText.Caption, _graph?.Key);

    private string EmptyReason => _graph is null ? VersionsText.NoKey
        : TextTemplate.Format(Context.IsLive ? VersionsText.NotReported : VersionsText.NotWritten, _graph.Key);

    /// <summary>A sentence that describes what a read would return, or null if the key has no versions.</summary>
    private string? Summary => _graph?.Current.ToArray() switch
    {
        [_, ..] all when all.All(one => one.IsExpired) =>
            Context.IsCompact ? VersionsText.BriefExpired : TextTemplate.Format(VersionsText.LeadExpired, _graph.Key),
        { } all when Context.IsCompact && all.Count(one => one.IsExpired) is > 0 and var expired =>
            TextTemplate.Format(VersionsText.BriefSomeExpired, all.Length, expired),
        [_] when Context.IsCompact => VersionsText.BriefOne,
        { Length: > 1 and var count } when Context.IsCompact => TextTemplate.Format(VersionsText.BriefSeveral, count),
        [{ Written.Version.IsTombstone: true } only] => TextTemplate.Format(
            VersionsText.LeadDeleted, _graph.Key, VersionLabels.FormatName(only.Written)),
        [var only] => TextTemplate.Format(VersionsText.LeadOne, _graph.Key, VersionLabels.FormatName(only.Written)),
        { Length: > 1 } several => TextTemplate.Format(VersionsText.LeadSeveral, _graph.Key, several.Length)
            + (!Context.IsOnStage && VersionLabels.FindFalselyDominatedSibling(_graph) is var (dropped, _)
                ? " " + TextTemplate.Format(VersionsText.LeadDots, VersionLabels.FormatName(dropped))
                : null),
        _ => null,
    };

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        var retained = _graph is { Versions.IsEmpty: false } ? _graph.Key : (Key?)null;
        _graph = (Context.Key ?? retained ?? InformativeKeyFinder.Find(Context.Session, Context.Snapshot)) is { } key
            ? BuildGraph(key) : null;
        _comparedDots = [.. _comparedDots.Where(dot => _graph?.Find(dot) is not null)];
    }

    // With plain vector clocks, a put also raises the clocks of the siblings that it keeps.
    private static GraphVersion WithStoredClock(GraphVersion version, SiblingSet merged) =>
        merged.Siblings.FirstOrDefault(one => one.Dot == version.Written.Dot) is { } stored
        && !stored.Past.Equals(version.Written.Version.Past)
            ? version with { Written = version.Written with { Version = stored, Seen = stored.Past } }
            : version;

    // Static, because a shared projection must not keep the view alive that created it.
    private static IncrementalLogProjection<VersionHistory> CreateProjection(Key key) =>
        new(() => new VersionHistory(key), (history, entries) => history.Apply(entries));

    private VersionGraph BuildGraph(Key key)
    {
        if (_historyProjection is null || _graph?.Key != key)
        {
            _historyProjection = CreateProjection(key);
            (_showsAllVersions, _comparedDots) = (false, []);
        }

        Context.Session.RequestKeyRows(key);
        var history = Context.Project(_historyProjection, key, state => state.Versions.Count);
        var numbering = WriteNumberIndex.Get(Context.Session, key);
        var expired = StoredValueLabels.CountExpired(Context.Snapshot, key);
        var inputs = (history, Context.Snapshot.Nodes, numbering, expired);
        return _graphs.Get(inputs, () => Context.Shared.Get(
            inputs, () => CreateGraph(history, numbering), graph => graph.Versions.Length));
    }

    private VersionGraph CreateGraph(VersionHistory history, WriteNumbering numbering)
    {
        var graph = VersionGraph.Of(history, Context.Snapshot, Context.Options.VersionMode);
        return graph with
        {
            Versions = [.. graph.Versions.Select(version => WithStoredClock(version, graph.Merged))],
            Numbering = numbering.Including(graph.Versions.Select(version => version.Written.Version)),
        };
    }

    /// <summary>Selects a version and the request that wrote it, or expands the older versions.</summary>
    private void Select(PictureTarget target)
    {
        if (target.Version is not { } dot)
        {
            _showsAllVersions = true;
            return;
        }

        _comparedDots = _comparedDots.Contains(dot)
            ? [.. _comparedDots.Except([dot])]
            : [.. _comparedDots.TakeLast(1), dot];
        var written = Context.Selection.Version == dot ? null : _graph?.Find(dot)?.Written;
        Context.Host.Select(
            Context.Selection with
            {
                Key = _graph?.Key,
                Version = written?.Dot,
                Operation = written?.Operation,
                Message = null
            });
    }

    /// <summary>Sends the put through the key's first available replica, which coordinates the write.</summary>
    private Task<ClientResponse?> SendPutAsync(WriteContent content, CausalContext context)
    {
        var key = _graph!.Key;
        NodeId? via = Context.GetPreferenceList(key).Where(IsUp).Select(node => (NodeId?)node).FirstOrDefault();
        return Context.Host.SendRequestAsync(via, new ClientRequest.Put(default, key, RequestOptions.None, content, context, OnlyIfAbsent: false));
    }

    private bool IsUp(NodeId node) => Context.Snapshot.Nodes.TryGetValue(node, out var view) && view.Condition == NodeCondition.Up;
}
