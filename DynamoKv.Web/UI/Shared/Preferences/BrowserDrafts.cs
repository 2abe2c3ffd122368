using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Shared.Preferences;

/// <summary>Gives access to the drafts that editors and forms keep in the browser tab until sign-out.</summary>
internal sealed class BrowserDrafts(IJSRuntime browser) : IAsyncDisposable
{
    private Task<IJSObjectReference>? _module;

    public async Task<bool> ContainsAsync(string key)
    {
        var exists = false;
        await CallAsync(async module => exists = await module.InvokeAsync<bool>("contains", key));
        return exists;
    }

    /// <summary>Returns null if there is no draft, or if it is too long to send to the server.</summary>
    public async Task<string?> ReadAsync(string key)
    {
        string? text = null;
        await CallAsync(
            async module => text = await module.InvokeAsync<string?>("read", key, SavedScenarioStore.MaxTextLength));
        return text;
    }

    public Task WriteAsync(string key, string text) => CallAsync(module => module.InvokeVoidAsync("write", key, text));

    public Task RemoveAsync(string key) => CallAsync(module => module.InvokeVoidAsync("remove", key));

    public Task ClearAsync() => CallAsync(module => module.InvokeVoidAsync("clear"));

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_module is { IsCompletedSuccessfully: true })
        {
            await CallAsync(module => module.DisposeAsync());
        }
    }

    private async Task CallAsync(Func<IJSObjectReference, ValueTask> call) =>
        await SafeJsInterop.TryInvokeAsync(async () =>
        {
            using var pending = PendingScripts.Of(browser).Begin();
            if (_module is null or { IsFaulted: true } or { IsCanceled: true })
            {
                _module = browser.InvokeAsync<IJSObjectReference>("import", "./js/drafts.js").AsTask();
            }

            await call(await _module);
        });
}
