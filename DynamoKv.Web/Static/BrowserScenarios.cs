using DynamoKv.Web.Sessions.Library;
using Microsoft.JSInterop;

namespace DynamoKv.Web.Static;

/// <summary>
/// The scenarios that people save, in the browser's local storage: one entry each, so that two tabs do not undo each
/// other's. Nothing is held beside it: what is called saved is there, for all tabs.
/// </summary>
/// <param name="browser">The browser.</param>
internal sealed class BrowserScenarios(IJSInProcessRuntime browser) : ITextStore
{
    private const string Prefix = "dynamokv-scenario:";
    private const string Suffix = ".yaml";

    /// <inheritdoc/>
    public IEnumerable<string> Names() => Keys()
        .Where(key => key.StartsWith(Prefix, StringComparison.Ordinal) && key.EndsWith(Suffix, StringComparison.Ordinal))
        .Select(key => key[Prefix.Length..^Suffix.Length]).Where(SavedTexts.IsName);

    /// <inheritdoc/>
    public byte[]? Read(string name) =>
        SavedTexts.IsName(name) && IfAllowed(() => browser.Invoke<string?>("localStorage.getItem", KeyOf(name))) is { } text ? Encoding.UTF8.GetBytes(text) : null;

    /// <inheritdoc/>
    public void Write(string name, string text)
    {
        try
        {
            browser.InvokeVoid("localStorage.setItem", KeyOf(name), text);
        }
        catch (JSException refused)
        {
            throw new IOException("Browser storage is full or disabled. Download the scenario, or delete a saved scenario to free up space.", refused);
        }
    }

    /// <inheritdoc/>
    public void Delete(string name)
    {
        if (Read(name) is not null)
        {
            browser.InvokeVoid("localStorage.removeItem", KeyOf(name));
        }
    }

    private static string KeyOf(string name) => Prefix + name + Suffix;

    // A browser may deny a page its storage, as some do in a frame: then nothing was saved.
    private static TFound? IfAllowed<TFound>(Func<TFound> look)
    {
        try
        {
            return look();
        }
        catch (JSException)
        {
            return default;
        }
    }

    private IEnumerable<string> Keys() => Enumerable.Range(0, IfAllowed(() => browser.GetValue<int>("localStorage.length")))
        .Select(place => browser.Invoke<string?>("localStorage.key", place)).OfType<string>();
}
