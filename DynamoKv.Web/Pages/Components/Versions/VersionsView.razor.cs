using DynamoKv.Engine.Projections.Graphs;
using DynamoKv.Web.Components.Board;
using DynamoKv.Web.Components.Viewing;
using DynamoKv.Web.Components.Views;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Web.Components.Versions;

/// <summary>
/// The versions of the chosen key, up to the cursor: a projection of the log, and what a person does with siblings.
/// </summary>
public sealed partial class VersionsView
{
    /// <summary>How many keys the choice offers.</summary>
    public const int MaxKeys = 200;

    /// <summary>How wide the picture is taken to be before the browser has said it.</summary>
    private const double UsualRoom = 550;

    private IReadOnlyList<Dot> _compared = [];
    private LogFold<VersionHistory>? _fold;
    private VersionGraph? _graph;
    private IReadOnlyList<Key> _keys = [];
    private (object Nodes, long Cursor, Key? Key) _graphOf;
    private double _room = UsualRoom;
    private bool _isWhole;

    /// <summary>All that the view knows.</summary>
    [Parameter, EditorRequired]
    public ViewContext Context { get; set; } = null!;

    private bool IsLastWriteWins => Context.Session.Options.VersionMode == VersionMode.LastWriteWins;

    /// <summary>What a read returns now, a sentence; null: nothing was written.</summary>
    private string? Lead => _graph?.Current.ToArray() switch
    {
        [{ Written.Version.IsTombstone: true } only] => TextTemplate.Fill(
            VersionsText.LeadDeleted, _graph.Key, VersionLabels.Name(only.Written)),
        [var only] => TextTemplate.Fill(VersionsText.LeadOne, _graph.Key, VersionLabels.Name(only.Written)),
        { Length: > 1 } several => TextTemplate.Fill(VersionsText.LeadSeveral, _graph.Key, several.Length)
            + (VersionLabels.Dropped(_graph) is var (dropped, by)
                ? " " + TextTemplate.Fill(VersionsText.LeadDots, VersionLabels.Name(dropped), dropped.Version.Clock, by.Version.Clock)
                : null),
        _ => null,
    };

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        var of = (Context.Snapshot.Nodes, Context.Cursor, Context.Selection.Key ?? Context.Example);
        if (_graph is not null && of.Equals(_graphOf))
        {
            return;
        }

        _graphOf = of;
        var shown = Context.Selection.Key ?? Context.Example ?? Kept;
        _keys = KeysOf(Context.Snapshot, shown);
        _graph = (shown ?? Longest()) is { } key ? GraphOf(key) : null;
        _compared = [.. _compared.Where(dot => _graph?.Find(dot) is not null)];
        if (_graph is not null)
        {
            Context.Session.LookAt(_graph.Key); // it may be one that this view has picked
        }
    }

    private static IReadOnlyList<Key> KeysOf(ClusterSnapshot snapshot, Key? chosen)
    {
        var keys = new SortedSet<Key>(snapshot.Nodes.Values.SelectMany(node => node.Rows.Keys.Take(MaxKeys)).Take(MaxKeys * 2));
        if (chosen is { } key)
        {
            keys.Add(key);
        }

        return [.. keys];
    }

    /// <summary>The key on show, while any node has it: another one is not put before a reader's eyes. Null: none is.</summary>
    private Key? Kept => _graph is { Key: var key } && Context.Snapshot.Nodes.Values.Any(node => node.Rows.ContainsKey(key)) ? key : null;

    /// <summary>Where nobody has chosen, it begins with the key that has the most versions.</summary>
    private Key? Longest() =>
        _keys.Count == 0 ? null : _keys.MaxBy(key => Context.Snapshot.Nodes.Values.Max(node => node.Rows.GetValueOrDefault(key)?.Count ?? 0));

    private VersionGraph GraphOf(Key key)
    {
        if (_fold is null || _graph?.Key != key)
        {
            _fold = new LogFold<VersionHistory>(() => new VersionHistory(key), (history, entries) => history.Apply(entries));
        }

        return VersionGraph.Of(_fold.At(Context.Session, Context.Cursor), Context.Snapshot, Context.Session.Options.VersionMode);
    }

    private void ChooseKey(ChangeEventArgs change)
    {
        if (Key.TryCreate(change.Value as string, out var key, out _))
        {
            Context.Host.Select(Context.Selection with { Key = key });
        }
    }

    private void Resize(BoardSize size) => _room = size.Width;

    private void ShowOlder() => _isWhole = !_isWhole;

    private void Compare(Dot dot) => _compared = _compared.Contains(dot)
        ? [.. _compared.Where(other => other != dot)]
        : [.. _compared.TakeLast(1), dot];

    /// <summary>Through the first of the key's replicas that runs: it coordinates.</summary>
    private Task<ClientResponse?> SendAsync(WriteContent content, CausalContext context)
    {
        var key = _graph!.Key;
        NodeId? via = Context.HomesOf(key).Where(IsUp).Select(node => (NodeId?)node).FirstOrDefault();
        return Context.Host.AskAsync(via, new ClientRequest.Put(default, key, RequestOptions.None, content, context, OnlyIfAbsent: false));
    }

    private bool IsUp(NodeId node) => Context.Snapshot.Nodes.TryGetValue(node, out var view) && view.Condition == NodeCondition.Up;
}
