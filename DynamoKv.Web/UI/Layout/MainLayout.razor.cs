using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Lectures;
using DynamoKv.Web.UI.Course.Links;
using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Shared.Preferences;
using Microsoft.JSInterop;
using MudBlazor;

namespace DynamoKv.Web.UI.Layout;

/// <summary>The layout of every page. The theme follows the system until the user chooses light or dark.</summary>
public sealed partial class MainLayout : IAsyncDisposable
{
    private const string OwnerStorageKey = "dynamokv-visitor";

    private readonly BrowserScript _helpShortcutScript = new("./js/settings.js", "hearHelp");
    private readonly PageShell _shell;
    private MudThemeProvider _theme = null!;
    private HelpDialog? _help;
    private bool _isSystemDark;
    private bool _isReady;

    public MainLayout() => _shell = new PageShell(ShowHelp, HideHelp);

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    [Inject]
    private BrowserSettings Settings { get; set; } = null!;

    [Inject]
    private ClassMemberships Memberships { get; set; } = null!;

    [Inject]
    private ClassroomRegistry Classrooms { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    [Inject]
    private IVisitorAccessor Visitor { get; set; } = null!;

    [Inject]
    private HostingMode HostingMode { get; set; } = null!;

    [Inject]
    private RunOwner Owner { get; set; } = null!;

    [Inject]
    private BrowserStorage Storage { get; set; } = null!;

    [Inject]
    private LectureBookmark Lecture { get; set; } = null!;

    /// <summary>True for a page that is shown to an audience, without the top bar.</summary>
    private bool FillsWindow =>
        LectureUrl.IsCurrent(Navigation) || RunLink.Parse(Navigation.ToBaseRelativePath(Navigation.Uri)).Picture is not null;

    private bool IsDark => Settings.Current.IsDark(_isSystemDark);

    // Because of the <base> element, a bare "#content" link would navigate away from this page.
    private string SkipLinkUrl => new Uri(Navigation.Uri).GetLeftPart(UriPartial.Query) + "#content";

    [JSInvokable]
    public void ShowHelp() => _help?.Show();

    [JSInvokable]
    public void HideHelp() => _help?.Hide();

    /// <inheritdoc/>
    public ValueTask DisposeAsync()
    {
        Settings.Changed -= RequestRender;
        return _helpShortcutScript.DisposeAsync();
    }

    /// <inheritdoc/>
    protected override void OnInitialized() => Settings.Changed += RequestRender;

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (!firstRender)
        {
            return;
        }

        var scriptStart = _helpShortcutScript.EnsureStartedAsync(Browser, () => [_helpShortcutScript.CreateCallbackTarget(this)]);
        await ScriptFailures.Of(Browser).KeepTryingAsync(TryLoadStoredStateAsync);
        await SafeJsInterop.TryInvokeAsync(WatchSystemThemeAsync);
        await scriptStart;
        _isReady = true;
        StateHasChanged();
    }

    /// <summary>Until this succeeds, the visitor has the default settings, no class and a temporary key.</summary>
    private async Task<bool> TryLoadStoredStateAsync()
    {
        var hasSettings = await Settings.TryLoadAsync();
        await Memberships.LoadAsync(); // Load first: only the teacher may control a class's runs.
        var hasOwnerKey = await TryLoadOwnerKeyAsync(); // Outside a class, only a run's owner may control it.
        if (_isReady)
        {
            StateHasChanged();
        }

        return hasSettings && Memberships.IsLoaded && hasOwnerKey;
    }

    private async Task<bool> TryLoadOwnerKeyAsync()
    {
        if (!HostingMode.HasServer)
        {
            return true;
        }

        var (isRead, key) = await Storage.TryReadAsync(OwnerStorageKey);
        if (key is { Length: > 0 })
        {
            Owner.BrowserKey = key;
        }
        else if (isRead)
        {
            await Storage.WriteAsync(OwnerStorageKey, Owner.BrowserKey);
        }

        return isRead;
    }

    private async ValueTask WatchSystemThemeAsync()
    {
        _isSystemDark = await _theme.GetSystemDarkModeAsync();
        await _theme.WatchSystemDarkModeAsync(OnSystemThemeChangedAsync);
    }

    private Task OnSystemThemeChangedAsync(bool isDark)
    {
        _isSystemDark = isDark;
        StateHasChanged();
        return Task.CompletedTask;
    }

    private void RequestRender() => InvokeAsync(StateHasChanged);
}
