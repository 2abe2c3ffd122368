using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Export;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.AspNetCore.Components.WebAssembly.Hosting;
using Microsoft.JSInterop;

namespace DynamoKv.Web.Wasm;

/// <summary>Starts the static site, which runs the UI and the simulator in the browser without a server.</summary>
/// <remarks>
/// No component checks which host it runs in. If a service is not registered, the page reports that the feature is
/// unavailable. Links must be relative, because the site can be under any path. They carry the query in the fragment,
/// because Amazon S3 drops a query on a redirect and IIS limits its length. JSON needs source-generated metadata,
/// because the site is trimmed.
/// <para>
/// The app is interpreted, because ahead-of-time compilation needs another SDK workload and a much larger download.
/// .NET threads need headers that many static hosts cannot send, so experiments use Web Workers, and other long tasks
/// must be split into chunks.
/// </para>
/// </remarks>
internal static class StaticSiteHost
{
    /// <summary>Limits memory: this many events take about 320 MB in a browser.</summary>
    private const long MaxLogEntries = 250_000;

    public static async Task RunAsync(string[] arguments)
    {
        var builder = WebAssemblyHostBuilder.CreateDefault(arguments);
        builder.RootComponents.Add<StaticApp>("#app");
        builder.RootComponents.Add<HeadOutlet>("head::after");
        AddServices(builder.Services);
        await builder.Build().RunAsync();
    }

    private static void AddServices(IServiceCollection services)
    {
        var simulation = new SimulationOptions { StoresInMemory = true, MaxLogEntries = MaxLogEntries };
        services.AddSingleton(simulation);
        services.AddSingleton(TimeProvider.System);
        services.AddSingleton(new HostingMode(AllowsRemoteClients: false) { HasServer = false });
        services.AddSingleton(provider => new SavedScenarioStore(new LocalStorageScenarioStore((IJSInProcessRuntime)provider.GetRequiredService<IJSRuntime>())));
        services.AddSingleton(provider => EmbeddedScenarioFiles.CreateAfterExtracting(
            () => new ScenarioLibrary(new BuiltInScenarios(BuiltInScenarios.DefaultRoot), provider.GetRequiredService<SavedScenarioStore>())));
        services.AddSingleton(_ => EmbeddedScenarioFiles.CreateAfterExtracting(() => LessonLibrary.BuiltInOnly));
        services.AddSingleton(_ => EmbeddedScenarioFiles.CreateAfterExtracting(() => ChallengeLibrary.BuiltIn));
        services.AddSingleton<RunStorageManager>();
        services.AddSingleton<RunRegistry>();
        services.AddSingleton<IRunRegistry>(provider => provider.GetRequiredService<RunRegistry>());
        services.AddSingleton(new RunRecipeConverter(EmbeddedScenarioFiles.FindScenario));
        services.AddScoped<BrowserRunPersistence>();
        services.AddScoped<FileDropHandler>();
        services.AddSingleton<IReplayPageRenderer, SessionReplayExporter>();
        services.AddSingleton<IVisitorAccessor, StaticSiteVisitor>();
        services.AddSingleton<IPreviewRunner, BrowserPreviewRunner>();
        services.AddPageServices();
    }
}
