using System.Runtime.CompilerServices;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Shared.Interop;

/// <summary>
/// Records the scripts that have failed in one browser tab, and the work that waits for them. The tab's notice displays
/// and logs the failures, and schedules the retries. Must be used on the renderer's synchronization context.
/// </summary>
internal sealed class ScriptFailures
{
    private static readonly ConditionalWeakTable<IJSRuntime, ScriptFailures> Tabs = new();

    private readonly Dictionary<string, bool> _isShownByPath = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _failedImports = new(StringComparer.Ordinal);
    private readonly List<(string Path, JSException Error)> _unlogged = [];
    private readonly List<Func<Task<bool>>> _retries = [];

    public event Action? Changed;

    /// <summary>The paths of the failed scripts, except those whose notice the user has dismissed.</summary>
    public IReadOnlyList<string> ShownPaths => [.. _isShownByPath.Where(one => one.Value).Select(one => one.Key)];

    public bool HasRetries => _retries.Count > 0;

    public static ScriptFailures Of(IJSRuntime browser) => Tabs.GetValue(browser, _ => new ScriptFailures());

    /// <summary>Many browsers remember a failed import until a reload, so each failure changes the URL.</summary>
    public string GetImportUrl(string path) => _failedImports.TryGetValue(path, out var count)
        ? string.Create(CultureInfo.InvariantCulture, $"{path}?retry={count}")
        : path;

    /// <summary>Retires a URL. Components that imported it together then share the next URL too.</summary>
    public void RetireImportUrl(string path, string url)
    {
        if (url == GetImportUrl(path))
        {
            _failedImports[path] = _failedImports.GetValueOrDefault(path) + 1;
        }
    }

    /// <summary>Shows and logs a failure, unless the script has already failed and not recovered.</summary>
    public void Report(string path, JSException error)
    {
        if (_isShownByPath.TryAdd(path, true))
        {
            _unlogged.Add((path, error));
            Changed?.Invoke();
        }
    }

    /// <summary>Forgets the failure of a script that works again or is no longer needed.</summary>
    public void Resolve(string path)
    {
        if (_isShownByPath.Remove(path))
        {
            Changed?.Invoke();
        }
    }

    public void ResolveAll() => _isShownByPath.Keys.ToList().ForEach(Resolve);

    public void Dismiss() => _isShownByPath.Keys.ToList().ForEach(path => _isShownByPath[path] = false);

    public IReadOnlyList<(string Path, JSException Error)> TakeUnlogged()
    {
        var taken = _unlogged.ToArray();
        _unlogged.Clear();
        return taken;
    }

    /// <summary>Makes one attempt. If it returns false, <see cref="RetryAsync"/> repeats it.</summary>
    public async Task KeepTryingAsync(Func<Task<bool>> attempt)
    {
        if (!await attempt())
        {
            _retries.Add(attempt);
            Changed?.Invoke();
        }
    }

    public Task RetryAsync() => Task.WhenAll(_retries.ToList().Select(async attempt =>
    {
        if (await attempt())
        {
            _retries.Remove(attempt);
            Changed?.Invoke();
        }
    }));
}
