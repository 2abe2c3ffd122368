using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Shared.Shortcuts;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Shared.Preferences;

/// <summary>The user's display settings, persisted in the browser. There is one instance per circuit.</summary>
public sealed class BrowserSettings(IJSRuntime browser) : IAsyncDisposable
{
    private readonly ScriptModule _script = new(browser, "./js/settings.js");
    private bool _isLoaded;

    public ViewSettings Current { get; private set; } = new();

    public event Action? Changed;

    /// <summary>Loads the settings from the browser, unless they are loaded. Returns false if that fails.</summary>
    public async Task<bool> TryLoadAsync()
    {
        if (!_isLoaded)
        {
            using var pending = PendingScripts.Of(browser).Begin();
            if (await _script.CallAsync<string?>("read") is (true, var json))
            {
                (Current, _isLoaded) = (ViewSettings.FromJson(json), true);
                await ApplyAsync();
            }
        }

        return _isLoaded;
    }

    public async Task UpdateAsync(Func<ViewSettings, ViewSettings> update)
    {
        Current = update(Current);
        Changed?.Invoke();
        if (_isLoaded)
        {
            await _script.CallAsync("keep", Current.ToJson());
            await ApplyAsync();
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _script.ReleaseAsync();

    private Task<bool> ApplyAsync() => _script.CallAsync(
        "apply", Current.IsStill, Current.HasLetterKeys, Current.IsProjector,
        Current.Keys.Shortcuts.First(line => line.Action == ShortcutAction.Help).Keys[0]);
}
