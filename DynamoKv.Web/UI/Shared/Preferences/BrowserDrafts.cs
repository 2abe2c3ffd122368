using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Shared.Preferences;

/// <summary>Gives access to the drafts that editors and forms keep in the browser tab until sign-out.</summary>
internal sealed class BrowserDrafts(IJSRuntime browser) : IAsyncDisposable
{
    private readonly ScriptModule _script = new(browser, "./js/drafts.js");

    public async Task<bool> ContainsAsync(string key) =>
        (await TrackAsync(_script.CallAsync<bool>("contains", key))).Value;

    /// <summary>Returns null if there is no draft, or if it is too long to send to the server.</summary>
    public async Task<string?> ReadAsync(string key) =>
        (await TrackAsync(_script.CallAsync<string?>("read", key, SavedScenarioStore.MaxTextLength))).Value;

    public Task WriteAsync(string key, string text) => TrackAsync(_script.CallAsync("write", key, text));

    public Task RemoveAsync(string key) => TrackAsync(_script.CallAsync("remove", key));

    public Task ClearAsync() => TrackAsync(_script.CallAsync("clear"));

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _script.ReleaseAsync();

    private async Task<T> TrackAsync<T>(Task<T> call)
    {
        using var pending = PendingScripts.Of(browser).Begin();
        return await call;
    }
}
