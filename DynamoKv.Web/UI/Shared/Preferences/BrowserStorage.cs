using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Shared.Preferences;

/// <summary>Stores named values in browser storage. If it is unavailable, values are not persisted.</summary>
public sealed class BrowserStorage(IJSRuntime browser) : IAsyncDisposable
{
    private IJSObjectReference? _module;

    /// <summary>Returns the stored value, or null if there is none or the browser has disconnected.</summary>
    public async Task<string?> ReadAsync(string name)
    {
        using var pending = PendingScripts.Of(browser).Begin();
        string? stored = null;
        await SafeJsInterop.TryInvokeAsync(async () => stored = await (await GetModuleAsync()).InvokeAsync<string?>("readKept", name));
        return stored;
    }

    public async Task WriteAsync(string name, string text) =>
        await SafeJsInterop.TryInvokeAsync(async () => await (await GetModuleAsync()).InvokeVoidAsync("keepAs", name, text));

    /// <summary>Returns false if storage is full or blocked, or if the browser has disconnected.</summary>
    public async Task<bool> TryWriteAsync(string name, string text)
    {
        var isStored = false;
        await SafeJsInterop.TryInvokeAsync(
            async () => isStored = await (await GetModuleAsync()).InvokeAsync<bool>("keepAs", name, text));
        return isStored;
    }

    /// <summary>
    /// Replaces a value with one that is computed from it. Returns false if the value cannot be read or written, so a
    /// lost connection is never mistaken for a missing value.
    /// </summary>
    public async Task<bool> TryUpdateAsync(string name, Func<string?, string> update)
    {
        var isStored = false;
        await SafeJsInterop.TryInvokeAsync(async () =>
        {
            var module = await GetModuleAsync();
            var stored = await module.InvokeAsync<string?>("readKept", name);
            isStored = await module.InvokeAsync<bool>("keepAs", name, update(stored));
        });
        return isStored;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_module is { } module)
        {
            await SafeJsInterop.TryInvokeAsync(module.DisposeAsync);
        }
    }

    private async ValueTask<IJSObjectReference> GetModuleAsync() =>
        _module ??= await browser.InvokeAsync<IJSObjectReference>("import", "./js/settings.js");
}
