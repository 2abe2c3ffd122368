using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Hosting;

/// <summary>Registers the services that store, schedule and run experiments.</summary>
internal static class ExperimentServices
{
    /// <summary>Adds the experiment services. The run archive must also be registered.</summary>
    public static IServiceCollection AddExperiments(this IServiceCollection services)
    {
        services.AddSingleton<ExperimentStore>();
        services.AddSingleton(provider => new ExperimentScheduler(
            provider.GetRequiredService<ExperimentStore>(), provider.GetRequiredService<TimeProvider>(), provider.GetRequiredService<SimulationOptions>().Experiments));
        services.AddHostedService<ExperimentWorker>();
        return services;
    }
}
