using DynamoKv.Web.UI.Shared.Preferences;
using DynamoKv.Web.UI.Shared.Values;
using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Cluster.Keys.Editing;

/// <summary>
/// Edits one key. The form follows the cluster until the user enters it. A write's context is always that of the
/// versions on screen, so it never supersedes a version that the user has not seen.
/// </summary>
public sealed partial class KeyEditor
{
    private SiblingSet _shown = SiblingSet.Empty;
    private ValueDraft _draft = new(null);
    private StoredEdit _stored = null!;
    private string? _result;
    private bool _isMergeable;
    private bool _isPinned;
    private bool _isRestored;
    private bool _isBusy;
    private bool _isWritten; // Disables Save until the next edit, because a write can end within a double click.

    [Parameter, EditorRequired]
    public IClusterSession Session { get; set; } = null!;

    [Parameter, EditorRequired]
    public KeyReplicas Replicas { get; set; } = null!;

    /// <summary>The reason that the user may not write, or null if writes are allowed.</summary>
    [Parameter]
    public string? DisabledReason { get; set; }

    /// <summary>Reads the key after a write. On a slow connection, <see cref="Replicas"/> arrives later.</summary>
    [Parameter, EditorRequired]
    public Func<Task<KeyReplicas?>> ReadAfterWrite { get; set; } = null!;

    /// <summary>Raised when an action removes its own button, so that the parent can take the focus.</summary>
    [Parameter]
    public EventCallback OnButtonRemoved { get; set; }

    [CascadingParameter]
    private Dictionary<Key, UnsavedEdit> UnsavedEdits { get; set; } = [];

    [Inject]
    private BrowserDrafts Drafts { get; set; } = null!;

    private Key Key => Replicas.Key;

    private CausalContext Context => new(_shown.Context, null);

    private string? SaveDisabledReason => _isMergeable ? KeyText.MergeableValue : DisabledReason;

    private string? DeleteDisabledReason =>
        DisabledReason ?? (_shown.HasLiveValue || Replicas.IsCorrupt ? null : KeyText.NoValue);

    private bool IsReadOnly => _isBusy || SaveDisabledReason is not null;

    private bool CanSave => !IsReadOnly && !_isWritten;

    private string Summary => _shown switch
    {
        { IsEmpty: true } when Replicas.Versions.HasLiveValue => KeyText.UnsavedValue,
        { IsEmpty: true } => Replicas.IsCorrupt ? KeyText.CorruptValue : KeyText.NoValue,
        { HasLiveValue: false } => KeyText.DeletedValue,
        { Siblings: [var only] } => Describe(only),
        _ => TextTemplate.Format(KeyText.ChooseSibling, _shown.Count),
    };

    private string SaveEffect => _shown switch
    {
        _ when Session.Options.VersionMode == VersionMode.LastWriteWins => KeyText.SaveLastWriteWins,
        { HasLiveValue: false } => Replicas.Versions.HasLiveValue ? KeyText.SaveAddsSibling : KeyText.SaveCreates,
        { Count: 1 } => KeyText.SaveReplaces,
        _ => TextTemplate.Format(KeyText.SaveResolves, _shown.Count),
    };

    /// <inheritdoc/>
    protected override void OnInitialized()
    {
        _stored = new StoredEdit(Drafts, Session.Name, Key);
        if (UnsavedEdits.TryGetValue(Key, out var edit))
        {
            Resume(edit);
        }
    }

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender && !UnsavedEdits.ContainsKey(Key) && await _stored.ReadAsync(Replicas.Versions) is { } edit
            && UnsavedEdits.TryAdd(Key, edit))
        {
            Resume(edit);
            StateHasChanged();
        }
    }

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        if (!_isPinned && !_shown.Equals(Replicas.Versions))
        {
            (_isWritten, _result) = (false, null); // The result was about an earlier version.
            Show(Replicas);
        }
    }

    private void Resume(UnsavedEdit edit)
    {
        (_shown, _draft, _isPinned, _isRestored) = (edit.Shown, edit.Draft, true, true);
        _isMergeable = _shown.Siblings.Concat(Replicas.Versions.Siblings).Any(JsonValueText.IsMergeable);
    }

    private Task ReloadAsync()
    {
        (_isWritten, _result) = (false, null);
        return Task.WhenAll(DiscardAsync(Replicas), OnButtonRemoved.InvokeAsync());
    }

    private Task DiscardAsync(KeyReplicas replicas)
    {
        Show(replicas);
        return _stored.RemoveAsync();
    }

    private void Show(KeyReplicas replicas)
    {
        UnsavedEdits.Remove(Key);
        (_shown, _isPinned, _isRestored) = (replicas.Versions, false, false);
        _draft = new ValueDraft(ValueAttributes.FindLatest(_shown.Siblings));
        _isMergeable = _shown.Siblings.Any(JsonValueText.IsMergeable);
    }

    private string Describe(Sibling version) => TextTemplate.Format(
        KeyText.VersionSummary, ValuePreview.Describe(version), DurationText.Coarse(Session.Now - version.WrittenAt));

    private string DescribeSibling(Sibling version) => version switch
    {
        { IsTombstone: true } => KeyText.DeletedSibling,
        { ExpiresAt: { } end } when end > Session.Now =>
            TextTemplate.Format(KeyText.ExpiringSibling, Describe(version), ExpirationText.Format(end, Session.Now)),
        _ => Describe(version),
    };

    private Task MarkEditedAsync()
    {
        (_isPinned, _isWritten, _result) = (true, false, null);
        UnsavedEdits[Key] = new UnsavedEdit(_shown, _draft);
        return _stored.WriteFieldsAsync(UnsavedEdits[Key]);
    }

    private Task ChooseAsync(Sibling version)
    {
        if (ReferenceEquals(version, _draft.Source))
        {
            return MarkEditedAsync();
        }

        _draft = new ValueDraft(version);
        return Task.WhenAll(MarkEditedAsync(), _stored.WriteTextAsync(null));
    }

    private Task ReplaceWithTextAsync()
    {
        _draft.ReplaceWithText();
        return Task.WhenAll(MarkEditedAsync(), _stored.WriteTextAsync(_draft.Text), OnButtonRemoved.InvokeAsync());
    }

    private async Task SaveAsync()
    {
        if (CanSave && _draft.TryCreateContent(Session.Now, out var content, out _result))
        {
            var put = new ClientRequest.Put(default, Key, RequestOptions.None, content, Context, OnlyIfAbsent: false);
            await WriteAsync(put, KeyText.Saved);
        }
    }

    private async Task DeleteAsync()
    {
        if (!_isBusy && DeleteDisabledReason is null)
        {
            var context = _shown.IsEmpty ? null : Context; // A corrupt row has no versions.
            var delete = new ClientRequest.Delete(default, Key, RequestOptions.None, context);
            await Task.WhenAll(WriteAsync(delete, KeyText.Deleted), OnButtonRemoved.InvokeAsync());
        }
    }

    private async Task WriteAsync(ClientRequest request, string successMessage)
    {
        (_isBusy, _isPinned, _isWritten) = (true, true, false);
        try
        {
            // The write continues if the user leaves the page. The request's timeout bounds the wait.
            var response = await Session.SubmitAsync(null, request, CancellationToken.None);
            _isWritten = response is ClientResponse.Stored;
            _result = _isWritten ? successMessage : ClientResponseFormatter.FormatSummary(Key, response);
            if (_isWritten)
            {
                await DiscardAsync(await ReadAfterWrite() ?? Replicas);
            }
        }
        catch (Exception exception) when (UserFacingErrors.IsExpected(exception))
        {
            _result = exception.Message;
        }
        finally
        {
            _isBusy = false;
        }
    }
}
