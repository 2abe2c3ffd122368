using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Hosting;

/// <summary>Creates the main run at startup, so that an unusable data folder is detected early.</summary>
internal sealed class MainRunInitializer(IServiceProvider services) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        services.GetRequiredService<IRunRegistry>();
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
