using System.Diagnostics.CodeAnalysis;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Shared.Interop;

/// <summary>
/// Runs a JavaScript module for a component's lifetime, and retries a start that fails. If the component is disposed
/// during startup, callbacks stay valid until the script has started and been stopped.
/// </summary>
/// <param name="startFunction">The module's start function, which returns an object with a <c>stop</c> method.</param>
internal sealed class BrowserScript(string path, string startFunction) : IAsyncDisposable
{
    private Task? _firstAttempt;
    private ScriptFailures? _failures;
    private ScriptModule? _module;
    private IJSObjectReference? _instance;
    private Action? _disposeCallbackTarget;
    private bool _isStarting;
    private bool _isDisposed;

    public bool IsRunning => _instance is not null;

    public DotNetObjectReference<T> CreateCallbackTarget<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicMethods)] T>(T component)
        where T : class
    {
        var receiver = DotNetObjectReference.Create(component);
        _disposeCallbackTarget?.Invoke(); // The target of a start that failed.
        _disposeCallbackTarget = receiver.Dispose;
        return receiver;
    }

    /// <summary>Starts the script once. Every call returns the task of the first attempt, even if it fails.</summary>
    /// <param name="arguments">Supplies the start function's arguments after the module has loaded.</param>
    /// <param name="onStarted">Runs when the script has started, which may be long after the first attempt.</param>
    public Task EnsureStartedAsync(IJSRuntime browser, Func<object?[]> arguments, Func<Task>? onStarted = null)
    {
        _failures ??= ScriptFailures.Of(browser);
        return _firstAttempt ??= _failures.KeepTryingAsync(() => TryStartAsync(browser, arguments, onStarted));
    }

    /// <summary>Calls a function of the running script. Does nothing if the script is not running.</summary>
    public async ValueTask InvokeVoidAsync(string function, params object?[] arguments)
    {
        if (_instance is { } running)
        {
            await _module!.CallMethodAsync(running, function, arguments);
        }
    }

    /// <summary>Calls a module function. Null if the module is not loaded or the call did not succeed.</summary>
    public async Task<bool?> InvokeModuleAsync(string function, params object?[] arguments) =>
        _module is { IsLoaded: true } module && await module.CallAsync<bool>(function, arguments) is (true, var result)
            ? result
            : null;

    /// <summary>Stops the script without waiting for a pending start, because the browser may never respond.</summary>
    public ValueTask DisposeAsync()
    {
        _isDisposed = true;
        _module?.IgnoresFailures = _isStarting;
        _failures?.Resolve(path);
        return _isStarting ? ValueTask.CompletedTask : StopAsync();
    }

    /// <summary>Returns false if another attempt is needed.</summary>
    private async Task<bool> TryStartAsync(IJSRuntime browser, Func<object?[]> arguments, Func<Task>? onStarted)
    {
        if (_isDisposed)
        {
            return true;
        }

        using var pending = PendingScripts.Of(browser).Begin();
        var module = _module ??= new ScriptModule(browser, path);
        var hasStarted = false;
        _isStarting = true;
        if (await module.LoadAsync() is not null && !_isDisposed)
        {
            (hasStarted, _instance) = await module.CallAsync<IJSObjectReference>(startFunction, arguments());
        }

        _isStarting = false;
        if (_isDisposed)
        {
            await StopAsync();
        }
        else if (hasStarted && onStarted is not null)
        {
            await onStarted();
        }

        return hasStarted || _isDisposed;
    }

    // Interop calls are ordered, so no callback can arrive after the response to "stop".
    private async ValueTask StopAsync()
    {
        var (running, module) = (_instance, _module);
        (_instance, _module) = (null, null);
        if (running is not null)
        {
            await module!.CallMethodAsync(running, "stop", []);
            await SafeJsInterop.TryInvokeAsync(running.DisposeAsync);
        }

        if (module is not null)
        {
            await module.ReleaseAsync();
        }

        _disposeCallbackTarget?.Invoke();
    }
}
