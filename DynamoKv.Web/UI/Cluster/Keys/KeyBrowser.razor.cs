using DynamoKv.Web.UI.Cluster.Keys.Editing;
using DynamoKv.Web.UI.Shared.Interop;

namespace DynamoKv.Web.UI.Cluster.Keys;

/// <summary>Polls the selected key, and keeps the run active while a key is selected.</summary>
public sealed partial class KeyBrowser : IAsyncDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    private readonly ComponentLifetime _lifetime = new();
    private readonly Dictionary<Key, UnsavedEdit> _unsavedEdits = [];
    private KeyList _list = null!;
    private ElementReference _details;
    private KeyAddress? _shownAddress;
    private KeyReplicas? _replicas;
    private KeyTimeline? _timeline;
    private IDisposable? _keepAwakeLease;
    private Task _pollTask = Task.CompletedTask;
    private string? _problem;
    private long _lastStartedRead;
    private long _lastShownRead;
    private bool _areWritesUnlocked;
    private bool _hasOpenedHistory;
    private bool _shouldFocusDetails;

    /// <summary>The cluster, which must not change during the component's lifetime.</summary>
    [Parameter, EditorRequired]
    public IClusterSession Session { get; set; } = null!;

    [Parameter, EditorRequired]
    public KeyAddress Address { get; set; } = null!;

    /// <summary>Raised after each poll, so that the page renders again and notices a closed run.</summary>
    [Parameter, EditorRequired]
    public EventCallback OnPoll { get; set; }

    [Inject]
    private BrowserPresence Presence { get; set; } = null!;

    [Inject]
    private TimeProvider Time { get; set; } = null!;

    private string HistoryToggleUrl => (Address with { ShowsHistory = !Address.ShowsHistory }).ToUrl();

    private string? WritesDisabledReason => Session.Restrictions.WritesDisabledReason
        ?? (Session.IsOwnedByAnotherVisitor ? KeyText.OtherUsersRun : null)
        ?? (_areWritesUnlocked ? null : Session.Restrictions.ConfirmationPrompt);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _keepAwakeLease?.Dispose();
        await _lifetime.CancelAsync();
        await _pollTask;
        _lifetime.Dispose();
    }

    /// <inheritdoc/>
    protected override async Task OnParametersSetAsync()
    {
        var previous = _shownAddress;
        _shownAddress = Address;
        var isSameKey = previous?.Key == Address.Key;
        if (isSameKey && previous?.ShowsHistory == Address.ShowsHistory)
        {
            return;
        }

        _hasOpenedHistory = isSameKey;
        _timeline = Address is { ShowsHistory: true, Key: { } key } ? new KeyTimeline(key) : null;
        if (!isSameKey)
        {
            (_replicas, _problem) = (null, null);
            _shouldFocusDetails = previous is not null && Address.Key is not null;
            using var previousLease = _keepAwakeLease;
            _keepAwakeLease = Address.Key is null || Session.IsTestCluster ? null : Session.KeepAwake();
        }

        await RefreshKeyAsync();
    }

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            _pollTask = PollAsync();
        }

        if (_shouldFocusDetails)
        {
            _shouldFocusDetails = false;
            await SafeJsInterop.TryInvokeAsync(() => _details.FocusAsync(preventScroll: true));
        }
    }

    private async Task PollAsync()
    {
        using var timer = new PeriodicTimer(PollInterval, Time);
        try
        {
            while (await timer.WaitForNextTickAsync(_lifetime.Token))
            {
                if (Presence.IsConnected)
                {
                    await RefreshKeyAsync();
                    await OnPoll.InvokeAsync();
                }
            }
        }
        catch (OperationCanceledException)
        {
            // The user left the page.
        }
    }

    private async Task<KeyReplicas?> ReadAfterWriteAsync()
    {
        await _list.RefreshAsync(); // This refreshes the session, so that the key's read includes the write.
        await RefreshKeyAsync();
        StateHasChanged();
        return _replicas;
    }

    private async Task RefreshKeyAsync()
    {
        if (Address.Key is not { } key)
        {
            return;
        }

        var read = ++_lastStartedRead;
        KeyReplicas? replicas = null;
        var problem = await UserFacingErrors.CaptureAsync(async () =>
        {
            _timeline?.CatchUp(Session);
            replicas = await KeyReplicas.ReadAsync(Session, key, _lifetime.Token);
        });

        // A slow read can end after a later one, or after the user has selected another key.
        if (read > _lastShownRead && key == Address.Key)
        {
            (_lastShownRead, _replicas, _problem) = (read, replicas ?? _replicas, problem);
        }
    }
}
