using DynamoKv.Web.UI.Shared;
using Microsoft.AspNetCore.Components.Server.Circuits;

namespace DynamoKv.Web.Hosting.Blazor;

/// <summary>Tracks whether a Blazor circuit's browser is connected.</summary>
internal sealed class BrowserConnectionTracker(BrowserPresence browser) : CircuitHandler
{
    /// <inheritdoc/>
    public override Task OnConnectionUpAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        browser.IsConnected = true;
        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public override Task OnConnectionDownAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        browser.IsConnected = false;
        return Task.CompletedTask;
    }
}
