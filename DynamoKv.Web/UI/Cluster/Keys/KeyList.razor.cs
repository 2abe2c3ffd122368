using DynamoKv.Engine.Listings;
using DynamoKv.Web.Sessions.Queries;
using DynamoKv.Web.UI.Shared.Interop;

namespace DynamoKv.Web.UI.Cluster.Keys;

/// <summary>Loads the page of keys that the address names. Listing reads every node, so it does not poll.</summary>
public sealed partial class KeyList : IDisposable
{
    public const int PageSize = 50;

    private const int MaxChips = 3;
    private const int MaxRememberedPages = 1_000;

    private readonly ComponentLifetime _lifetime = new();

    // Nodes scan only forward, so this maps the start of each visited page to the start of the page before it.
    private readonly Dictionary<(string Prefix, Key? After), Key?> _previousPages = [];
    private (string Prefix, Key? After)? _position;
    private KeyListPage? _page;
    private NodeId[] _askedNodes = [];
    private string _prefix = "";
    private string _appliedPrefix = "";
    private string? _problem;
    private Action? _cancelLoad;
    private ElementReference _newKeyButton;
    private bool _isLoading;
    private bool _isNamingKey;

    [Parameter, EditorRequired]
    public IClusterSession Session { get; set; } = null!;

    [Parameter, EditorRequired]
    public KeyAddress Address { get; set; } = null!;

    /// <summary>The latest state of the selected key, which keeps its row up to date.</summary>
    [Parameter]
    public KeyReplicas? Selected { get; set; }

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    private string? Summary => _page switch
    {
        _ when _isLoading => KeyText.Loading,
        null or { IsComplete: false } => null,
        _ when IsShortPage => null,
        { UnresponsiveNodes.IsEmpty: true } => KeyText.ListComplete,
        _ => TextTemplate.Format(KeyText.ListCompleteWithout, TextTemplate.FormatList(_page.UnresponsiveNodes)),
    };

    private bool IsShortPage => _page is { NextAfter: not null, Rows.Length: < PageSize };

    private (string Prefix, Key? After) Position => (Address.Prefix, Address.After);

    private IEnumerable<NodeId> UpNodes =>
        Session.Current.Head.Nodes.Values.Where(node => node.Condition == NodeCondition.Up).Select(node => node.Id);

    private bool KnowsPreviousPage => Address.After is null || _previousPages.ContainsKey(Position);

    private string? PreviousUrl =>
        Address.After is null ? null : GetPageUrl(_previousPages.GetValueOrDefault(Position));

    /// <inheritdoc/>
    public void Dispose()
    {
        _lifetime.Cancel();
        _lifetime.Dispose();
    }

    /// <summary>Reads the current page again. A load that is still in progress is canceled.</summary>
    public async Task RefreshAsync()
    {
        using var load = CancellationTokenSource.CreateLinkedTokenSource(_lifetime.Token);
        _cancelLoad?.Invoke();
        Action cancel = load.Cancel;
        _cancelLoad = cancel;
        var (prefix, after) = Position;
        KeyListPage? page = null;
        string? problem = null;
        _isLoading = true;
        try
        {
            await Session.RefreshAsync(load.Token);
            _askedNodes = [.. UpNodes];
            page = await KeyListing.ListWithValuesAsync(
                Session, Session.Current.Head, prefix, after, PageSize, load.Token);
        }
        catch (OperationCanceledException)
        {
            // The user left the page, or started another load.
        }
        catch (Exception exception) when (UserFacingErrors.IsExpected(exception))
        {
            problem = TextTemplate.Format(KeyText.Failed, exception.Message);
        }
        finally
        {
            _cancelLoad = _cancelLoad == cancel ? null : _cancelLoad;
        }

        if (!load.IsCancellationRequested)
        {
            (_page, _problem, _isLoading) = (page, problem, false);
            RememberPage();
        }
    }

    /// <inheritdoc/>
    protected override async Task OnParametersSetAsync()
    {
        if (_position != Position)
        {
            // A prefix that this list has just applied must not overwrite what the user has typed since.
            _prefix = Address.Prefix == _appliedPrefix ? _prefix : Address.Prefix;
            (_position, _appliedPrefix) = (Position, Address.Prefix);
            await RefreshAsync();
        }
        else if (_page is not null && !_isLoading && !UpNodes.SequenceEqual(_askedNodes))
        {
            await RefreshAsync(); // The list must not keep naming a node that has come back.
        }
        else if (_page is not null && Selected is { Versions.IsEmpty: false } selected)
        {
            var latest = new NodeRow(selected.Key, selected.Versions);
            _page = _page with { Rows = [.. _page.Rows.Select(row => row.Key == latest.Key ? latest : row)] };
        }
    }

    private void RememberPage()
    {
        if (_previousPages.Count == MaxRememberedPages)
        {
            _previousPages.Clear();
        }

        if (_page?.NextAfter is { } next)
        {
            _previousPages[(Address.Prefix, next)] = Address.After;
        }
    }

    private string GetKeyUrl(Key key) => (Address with { Key = key }).ToUrl();

    private string GetPageUrl(Key? after) => (Address with { After = after }).ToUrl();

    private void SelectRun(string run) => Navigation.NavigateTo((Address with { Run = run, After = null }).ToUrl());

    private Task ApplyEmptyPrefixAsync() => _prefix.Length == 0 ? ApplyPrefixAsync() : Task.CompletedTask;

    private async Task ApplyPrefixAsync()
    {
        var target = Address with { Prefix = _prefix, After = null };
        if (target == Address)
        {
            await RefreshAsync();
        }
        else if (_prefix.Length == 0 || Key.TryCreate(_prefix, out _, out _problem))
        {
            _appliedPrefix = _prefix;
            Navigation.NavigateTo(target.ToUrl());
        }
    }

    private async Task CancelNewKeyAsync()
    {
        (_isNamingKey, _problem) = (false, null);
        await SafeJsInterop.TryInvokeAsync(() => _newKeyButton.FocusAsync());
    }

    private void OpenNewKey(string name)
    {
        if (Key.TryCreate(name, out var key, out _problem))
        {
            _isNamingKey = false;
            Navigation.NavigateTo(GetKeyUrl(key));
        }
    }
}
