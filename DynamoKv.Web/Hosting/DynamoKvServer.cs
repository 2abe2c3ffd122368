using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.TestClusters;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting.Blazor;
using DynamoKv.Web.Hosting.Certificates;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Nodes;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Hosting.Telemetry;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Export;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Connections;

namespace DynamoKv.Web.Hosting;

/// <summary>The entry point that parses the command line, and builds and runs the server.</summary>
public static class DynamoKvServer
{
    public const int InvalidSettingExitCode = 2;

    /// <summary>The exit code for a failed start, such as when the database is invalid or in use.</summary>
    public const int StartupFailureExitCode = 1;

    /// <summary>The simulator's shutdown timeout is short because aborting its requests loses no data.</summary>
    private static readonly TimeSpan SimulatorShutdownTimeout = TimeSpan.FromSeconds(2);

    // Simulation data is deleted when the process exits, so it does not need to survive a power failure.
    private static readonly SqliteStoreOptions SimulationStoreOptions = SqliteStoreOptions.Default with { Durability = SqliteDurability.Normal };

    internal const string HostLogCategory = "Microsoft.Extensions.Hosting.Internal.Host";
    private const string LifetimeLogCategory = "Microsoft.Hosting.Lifetime";

    public static async Task<int> RunAsync(string[] arguments)
    {
        try
        {
            var command = CommandLine.ParseArguments(arguments, Environment.GetEnvironmentVariable(CommandLine.NodeIdVariable));
            return await command.InvokeAsync(Console.Out, Console.Error);
        }
        catch (SettingException error)
        {
            await Console.Error.WriteLineAsync(TerminalSafeWriter.Escape(error.Message));
            return InvalidSettingExitCode;
        }
        catch (InvalidDataException error)
        {
            await Console.Error.WriteLineAsync($"Cannot read appsettings.json: {error.GetBaseException().Message}");
            return InvalidSettingExitCode;
        }
        catch (IOException error) when (error.InnerException is AddressInUseException)
        {
            await Console.Error.WriteLineAsync(
                $"{error.Message} Stop the program that is using the port, or choose a different port with --port.");
            return InvalidSettingExitCode;
        }
        catch (Exception error) when (HttpsCertificateValidator.DescribeError(error) is { } problem)
        {
            await Console.Error.WriteLineAsync(problem);
            return InvalidSettingExitCode;
        }
        catch (Exception error) when (error is StoreRefusedException or StoreFailedException)
        {
            await Console.Error.WriteLineAsync(error.Message);
            return StartupFailureExitCode;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            await Console.Error.WriteLineAsync($"The server could not start: {error.Message}");
            return StartupFailureExitCode;
        }
    }

    /// <summary>Builds the server without starting it.</summary>
    /// <exception cref="SettingException">A setting is invalid.</exception>
    public static WebApplication Build(string[] arguments) => Build(arguments, output: null);

    /// <summary>Builds the server without starting it.</summary>
    /// <param name="output">Receives the startup message as plain text. If null, the message is logged instead.</param>
    internal static WebApplication Build(string[] arguments, TextWriter? output)
    {
        var builder = CreateBuilder(arguments);
        var classMode = ClassMode.Apply(builder.Configuration, arguments);
        var isMoved = CommandLine.HasMovedOption(arguments);
        var options = OptionsReader.Read(builder.Configuration, isMoved) with { Class = classMode };
        TokenUseMarker.RequireTokensIfMarked(options);
        // Without this call, a server started from the build folder in Production mode serves empty CSS and JS files.
        builder.WebHost.UseStaticWebAssets();
        ServerAddress.ConfigureUrls(builder.WebHost, builder.Configuration);
        if (options.Node is not null)
        {
            // RunAsync prints startup failures as a one-line error.
            builder.Logging.AddFilter(HostLogCategory, LogLevel.None);
        }

        if (options.Node is { Security.IsInsecure: false })
        {
            builder.Services.AddListenSocketGuard(ServerAddress.GetListenAddresses(builder.Configuration));
        }

        AddStartupMessage(builder, options, LogsJson(builder.Configuration) ? null : output);
        builder.AddConsoleLogDefaults();
        builder.AddSystemdNotifications();
        builder.AddDataProtectionKeys(options);
        builder.DisableUnusedRequestTracing(options.Telemetry);
        WebServerLimits.Apply(builder.WebHost, options.Limits);
        builder.Services.AddSingleton(new HostingMode(
            AllowsRemoteClients: classMode is not null || AllowsRemoteClients(builder.Configuration, options))
        {
            BlocksFraming = options.FrameAncestors.Count == 0,
            HasOwnClass = classMode is not null,
            IdentifiesTeachers = options.TeacherPassword.IsSet || !options.Tokens.IsAuthenticationDisabled,
        });
        AddServices(builder.Services, options);
        var app = builder.Build();
        ConfigurePipeline(app);
        return app;
    }

    /// <summary>
    /// Builds a simulator for a command's own use. It listens on a free loopback port, stores and logs nothing, and
    /// reads no settings from files or from the environment.
    /// </summary>
    /// <param name="filter">The middleware that sees each request first.</param>
    internal static WebApplication BuildEmbedded(
        SimulationOptions simulation, Func<HttpContext, RequestDelegate, Task> filter)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions
        {
            ApplicationName = typeof(DynamoKvServer).Assembly.GetName().Name,
            ContentRootPath = AppContext.BaseDirectory,
        });
        var options = OptionsReader.Read(builder.Configuration) with
        {
            Simulation = simulation with { StoresInMemory = true },
        };
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        builder.AddDataProtectionKeys(options);
        WebServerLimits.Apply(builder.WebHost, options.Limits);
        builder.Services.AddRouting();
        builder.Services.AddSingleton<IHostLifetime, EmbeddedLifetime>();
        builder.Services.AddSingleton(new StartupOutput(TextWriter.Null, IsSimulator: true));
        builder.Services.AddSingleton(new HostingMode(AllowsRemoteClients: false));
        AddServices(builder.Services, options);
        var app = builder.Build();
        app.Use(filter);
        ConfigurePipeline(app);
        return app;
    }

    /// <summary>Validates the settings and checks that the ports are free, without starting the server.</summary>
    /// <exception cref="SettingException">A setting is invalid or a port is in use.</exception>
    internal static (ServerOptions Options, bool LogsJson, bool HasCustomLogLevels) ValidateStartup(string[] arguments)
    {
        using var configuration = CreateBuilder(arguments).Configuration;
        var options = OptionsReader.Read(configuration);
        TokenUseMarker.RequireTokensIfMarked(options);
        PortAvailability.EnsureAvailable(configuration, options.Node);
        HttpsCertificateValidator.Validate(configuration);
        return (options, LogsJson(configuration), ConsoleLogDefaults.HasCustomLevels(configuration));
    }

    private static bool LogsJson(ConfigurationManager configuration) =>
        "json".Equals(configuration["Logging:Console:FormatterName"], StringComparison.OrdinalIgnoreCase);

    private static void AddStartupMessage(WebApplicationBuilder builder, ServerOptions options, TextWriter? output)
    {
        builder.Services.AddSingleton(new StartupOutput(output, IsSimulator: options.Node is null));

        // The simulator's startup message replaces the framework's startup logs. A real node keeps those logs for its
        // operator.
        if (output is null || options.Node is not null)
        {
            return;
        }

        if (builder.Configuration[$"Logging:LogLevel:{LifetimeLogCategory}"] is null)
        {
            builder.Logging.AddFilter(LifetimeLogCategory, LogLevel.Warning);
        }
    }

    // A server behind a reverse proxy listens only on loopback, so its configured host names are checked too.
    private static bool AllowsRemoteClients(IConfiguration configuration, ServerOptions options) =>
        !ServerAddress.GetListenAddresses(configuration).Concat(options.AllowedHosts.Select(name => $"http://{name}")).All(NodeSecurityValidator.IsLoopback);

    private static WebApplicationBuilder CreateBuilder(string[] arguments)
    {
        var builder = WebApplication.CreateBuilder(new WebApplicationOptions { Args = arguments, ContentRootPath = AppContext.BaseDirectory });
        SettingsFileReader.ValidateEncodings(builder.Configuration);
        SecretFiles.AddTo(builder.Configuration);
        CommandLine.AddToConfiguration(builder.Configuration, arguments);
        HomePath.ExpandSettings(builder.Configuration);
        LogLevelValidator.Validate(builder.Configuration);
        return builder;
    }

    internal static async Task<int> ServeAsync(string[] arguments)
    {
        await using var app = Build(arguments, Console.Out);
        PortAvailability.EnsureAvailable(app.Configuration, app.Services.GetRequiredService<ServerOptions>().Node);
        HttpsCertificateValidator.Validate(app.Configuration);
        WritableFolder.PrepareDataFolder(app.Services.GetRequiredService<ServerOptions>());
        ConnectionLimits.ForProcess(app.Services.GetRequiredService<ServerOptions>().Limits, app.Configuration)
            .LogIfReduced(app.Logger);
        await RunUntilStoppedAsync(app);
        return 0;
    }

    /// <summary>Runs the server until shutdown. A stop request during startup causes a normal shutdown.</summary>
    internal static async Task RunUntilStoppedAsync(WebApplication app)
    {
        var stopping = app.Lifetime.ApplicationStopping;
        try
        {
            await app.StartAsync(CancellationToken.None);
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            // WaitForShutdownAsync stops the services that have already started.
        }

        await app.WaitForShutdownAsync(CancellationToken.None);
    }

    private static void AddServices(IServiceCollection services, ServerOptions options)
    {
        services.AddSingleton(options);
        services.AddSingleton(options.Simulation);
        services.AddSingleton(options.Classes);
        services.AddSingleton(options.TeacherPassword);
        services.AddSingleton(provider => new TeacherSignIns(
            options.TeacherPassword, provider.GetRequiredService<TimeProvider>(), options.DataFolder));
        services.AddSingleton(ServerConfigurationSummaryBuilder.Build(options));
        services.AddSingleton(ScenarioLibrary.Create(options.Simulation.DataFolder));
        services.AddSingleton(LessonLibrary.Create(options.Simulation.DataFolder));
        services.AddSingleton(TimeProvider.System);
        var limits = options.Limits;
        var spool = new SpoolSpace(options.Node?.NodeFolder ?? Path.GetTempPath(), limits.BatchSpoolBytes);
        services.AddApi(limits.MaxConnections, limits.MaxWebSocketReaders, limits.BatchIdleTimeout, spool);
        services.AddReverseProxySupport(options.Proxy);
        services.AddLab();
        // X-Frame-Options cannot name other sites, so it would contradict the Content Security Policy.
        services.AddAntiforgery(
            antiforgery => antiforgery.SuppressXFrameOptionsHeader = options.FrameAncestors.Count > 0);
        services.AddSingleton<IReplayPageRenderer, SessionReplayExporter>();
        services.AddAccessControl(options.Tokens);
        services.AddApiCors(options.AllowedOrigins);
        if (options is { Class: not null, Tokens.IsAuthenticationDisabled: true })
        {
            services.AddScoped<IVisitorAccessor, ClassVisitor>();
        }

        services.AddTelemetry(options);
        services.AddCertificateRenewal(options.Node);
        services.AddSingleton<AccessTokenReloader>().AddHostedService<SecretsPoller>();
        if (options.Node is not { StopsWithParent: true })
        {
            services.AddHostedService<StartupMessageService>(); // In a local cluster, the parent process prints this message.
        }

        if (options.Node is { } node)
        {
            services.AddSingleton<ISecretsMonitor, SecretsMonitor>();
            services.AddNode(node);
        }
        else
        {
            AddSimulationServices(services);
        }
    }

    private static void AddSimulationServices(IServiceCollection services)
    {
        services.AddSingleton(provider => new RunStorageManager(provider.GetRequiredService<SimulationOptions>(), folder => new SqliteStoreFactory(folder, SimulationStoreOptions)));
        services.AddArchive();
        services.AddExperiments();
        services.AddSingleton<IRunRegistry, RunRegistry>();
        services.AddSingleton<ApiRunAccess>();
        services.AddSingleton<ApiRunSource>(provider => provider.GetRequiredService<ApiRunAccess>().GetRuns);
        services.AddSingleton<IReadinessCheck, SimulationReadinessCheck>();
        services.AddSingleton<IFaultRegistry, SimulatedFaultRegistry>();
        services.AddHostedService<MainRunInitializer>();
        services.AddHostedService<ClassRestorer>();
        services.Configure<HostOptions>(options => options.ShutdownTimeout = SimulatorShutdownTimeout);
    }

    private static void ConfigurePipeline(WebApplication app)
    {
        app.UseReverseProxySupport(app.Services.GetRequiredService<ServerOptions>().Proxy);
        app.UseMiddleware<RawPathMiddleware>();
        app.UseSecurityHeaders(app.Services.GetRequiredService<ServerOptions>().FrameAncestors);
        app.UseForwardedRequestGuard();
        if (app.Services.GetRequiredService<ServerOptions>().Node is null)
        {
            app.UseMiddleware<TestClusterMiddleware>();
        }

        app.UseHeadRequestsForPages();
        app.UseHostHeaderFilter(app.Services.GetRequiredService<ServerOptions>().AllowedHosts);
        app.UseWebSocketOriginCheck();
        app.UseApiCors(app.Services.GetRequiredService<ServerOptions>().AllowedOrigins);
        app.UseMiddleware<CrossOriginPostGuard>();
        app.UseApiErrors();
        app.UseNodeStartupGuard();
        if (app.Services.GetRequiredService<ServerOptions>().Class is not null)
        {
            app.UseMiddleware<ClassApiGuard>();
        }

        app.UseMiddleware<DataFastPath>();
        app.UseShutdownGuard();
        app.UseApi();
        app.UseWhen(context => !ApiErrorMiddleware.IsApiOrRiakPath(context.Request.Path), branch => branch.UseStatusCodePagesWithReExecute("/not-found"));
        app.UseRouting();
        app.UseWebSockets();
        app.UseAccessControl();
        app.UseMetricsRefresh();
        app.UseBackupLogging();
        app.UseAntiforgery();
        app.MapStaticAssets().AllowAnonymous();
        app.MapSignIn();
        app.MapApi();
        app.MapMetrics();
        app.MapManual();
        app.MapGet("/lab", (HttpRequest request) => Results.LocalRedirect($"~/lab/{RunRegistry.MainName}{request.QueryString}"))
            .ExcludeFromDescription().AllowAnonymous();
        app.MapRazorComponents<App>()
            .AddAdditionalAssemblies(typeof(Routes).Assembly)
            // SecurityHeaders sets frame-ancestors.
            .AddInteractiveServerRenderMode(options => options.ContentSecurityFrameAncestorsPolicy = null);
    }
}
