using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Queries;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Lab.Workspace;
using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Shared.Layout;

namespace DynamoKv.Web.UI.Keys;

/// <summary>Lists the keys of a cluster in pages and reports how many nodes responded.</summary>
public sealed partial class KeysPage : IDisposable
{
    public const int PageSize = 50;

    private readonly ComponentLifetime _lifetime = new();
    private KeyListPage? _page;
    private IClusterSession? _displayedSession;
    private string _runName = RunRegistry.MainName;
    private string _prefix = string.Empty;
    private string _appliedPrefix = string.Empty;
    private string _keyToOpen = string.Empty;
    private string? _errorMessage;
    private Key? _startAfterKey;
    private bool _isBusy;
    private bool _needsRunInUrl;

    /// <summary>The name of the run, or null for the run that the dashboard shows.</summary>
    [SupplyParameterFromQuery(Name = "run")]
    public string? Run { get; set; }

    [Inject]
    private AuthorizedRunRegistry Registry { get; set; } = null!;

    [Inject]
    private PageRunTracker Runs { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    [Inject]
    private HomeRunSelector RunChoice { get; set; } = null!;

    [Inject]
    private BrowserUrlSync AddressBar { get; set; } = null!;

    private IClusterSession? Session => Runs.Find(_runName);

    /// <inheritdoc/>
    public void Dispose()
    {
        _lifetime.Cancel();
        _lifetime.Dispose();
    }

    /// <inheritdoc/>
    protected override async Task OnParametersSetAsync()
    {
        _runName = Run ?? RunChoice.SelectLastShown().Name;
        _needsRunInUrl = Run is null;
        if (Session is { } session && session != _displayedSession)
        {
            _displayedSession = session;
            Runs.RememberShown(session);
            await LoadFirstPageAsync();
        }
    }

    /// <inheritdoc/>
    protected override void OnAfterRender(bool firstRender)
    {
        // When the user leaves, the query changes before the route does.
        var hasLeft = !NavItem.GetCurrentPath(Navigation).Trim('/').Equals("keys", StringComparison.OrdinalIgnoreCase);
        if (_needsRunInUrl && !hasLeft && Session is { Mode: not SessionMode.Live } session)
        {
            _needsRunInUrl = false;
            AddressBar.ReplaceUrl(KeyLinks.GetUrl(session)); // A reload then shows the same run.
        }
    }

    private Task LoadFirstPageAsync() => LoadPageAsync(null, _prefix);

    private async Task LoadPageAsync(Key? after, string prefix)
    {
        if (Session is not { } session || _isBusy)
        {
            return;
        }

        _isBusy = true;
        _errorMessage = null;
        try
        {
            await session.RefreshAsync(_lifetime.Token);
            _page = await KeyListing.ListAsync(session, session.Current.Head, prefix, after, PageSize, _lifetime.Token);
            (_startAfterKey, _appliedPrefix) = (after, prefix);
        }
        catch (OperationCanceledException)
        {
            // The user left the page.
        }
        catch (Exception exception) when (UserFacingErrors.IsExpected(exception))
        {
            _errorMessage = exception.Message;
        }
        finally
        {
            _isBusy = false;
        }
    }

    private void OpenKey()
    {
        if (Key.TryCreate(_keyToOpen, out var key, out _errorMessage) && Session is { } session)
        {
            Navigation.NavigateTo(KeyLinks.GetUrl(session, key));
        }
    }

    private void SelectRun(string? name)
    {
        var session = Registry.Find(name ?? RunBar.MainName) ?? Registry.Main;
        Navigation.NavigateTo(KeyLinks.GetUrl(session));
    }
}
