using System.Diagnostics.CodeAnalysis;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Shared.Interop;

/// <summary>
/// Loads a JavaScript module on first use and calls its functions. A script that fails is reported to
/// <see cref="ScriptFailures"/> instead of throwing, and the next call tries it again. A call does not succeed if the
/// script fails or the browser has disconnected.
/// </summary>
/// <remarks>
/// A retry uses a new URL, because many browsers remember a failed import. In those browsers, a failed import within a
/// script needs a reload.
/// </remarks>
[SuppressMessage("Usage", "BL0016", Justification = "Every call runs inside the try block of GuardAsync.")]
internal sealed class ScriptModule(IJSRuntime browser, string path)
{
    private Task<IJSObjectReference>? _import;

    public bool IsLoaded => _import is { IsCompletedSuccessfully: true };

    /// <summary>True if the script's element has been removed, so that a failure is expected.</summary>
    public bool IgnoresFailures { get; set; }

    private ScriptFailures Failures => ScriptFailures.Of(browser);

    /// <summary>Calls a function for one action of the user. Each failure is shown, even a repeated one.</summary>
    public static Task<bool> CallOnceAsync(
        IJSRuntime browser, string path, string function, params object?[] arguments) =>
        UseOnceAsync(browser, path, module => module.CallAsync(function, arguments));

    /// <inheritdoc cref="CallOnceAsync(IJSRuntime, string, string, object[])"/>
    public static Task<(bool Succeeded, T? Value)> CallOnceAsync<T>(
        IJSRuntime browser, string path, string function, params object?[] arguments) =>
        UseOnceAsync(browser, path, module => module.CallAsync<T>(function, arguments));

    /// <summary>Returns the module, or null if it could not be loaded.</summary>
    public async Task<IJSObjectReference?> LoadAsync()
    {
        if (_import is null or { IsFaulted: true } or { IsCanceled: true })
        {
            _import = ImportAsync();
        }

        var import = _import;
        return await GuardAsync(async () => await import) ? await import : null;
    }

    public Task<bool> CallAsync(string function, params object?[] arguments) =>
        UseAsync(module => module.InvokeVoidAsync(function, arguments));

    public async Task<(bool Succeeded, T? Value)> CallAsync<T>(string function, params object?[] arguments)
    {
        T? value = default;
        var succeeded = await UseAsync(async module => value = await module.InvokeAsync<T>(function, arguments));
        return (succeeded, value);
    }

    /// <summary>Calls a method of an object that one of the module's functions returned.</summary>
    public Task<bool> CallMethodAsync(IJSObjectReference target, string method, object?[] arguments) =>
        GuardAsync(() => target.InvokeVoidAsync(method, arguments));

    /// <summary>Releases the browser's reference to the module. A later call imports it again.</summary>
    public async ValueTask ReleaseAsync()
    {
        if (_import is { IsCompletedSuccessfully: true } import)
        {
            _import = null;
            await SafeJsInterop.TryInvokeAsync((await import).DisposeAsync);
        }
    }

    private static async Task<T> UseOnceAsync<T>(IJSRuntime browser, string path, Func<ScriptModule, Task<T>> use)
    {
        ScriptFailures.Of(browser).Resolve(path);
        var module = new ScriptModule(browser, path);
        var result = await use(module);
        await module.ReleaseAsync();
        return result;
    }

    private async Task<bool> UseAsync(Func<IJSObjectReference, ValueTask> call)
    {
        var succeeded = await LoadAsync() is { } module && await GuardAsync(() => call(module));
        if (succeeded)
        {
            Failures.Resolve(path);
        }

        return succeeded;
    }

    private async Task<IJSObjectReference> ImportAsync()
    {
        var url = Failures.GetImportUrl(path);
        try
        {
            var module = await browser.InvokeAsync<IJSObjectReference>("import", url);
            Failures.Resolve(path);
            return module;
        }
        catch (Exception error) when (error is JSException or TaskCanceledException)
        {
            Failures.RetireImportUrl(path, url);
            throw new JSException(error is JSException ? error.Message : "The download timed out.", error);
        }
    }

    private async Task<bool> GuardAsync(Func<ValueTask> call)
    {
        try
        {
            await call();
            return true;
        }
        catch (JSException error)
        {
            if (!IgnoresFailures)
            {
                Failures.Report(path, error);
            }

            return false;
        }
        catch (Exception error) when (SafeJsInterop.IsDisconnection(error))
        {
            return false;
        }
    }
}
