using DynamoKv.Engine.Archive;
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Hosting;

/// <summary>Registers the run archive, which is stored in the data folder unless storage is in memory.</summary>
internal static class ArchiveServices
{
    public static void AddArchive(this IServiceCollection services)
    {
        services.AddSingleton(provider => OpenDatabase(provider.GetRequiredService<SimulationOptions>()));
        services.AddSingleton<RunArchive>();
        services.AddSingleton(provider => provider.GetRequiredService<SimulationOptions>().Retention);
        services.AddSingleton<RunArchiveService>();
    }

    private static ArchiveDatabase OpenDatabase(SimulationOptions options) =>
        options.StoresInMemory ? ArchiveDatabase.InMemory() : ArchiveDatabase.Open(options.DataFolder ?? ServerFolder.GetDefaultRoot());
}
