using DynamoKv.Web.Cli;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>Determines the addresses on which the server listens. The default is localhost only.</summary>
public static class ServerAddress
{
    public const string DefaultUrl = "http://localhost:8080";

    /// <summary>--port takes precedence over --urls (or an equivalent setting), which overrides the default.</summary>
    public static void ConfigureUrls(IWebHostBuilder host, IConfiguration configuration)
    {
        if (CommandLine.GetPort(configuration) is { } port)
        {
            host.UseUrls(port == 0 ? "http://127.0.0.1:0" : $"http://localhost:{port}");
        }
        else if (!HasConfiguredAddress(configuration))
        {
            host.UseUrls(DefaultUrl);
        }
    }

    /// <summary>Returns every address that the server may listen on, whichever setting Kestrel prefers.</summary>
    public static IEnumerable<string> GetListenAddresses(IConfiguration configuration) =>
        CommandLine.GetPort(configuration) is { } port
            ? [$"http://localhost:{port}", .. GetConfiguredAddresses(configuration)]
            : HasConfiguredAddress(configuration) ? GetConfiguredAddresses(configuration) : [DefaultUrl];

    /// <summary>Returns the explicitly configured addresses. A port without a host means all interfaces.</summary>
    /// <exception cref="SettingException">An address is invalid.</exception>
    internal static IEnumerable<string> GetConfiguredAddresses(IConfiguration configuration)
    {
        // --port replaces these settings, but not Kestrel's endpoints.
        string[] urls = CommandLine.GetPort(configuration) is not null ? [] :
        [
            .. Split(configuration[WebHostDefaults.ServerUrlsKey]),
            .. Split(configuration[WebHostDefaults.HttpPortsKey]).Select(port => $"http://*:{port}"),
            .. Split(configuration[WebHostDefaults.HttpsPortsKey]).Select(port => $"https://*:{port}"),
        ];
        return [.. urls.Select(ListenAddress.Normalize), .. GetKestrelEndpoints(configuration)];
    }

    /// <exception cref="SettingException">An address is invalid.</exception>
    internal static string[] GetKestrelEndpoints(IConfiguration configuration) =>
    [
        .. configuration.GetSection("Kestrel:Endpoints").GetChildren().Select(endpoint => endpoint["Url"])
            .OfType<string>().Select(ListenAddress.Normalize),
    ];

    internal static string GetAdvertisedAddress(IConfiguration configuration)
    {
        var address = CommandLine.GetPort(configuration) is { } port ? $"http://127.0.0.1:{port}" : GetConfiguredAddresses(configuration).FirstOrDefault() ?? DefaultUrl;
        return new Uri(address)
            .GetComponents(UriComponents.SchemeAndServer | UriComponents.StrongPort, UriFormat.UriEscaped)
            .Replace("//localhost", "//127.0.0.1", StringComparison.OrdinalIgnoreCase);
    }

    private static string[] Split(string? text) =>
        text?.Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries) ?? [];

    private static bool HasConfiguredAddress(IConfiguration configuration) =>
        !string.IsNullOrEmpty(configuration[WebHostDefaults.ServerUrlsKey])
        || !string.IsNullOrEmpty(configuration[WebHostDefaults.HttpPortsKey])
        || !string.IsNullOrEmpty(configuration[WebHostDefaults.HttpsPortsKey])
        || configuration.GetSection("Kestrel:Endpoints").GetChildren().Any();
}
