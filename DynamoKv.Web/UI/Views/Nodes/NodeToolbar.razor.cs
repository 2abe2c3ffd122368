using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Views.Nodes;

/// <summary>The toolbar for the selected node in a diagram. Hidden while no node is selected.</summary>
public sealed partial class NodeToolbar
{
    private NodeId? _currentNodeId;
    private Key? _currentKey;
    private NodeId? _linkTarget;
    private Key _requestedKey;
    private string? _keyText;
    private string _valueText = string.Empty;
    private string? _errorMessage;
    private ClientResponse? _response;
    private bool _isWaiting;

    [Parameter, EditorRequired]
    public ViewContext Context { get; set; } = null!;

    /// <summary>Restricts the available actions. Null allows all actions.</summary>
    [CascadingParameter]
    public LessonActionGate? Gate { get; set; }

    private NodeView? Node => Context.HasTools && HasAllowedActions && Context.Selection.Node is { } id && Context.Snapshot.Nodes.TryGetValue(id, out var node) ? node : null;

    /// <summary>True if the page allows any toolbar action. A fully disabled toolbar would only waste space.</summary>
    private bool HasAllowedActions =>
        Gate is null
            || Gate.AllowedActions.Any(
                kind =>
                    kind is ActKind.Get or ActKind.Put or ActKind.Crash or ActKind.Restart or ActKind.Pause or ActKind.Partition or ActKind.Slow);

    /// <summary>The text in the key field: the user's input, or otherwise the selected key.</summary>
    private string KeyFieldText => _keyText ?? Context.Selection.Key?.Text ?? string.Empty;

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        if (_currentNodeId != Context.Selection.Node)
        {
            (_currentNodeId, _linkTarget, _keyText, _response, _errorMessage) = (Context.Selection.Node, null, null, null, null);
        }

        if (_response is not null && Context.Contexts?.IsLatest(_requestedKey, _response) == false)
        {
            _response = null;
        }

        if (_currentKey != Context.Selection.Key)
        {
            (_currentKey, _keyText) = (Context.Selection.Key, null);
            if (_currentKey != _requestedKey)
            {
                (_response, _errorMessage) = (null, null);
            }
        }
    }

    private IEnumerable<NodeId> ListPeers(NodeView node) => DepartedNodes
        .ListRemaining(Context.Session, Context.Snapshot).Select(peer => peer.Id).Where(peer => peer != node.Id);

    private NodeId? GetLinkTarget(NodeView node) => _linkTarget is { } chosen && ListPeers(node).Contains(chosen)
        ? chosen
        : ListPeers(node).Select(other => (NodeId?)other).FirstOrDefault();

    private void SelectLinkTarget(ChangeEventArgs change) => _linkTarget = NodeId.TryParse(change.Value as string, out var other) ? other : null;

    private IEnumerable<NodeActionOption> ApplyLessonRestrictions(IEnumerable<NodeActionOption> actions) =>
        actions.Select(tool => tool with { DisabledReason = Gate?.GetDenialReason(tool.Action) ?? tool.DisabledReason });

    private string? GetReadDisabledReason(NodeView node) => Context.Session.Restrictions.ReadsDisabledReason
        ?? Gate?.GetDenialReason(ActKind.Get) ?? GetRequestDisabledReason(node);

    private string? GetRequestDisabledReason(NodeView node) =>
        node.Condition == NodeCondition.Down ? TextTemplate.Format(FaultText.IsDown, node.Id)
        : NodeToolbarActions.DescribeDeparture(node, Context)
            ?? (KeyFieldText.Length == 0 ? NodeToolText.NoKey : null);

    private string? GetWriteDisabledReason(NodeView node) => Context.WritesDisabledReason ?? Gate?.GetDenialReason(ActKind.Put) ?? GetRequestDisabledReason(node);

    private Task GetAsync() => SendRequestAsync(key => new ClientRequest.Get(default, key, RequestOptions.None));

    private Task PutAsync() => Node is { } node && GetWriteDisabledReason(node) is null
        ? SendRequestAsync(CreatePut)
        : Task.CompletedTask;

    private ClientRequest.Put CreatePut(Key key) => new(
        default, key, RequestOptions.None,
        Context.Contexts?.CreateContent(key, _valueText, Context.WriteTime) ?? WriteContent.Text(_valueText),
        Context.Contexts?.Get(key), OnlyIfAbsent: false);

    private async Task SendRequestAsync(Func<Key, ClientRequest> createRequest)
    {
        if (_isWaiting)
        {
            return;
        }

        _response = null;
        if (Node is not { } node || !Key.TryCreate(KeyFieldText, out var key, out _errorMessage))
        {
            return;
        }

        (_requestedKey, _isWaiting) = (key, true);
        try
        {
            _response = await Context.Host.SendRequestAsync(node.Id, createRequest(key));
            _errorMessage = _response is null ? RequestText.ResultNoResponse : null;
        }
        finally
        {
            _isWaiting = false;
        }

        if (_response is not null)
        {
            Context.Contexts?.RecordResponse(key, _response);
        }

        if (Context.Selection.Node != node.Id)
        {
            (_response, _errorMessage) = (null, null); // The toolbar now shows another node.
        }
    }
}
