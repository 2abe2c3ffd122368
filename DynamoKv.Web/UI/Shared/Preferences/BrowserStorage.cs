using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Shared.Preferences;

/// <summary>
/// Stores named values in browser storage. If it is unavailable, values are not persisted. A value whose last read
/// failed is not overwritten, because its page has started from nothing.
/// </summary>
public sealed class BrowserStorage(IJSRuntime browser) : IAsyncDisposable
{
    /// <summary>Identifies a refused write among the tab's script failures.</summary>
    internal const string RefusedWrite = "storage";

    private readonly ScriptModule _script = new(browser, "./js/settings.js");
    private readonly HashSet<string> _unreadNames = new(StringComparer.Ordinal);

    /// <summary>Returns the stored value, or null if there is none or it could not be read.</summary>
    public async Task<string?> ReadAsync(string name) => (await TryReadAsync(name)).Text;

    public async Task<(bool Succeeded, string? Text)> TryReadAsync(string name)
    {
        using var pending = PendingScripts.Of(browser).Begin();
        var result = await _script.CallAsync<string?>("readKept", name);
        _ = result.Succeeded ? _unreadNames.Remove(name) : _unreadNames.Add(name);
        return result;
    }

    public async Task WriteAsync(string name, string text)
    {
        if (CheckWritable(name))
        {
            await _script.CallAsync("keepAs", name, text);
        }
    }

    /// <summary>Returns false if storage is full, blocked or unreachable.</summary>
    public async Task<bool> TryWriteAsync(string name, string text) =>
        CheckWritable(name) && (await _script.CallAsync<bool>("keepAs", name, text)).Value;

    /// <summary>
    /// Replaces a value with one that is computed from it. Returns false if the value cannot be read or written, so a
    /// lost connection is never mistaken for a missing value.
    /// </summary>
    public async Task<bool> TryUpdateAsync(string name, Func<string?, string> update) =>
        await TryReadAsync(name) is (true, var stored) && await TryWriteAsync(name, update(stored));

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _script.ReleaseAsync();

    private bool CheckWritable(string name)
    {
        if (!_unreadNames.Contains(name))
        {
            return true;
        }

        var error = new JSException($"'{name}' was not saved, because its stored value could not be read.");
        ScriptFailures.Of(browser).Report(RefusedWrite, error);
        return false;
    }
}
