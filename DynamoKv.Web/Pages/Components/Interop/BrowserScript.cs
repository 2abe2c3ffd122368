using System.Diagnostics.CodeAnalysis;
using Microsoft.JSInterop;

namespace DynamoKv.Web.Components.Interop;

/// <summary>
/// A script that runs in the browser while a component stands. A component can be left while its script begins: the
/// script is then stopped as soon as it runs, and until then it finds the component that it calls.
/// </summary>
/// <param name="path">The module.</param>
/// <param name="start">Its function that begins the script, and gives an object with a function <c>stop</c>.</param>
internal sealed class BrowserScript(string path, string start) : IAsyncDisposable
{
    private Task? _beginning;
    private IJSObjectReference? _module;
    private IJSObjectReference? _running;
    private Action? _forgetReceiver;
    private bool _isLeft;

    /// <summary>Whether it can be told anything.</summary>
    public bool IsRunning => _running is not null;

    /// <summary>The component as an argument of the start, so that the script can call it.</summary>
    public DotNetObjectReference<T> Calling<[DynamicallyAccessedMembers(DynamicallyAccessedMemberTypes.PublicMethods)] T>(T component)
        where T : class
    {
        var receiver = DotNetObjectReference.Create(component);
        _forgetReceiver = receiver.Dispose;
        return receiver;
    }

    /// <summary>Begins it, once: whoever asks again waits for the same beginning.</summary>
    /// <param name="browser">Where.</param>
    /// <param name="arguments">Those of the start; asked for when the module is there.</param>
    public Task BeginAsync(IJSRuntime browser, Func<object?[]> arguments) => _beginning ??= StartAsync(browser, arguments);

    /// <summary>Calls a function of the running script; nothing happens while none runs.</summary>
    public ValueTask TellAsync(string function, params object?[] arguments) => _running is { } running
        ? BrowserCalls.TryAsync(() => running.InvokeVoidAsync(function, arguments))
        : ValueTask.CompletedTask;

    /// <summary>Asks a function of the module; null: it is not there, or the browser is gone.</summary>
    public async Task<bool?> AskModuleAsync(string function, params object?[] arguments)
    {
        bool? answer = null;
        if (_module is { } module)
        {
            await BrowserCalls.TryAsync(async () => answer = await module.InvokeAsync<bool>(function, arguments));
        }

        return answer;
    }

    /// <summary>Stops it. One that still begins is not waited for: its browser may never answer.</summary>
    public ValueTask DisposeAsync()
    {
        _isLeft = true;
        return _beginning is { IsCompleted: false } ? ValueTask.CompletedTask : StopAsync();
    }

    private async Task StartAsync(IJSRuntime browser, Func<object?[]> arguments)
    {
        await BrowserCalls.BeginAsync(
            async () =>
            {
                _module = await browser.InvokeAsync<IJSObjectReference>("import", path);
                _running = _isLeft ? null : await _module.InvokeAsync<IJSObjectReference>(start, arguments());
            },
            () => _isLeft);
        if (_isLeft)
        {
            await StopAsync();
        }
    }

    // Calls keep their order on the line: when the answer to "stop" is here, nothing more comes for the receiver.
    private async ValueTask StopAsync()
    {
        var (running, module) = (_running, _module);
        (_running, _module) = (null, null);
        if (running is not null)
        {
            await BrowserCalls.TryAsync(() => running.InvokeVoidAsync("stop"));
            await BrowserCalls.TryAsync(running.DisposeAsync);
        }

        if (module is not null)
        {
            await BrowserCalls.TryAsync(module.DisposeAsync);
        }

        _forgetReceiver?.Invoke();
    }
}
