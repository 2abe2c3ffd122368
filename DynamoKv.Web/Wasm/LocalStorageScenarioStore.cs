using System.Diagnostics.CodeAnalysis;
using DynamoKv.Web.Sessions.Library;
using Microsoft.JSInterop;

namespace DynamoKv.Web.Wasm;

/// <summary>
/// Stores saved scenarios in the browser's local storage. Each scenario has its own entry and nothing is cached, so
/// tabs see each other's changes and do not overwrite them.
/// </summary>
[SuppressMessage("Usage", "BL0016", Justification = "ReadOrDefault guards each read, and a delete follows a read.")]
internal sealed class LocalStorageScenarioStore(IJSInProcessRuntime browser) : ITextStore
{
    private const string Prefix = "dynamokv-scenario:";
    private const string Suffix = ".yaml";

    /// <inheritdoc/>
    public IEnumerable<string> GetNames() => GetStorageKeys()
        .Where(key => key.StartsWith(Prefix, StringComparison.Ordinal) && key.EndsWith(Suffix, StringComparison.Ordinal))
        .Select(key => key[Prefix.Length..^Suffix.Length]).Where(FileTextStore.IsValidName);

    /// <inheritdoc/>
    public byte[]? Read(string name) =>
        FileTextStore.IsValidName(name) && ReadOrDefault(() => browser.Invoke<string?>("localStorage.getItem", GetStorageKey(name))) is { } text ? Encoding.UTF8.GetBytes(text) : null;

    /// <inheritdoc/>
    public void Write(string name, string text)
    {
        try
        {
            browser.InvokeVoid("localStorage.setItem", GetStorageKey(name), text);
        }
        catch (JSException exception)
        {
            throw new IOException("Browser storage is full or disabled. Download the scenario, or delete a saved scenario to free up space.", exception);
        }
    }

    /// <inheritdoc/>
    public void Delete(string name)
    {
        if (Read(name) is not null)
        {
            browser.InvokeVoid("localStorage.removeItem", GetStorageKey(name));
        }
    }

    private static string GetStorageKey(string name) => Prefix + name + Suffix;

    // Browsers may deny storage access, for example in an iframe. Treat that as an empty store.
    private static TFound? ReadOrDefault<TFound>(Func<TFound> read)
    {
        try
        {
            return read();
        }
        catch (JSException)
        {
            return default;
        }
    }

    private IEnumerable<string> GetStorageKeys() => Enumerable.Range(0, ReadOrDefault(() => browser.GetValue<int>("localStorage.length")))
        .Select(index => browser.Invoke<string?>("localStorage.key", index)).OfType<string>();
}
