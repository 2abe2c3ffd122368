// The panel for get, put and delete requests.
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Player.Requests;

/// <summary>Sends a request at the playback position. On failure, shows the reason and returns null.</summary>
public delegate Task<ClientResponse?> SubmitRequest(NodeId? via, ClientRequest request);

/// <summary>Sends get, put and delete requests. Shows which values a put after a get will replace.</summary>
public sealed partial class RequestPanel
{
    public const string KeyFieldId = "request-key";

    public const string ValueFieldId = "request-value";

    /// <summary>A separate form for the key field, so Enter sends a get there but a put in the value field.</summary>
    private const string GetFormId = "request-get";

    private string _keyText = string.Empty;
    private string _valueText = string.Empty;
    private string _entryNodeName = string.Empty;
    private int _readQuorum;
    private int _writeQuorum;
    private Key _requestedKey;
    private ClientResponse? _response;
    private string? _errorMessage;
    private long _responseEvent; // The response is hidden when the cursor is before this event.
    private bool _isWaiting;
    private bool _isResponseRowOpen; // The row stays open between requests, so that the pictures do not jump.
    private Key? _lastSelectedKey;
    private Quorum? _lastQuorum;
    private int _lastGeneration;
    private CausalContextCache? _lastContexts;
    private CausalContext? _dismissedContext;

    [Parameter, EditorRequired]
    public ClusterSnapshot Snapshot { get; set; } = null!;

    [Parameter, EditorRequired]
    public Quorum Quorum { get; set; } = null!;

    /// <summary>The displayed run. Without it, clocks show raw counters and every node is offered.</summary>
    [Parameter]
    public IClusterSession? Session { get; set; }

    /// <summary>True if sloppy quorums are enabled, which weakens the guarantee of R + W &gt; N.</summary>
    [Parameter]
    public bool IsSloppy { get; set; }

    /// <summary>Changes when the page shows another run, but not when it continues in a fork.</summary>
    [Parameter]
    public int RunGeneration { get; set; }

    /// <summary>The options that differ from the defaults, such as "via B, W 3". Empty if there are none.</summary>
    private string ChosenOptions => string.Join(", ", new[]
    {
        _entryNodeName.Length > 0 ? TextTemplate.Format(RequestText.ChosenVia, _entryNodeName) : null,
        _readQuorum != Quorum.R ? TextTemplate.Format("{0} {1}", RequestText.Read, _readQuorum) : null,
        _writeQuorum != Quorum.W ? TextTemplate.Format("{0} {1}", RequestText.Write, _writeQuorum) : null,
    }.OfType<string>());

    private string OptionsLabel =>
        ChosenOptions is [_, ..] chosen ? $"{RequestText.RequestOptions}: {chosen}" : RequestText.RequestOptions;

    private Instant WriteTime => Session is { Mode: SessionMode.Live } ? Session.Now : Snapshot.Now;

    private bool HasResponseToRead =>
        _errorMessage is not null
            || (_response is not (null or ClientResponse.Stored) && Snapshot.EventNumber >= _responseEvent);

    private string QuorumOverlapText => _readQuorum + _writeQuorum <= Quorum.N ? RequestText.NoOverlap
        : IsSloppy ? RequestText.OverlapSloppy
        : RequestText.Overlap;

    [Parameter, EditorRequired]
    public CausalContextCache ContextCache { get; set; } = null!;

    /// <summary>The key selected on the ring. The form follows this selection.</summary>
    [Parameter]
    public Key? SelectedKey { get; set; }

    /// <summary>The key to use when the key field is empty, or null to require a key.</summary>
    [Parameter]
    public Key? DefaultKey { get; set; }

    /// <summary>The reason that writes are disabled, or null if writes are allowed.</summary>
    [CascadingParameter(Name = nameof(AccessDeniedReason))]
    public string? AccessDeniedReason { get; set; }

    /// <summary>The reason that the run accepts no gets, or null if it does.</summary>
    [Parameter]
    public string? ReadRestriction { get; set; }

    /// <summary>Restricts the available actions. Null allows all actions.</summary>
    [CascadingParameter]
    public LessonActionGate? Gate { get; set; }

    [Parameter, EditorRequired]
    public SubmitRequest Submit { get; set; } = null!;

    /// <summary>Raised when the user types a key or sends a request, so that the ring can show the key.</summary>
    [Parameter]
    public EventCallback<Key> OnKeySelected { get; set; }

    private NodeView[] EntryNodes => DepartedNodes.ListRemaining(Session, Snapshot);

    private IEnumerable<Key> SuggestedKeys => Snapshot.Nodes.Values.SelectMany(node => node.Rows.Keys).Distinct().Order().Take(50);

    private CausalContext? KnownContext => Key.TryCreate(_keyText, out var key, out _) ? ContextCache.Get(key) : null;

    private string? NextPutText => ContextCache.DescribeNextPut(_keyText);

    private bool ShowsNextPut =>
        PutDisabledReason is null && KnownContext is { } context && !ReferenceEquals(context, _dismissedContext);

    /// <summary>Marks the buttons while a request is in flight. A disabled button would lose the focus.</summary>
    private string? BusyAttribute => _isWaiting ? "true" : null;

    private string? ReadDisabledReason => ReadRestriction ?? Gate?.GetDenialReason(ActKind.Get);

    private string? PutDisabledReason => AccessDeniedReason ?? Gate?.GetDenialReason(ActKind.Put);

    private string? DeleteDisabledReason => AccessDeniedReason ?? Gate?.GetDenialReason(ActKind.Delete);

    private string ContextText => KnownContext is { } context
        ? TextTemplate.Format(
            RequestText.Context, WriteNumberIndex.Get(Session, Key.Of(_keyText)).Format(context.Clock))
        : RequestText.ContextNone;

    /// <summary>Reads a key as if the user had typed it and clicked Get.</summary>
    public async Task<ClientResponse?> ReadAsync(Key key)
    {
        _keyText = key.Text;
        await GetAsync();
        return _response;
    }

    /// <summary>Sends the form's request through a node. Without a value, a put stores the node's name.</summary>
    internal async Task SendThroughAsync(NodeId node, bool isPut)
    {
        var value = _valueText.Length > 0 ? _valueText : TextTemplate.Format(RequestText.ValueThroughNode, node);
        var request = SendRequestAsync(key => isPut ? CreatePut(key, value) : CreateGet(key), node);
        StateHasChanged();
        await request;
        StateHasChanged();
    }

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        if (RunGeneration != _lastGeneration)
        {
            (_lastGeneration, _lastQuorum, _entryNodeName) = (RunGeneration, null, string.Empty);
            _valueText = string.Empty;
        }

        if (Quorum != _lastQuorum)
        {
            (_lastQuorum, _readQuorum, _writeQuorum) = (Quorum, Quorum.R, Quorum.W);
        }

        if (ContextCache != _lastContexts)
        {
            (_lastContexts, _response, _errorMessage) = (ContextCache, null, null); // The page shows another run.
        }

        DropOutdatedResponse();
        if (_entryNodeName.Length > 0 && !EntryNodes.Any(node => node.Id.Value == _entryNodeName))
        {
            _entryNodeName = string.Empty;
        }

        if (SelectedKey is { } key && key != _lastSelectedKey)
        {
            var isFirst = _lastSelectedKey is null; // The page's initial selection must not overwrite the user's input.
            _lastSelectedKey = key;
            _keyText = isFirst && _keyText.Length > 0 ? _keyText : key.Text;
            if (key != _requestedKey)
            {
                (_response, _errorMessage) = (null, null);
            }
        }
        else if (SelectedKey is null && _lastSelectedKey is not null && DefaultKey is not null)
        {
            (_lastSelectedKey, _keyText) = (null, ""); // The placeholder now names the key that the pictures follow.
            (_response, _errorMessage) = (null, null);
        }
    }

    private void DropOutdatedResponse() =>
        _response = _response is not null && ContextCache.IsLatest(_requestedKey, _response) ? _response : null;

    private Task SelectTypedKeyAsync() => Key.TryCreate(_keyText, out var key, out _) && key != SelectedKey ? OnKeySelected.InvokeAsync(key) : Task.CompletedTask;

    /// <summary>Reads the key when the user presses Enter. If gets are not allowed, only selects the key.</summary>
    private Task SubmitKeyFieldAsync() => ReadDisabledReason is null
        ? _isWaiting ? Task.CompletedTask : GetAsync()
        : Key.TryCreate(_keyText, out var key, out _errorMessage) ? OnKeySelected.InvokeAsync(key) : Task.CompletedTask;

    /// <summary>Fills an empty key field, so that a write cannot go to a key that the page chose later.</summary>
    private void AdoptDefaultKey() => _keyText = _keyText.Length == 0 ? DefaultKey?.Text ?? "" : _keyText;

    /// <summary>Keeps the pictures on the key that the user is about to write.</summary>
    private Task PinDefaultKeyAsync()
    {
        var isEmpty = _keyText.Length == 0;
        AdoptDefaultKey();
        return isEmpty ? SelectTypedKeyAsync() : Task.CompletedTask;
    }

    private ClientRequest.Get CreateGet(Key key) =>
        new(default, key, new RequestOptions(Read: GetQuorumOverride(_readQuorum, Quorum.R)));

    private ClientRequest.Put CreatePut(Key key, string value) => new(
        default, key, new RequestOptions(Write: GetQuorumOverride(_writeQuorum, Quorum.W)),
        ContextCache.CreateContent(key, value, WriteTime), ContextCache.Get(key), false);

    private void CloseResponse() => (_response, _errorMessage, _dismissedContext) = (null, null, KnownContext);

    private Task GetAsync() => SendRequestAsync(CreateGet);

    private Task PutAsync() => PutDisabledReason is null ? WriteAsync() : Task.CompletedTask;

    private Task WriteAsync() => SendRequestAsync(key => CreatePut(key, _valueText));

    private Task DeleteAsync() => SendRequestAsync(key =>
        new ClientRequest.Delete(default, key, new RequestOptions(Read: GetQuorumOverride(_readQuorum, Quorum.R), Write: GetQuorumOverride(_writeQuorum, Quorum.W)), ContextCache.Get(key)));

    // Omit a default R or W if the cluster has fewer than N nodes, so the default is capped at the cluster size.
    private int? GetQuorumOverride(int count, int defaultCount) =>
        count == defaultCount && EntryNodes.Length < Quorum.N ? null : count;

    private async Task SendRequestAsync(Func<Key, ClientRequest> createRequest, NodeId? entryNode = null)
    {
        if (_isWaiting)
        {
            return; // Ignores the second click of a double-click.
        }

        _response = null;
        AdoptDefaultKey();
        if (!Key.TryCreate(_keyText, out var key, out _errorMessage))
        {
            return;
        }

        _requestedKey = key;
        _isWaiting = true;
        var generation = RunGeneration;
        try
        {
            await OnKeySelected.InvokeAsync(key);
            entryNode ??= NodeId.TryParse(_entryNodeName, out var via) ? via : null;
            _response = await Submit(entryNode, createRequest(key));
            _responseEvent = Snapshot.EventNumber;
            _errorMessage = _response is null ? RequestText.ResultNoResponse : null;
        }
        catch (Exception exception) when (UserFacingErrors.IsExpected(exception))
        {
            _errorMessage = exception.Message;
        }
        finally
        {
            _isWaiting = false;
        }

        if (generation != RunGeneration)
        {
            (_response, _errorMessage) = (null, null); // The response and its context belong to another run.
        }
        else if (_response is not null)
        {
            ContextCache.RecordResponse(key, _response);
        }
    }

    private void ForgetContext()
    {
        if (Key.TryCreate(_keyText, out var key, out _))
        {
            ContextCache.Remove(key);
            DropOutdatedResponse();
        }
    }
}
