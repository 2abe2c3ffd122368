using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.AspNetCore.SignalR;

namespace DynamoKv.Web.Hosting.Blazor;

/// <summary>Registers the services that host the UI on Blazor Server, with one circuit per browser.</summary>
public static class LabServices
{
    /// <summary>Fits a full text field of three-byte characters twice, because an input event repeats it.</summary>
    private const int MaxMessageBytes = 256 * 1024;

    /// <summary>
    /// Limits unacknowledged render batches so that a slow browser skips to the latest state instead of rendering a
    /// backlog. Two batches are enough to keep the connection busy.
    /// </summary>
    private const int MaxUnacknowledgedRenderBatches = 2;

    public static IServiceCollection AddLab(this IServiceCollection services)
    {
        var orderingFilter = new RenderAckOrderingFilter();
        services.AddRazorComponents().AddInteractiveServerComponents(options => options.MaxBufferedUnacknowledgedRenderBatches = MaxUnacknowledgedRenderBatches)
            .AddHubOptions(options =>
            {
                options.MaximumReceiveMessageSize = MaxMessageBytes;
                options.AddFilter(orderingFilter);
            });
        services.AddSingleton<CircuitHandler>(orderingFilter);
        services.AddSingleton<ShutdownNotifier>();
        services.AddScoped<CircuitHandler, ShutdownCircuitHandler>();
        services.AddScoped<CircuitHandler, BrowserConnectionTracker>();
        services.AddSingleton(CreateSimulatorWarmUp);
        return services.AddPageServices();
    }

    private static SimulatorWarmUp CreateSimulatorWarmUp(IServiceProvider provider)
    {
        var previews = provider.GetRequiredService<ExperimentPreviews>();
        return new SimulatorWarmUp(
            provider.GetRequiredService<BuiltInScenarios>(), provider.GetRequiredService<IRunRegistry>().Main.Mode,
            () => previews.Activity.IsBusy);
    }
}
