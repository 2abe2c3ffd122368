using System.Diagnostics.CodeAnalysis;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Shared.Interop;

/// <summary>
/// Runs a JavaScript module for a component's lifetime. If the component is disposed during startup, callbacks stay
/// valid until the script has started and been stopped.
/// </summary>
/// <param name="startFunction">The module's start function, which returns an object with a <c>stop</c> method.</param>
internal sealed class BrowserScript(string path, string startFunction) : IAsyncDisposable
{
    private Task? _startTask;
    private IJSObjectReference? _module;
    private IJSObjectReference? _instance;
    private Action? _disposeCallbackTarget;
    private bool _isDisposed;

    public bool IsRunning => _instance is not null;

    public DotNetObjectReference<T> CreateCallbackTarget<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicMethods)] T>(T component)
        where T : class
    {
        var receiver = DotNetObjectReference.Create(component);
        _disposeCallbackTarget = receiver.Dispose;
        return receiver;
    }

    /// <summary>Starts the script once. Later calls return the same task.</summary>
    /// <param name="arguments">Supplies the start function's arguments after the module has loaded.</param>
    public Task EnsureStartedAsync(IJSRuntime browser, Func<object?[]> arguments) => _startTask ??= StartAsync(browser, arguments);

    /// <summary>Calls a function of the running script. Does nothing if the script is not running.</summary>
    public ValueTask InvokeVoidAsync(string function, params object?[] arguments) => _instance is { } running
        ? SafeJsInterop.TryInvokeAsync(() => running.InvokeVoidAsync(function, arguments))
        : ValueTask.CompletedTask;

    /// <summary>Calls a module function. Null if the module is not loaded or the browser disconnected.</summary>
    public async Task<bool?> InvokeModuleAsync(string function, params object?[] arguments)
    {
        bool? result = null;
        if (_module is { } module)
        {
            await SafeJsInterop.TryInvokeAsync(async () => result = await module.InvokeAsync<bool>(function, arguments));
        }

        return result;
    }

    /// <summary>Stops the script without waiting for a pending start, because the browser may never respond.</summary>
    public ValueTask DisposeAsync()
    {
        _isDisposed = true;
        return _startTask is { IsCompleted: false } ? ValueTask.CompletedTask : StopAsync();
    }

    private async Task StartAsync(IJSRuntime browser, Func<object?[]> arguments)
    {
        using var pending = PendingScripts.Of(browser).Begin();
        await SafeJsInterop.TryStartScriptAsync(
            async () =>
            {
                _module = await browser.InvokeAsync<IJSObjectReference>("import", path);
                _instance = _isDisposed ? null : await _module.InvokeAsync<IJSObjectReference>(startFunction, arguments());
            },
            () => _isDisposed);
        if (_isDisposed)
        {
            await StopAsync();
        }
    }

    // Interop calls are ordered, so no callback can arrive after the response to "stop".
    private async ValueTask StopAsync()
    {
        var (running, module) = (_instance, _module);
        (_instance, _module) = (null, null);
        if (running is not null)
        {
            await SafeJsInterop.TryInvokeAsync(() => running.InvokeVoidAsync("stop"));
            await SafeJsInterop.TryInvokeAsync(running.DisposeAsync);
        }

        if (module is not null)
        {
            await SafeJsInterop.TryInvokeAsync(module.DisposeAsync);
        }

        _disposeCallbackTarget?.Invoke();
    }
}
