// Notifies open pages when the server shuts down.
using System.Collections.Concurrent;
using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.JSInterop;

namespace DynamoKv.Web.Hosting.Blazor;

/// <summary>
/// Notifies open pages of a server shutdown before their connections close. After a connection closes, a page cannot
/// distinguish a shutdown from a network failure.
/// </summary>
public sealed class ShutdownNotifier(IHostApplicationLifetime lifetime)
{
    private static readonly TimeSpan NotificationTimeout = TimeSpan.FromMilliseconds(500);
    private readonly ConcurrentDictionary<IJSRuntime, bool> _pages = new();
    private int _isCallbackRegistered;

    public void Add(IJSRuntime page)
    {
        _pages[page] = true;

        // Register only when the first page connects. ApplicationStopping callbacks run in reverse order, and this
        // callback must run before the web server's callback closes the connections.
        if (Interlocked.Exchange(ref _isCallbackRegistered, 1) == 0)
        {
            lifetime.ApplicationStopping.Register(NotifyAllPages);
        }
    }

    public void Remove(IJSRuntime page) => _pages.TryRemove(page, out _);

    /// <summary>Blocks so that connections stay open until all pages are notified or the timeout expires.</summary>
    private void NotifyAllPages()
    {
        using var timeout = new CancellationTokenSource(NotificationTimeout);
        Task.WaitAll([.. _pages.Keys.Select(page => NotifyPageAsync(page, timeout.Token))]);
    }

    private static async Task NotifyPageAsync(IJSRuntime page, CancellationToken cancellation)
    {
        try
        {
            await page.InvokeVoidAsync("document.documentElement.setAttribute", cancellation, "data-server", "stopped");
        }
        catch (JSException)
        {
            // The page then reports a lost connection instead.
        }
        catch (Exception exception) when (SafeJsInterop.IsDisconnection(exception))
        {
            // The browser is gone, or did not respond in time.
        }
    }
}

/// <summary>Registers a circuit's page for shutdown notification while its browser is connected.</summary>
public sealed class ShutdownCircuitHandler(ShutdownNotifier notifier, IJSRuntime page) : CircuitHandler
{
    /// <inheritdoc/>
    public override Task OnConnectionUpAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        notifier.Add(page);
        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public override Task OnConnectionDownAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        notifier.Remove(page);
        return Task.CompletedTask;
    }
}
