using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Shared.Shortcuts;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Shared.Preferences;

/// <summary>The user's display settings, persisted in the browser. There is one instance per circuit.</summary>
public sealed class BrowserSettings(IJSRuntime browser) : IAsyncDisposable
{
    private IJSObjectReference? _module;

    public ViewSettings Current { get; private set; } = new();

    public event Action? Changed;

    /// <summary>Loads the settings from the browser. Only the first call has an effect.</summary>
    public async ValueTask LoadAsync()
    {
        if (_module is null)
        {
            using var pending = PendingScripts.Of(browser).Begin();
            _module = await browser.InvokeAsync<IJSObjectReference>("import", "./js/settings.js");
            Current = ViewSettings.FromJson(await _module.InvokeAsync<string?>("read"));
            await ApplyAsync(_module);
        }
    }

    public async Task UpdateAsync(Func<ViewSettings, ViewSettings> update)
    {
        Current = update(Current);
        Changed?.Invoke();
        if (_module is { } module)
        {
            await SafeJsInterop.TryInvokeAsync(() => module.InvokeVoidAsync("keep", Current.ToJson()));
            await SafeJsInterop.TryInvokeAsync(() => ApplyAsync(module));
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_module is { } module)
        {
            await SafeJsInterop.TryInvokeAsync(module.DisposeAsync);
        }
    }

    private ValueTask ApplyAsync(IJSObjectReference module) =>
        module.InvokeVoidAsync("apply", Current.IsStill, Current.HasLetterKeys, Current.IsProjector, Current.Keys.Shortcuts.First(line => line.Action == ShortcutAction.Help).Keys[0]);
}
