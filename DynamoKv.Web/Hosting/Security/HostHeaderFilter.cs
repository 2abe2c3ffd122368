using System.Net;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Telemetry;
using Microsoft.AspNetCore.HttpOverrides;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>
/// Rejects requests with an unknown Host header, to prevent DNS rebinding attacks. Health probes are exempt, because
/// they reveal only whether the server is up. Metrics requests to an IP address, such as Prometheus scrapes, are also
/// exempt, because DNS rebinding requires a host name.
/// </summary>
public static class HostHeaderFilter
{
    private const string WildcardPrefix = "*.";
    private static readonly string[] LoopbackHosts = ["localhost", "127.0.0.1", "[::1]"];
    private static readonly string[] HealthProbePaths = ["/health/live", "/health/ready", "/ping"];

    public static IApplicationBuilder UseHostHeaderFilter(this IApplicationBuilder app, IReadOnlyList<string> hosts)
    {
        var time = app.ApplicationServices.GetRequiredService<TimeProvider>();
        hosts = [.. hosts.Select(HostName.ToUnicode)];
        var known = LoopbackHosts.Concat(hosts).ToHashSet(StringComparer.OrdinalIgnoreCase);
        string[] suffixes = [.. hosts.Where(host => host.StartsWith(WildcardPrefix, StringComparison.Ordinal)).Select(host => host[1..])];
        return app.Use((context, next) => FindUnknownHost(context.Request) is { } host && !IsExemptRequest(context.Request)
            ? ProblemResults.Create(StatusCodes.Status400BadRequest, FormatUnknownHostError(host), time).ExecuteAsync(context)
            : next(context));

        bool IsKnown(string host) =>
            HostName.ToUnicode(host) is var name && (known.Contains(name) || MatchesWildcard(suffixes, name));

        // If X-Forwarded-Host replaced the Host header, both names must be known. A script can set X-Forwarded-Host,
        // and its browser may have the same IP address as a trusted proxy.
        string? FindUnknownHost(HttpRequest request) =>
            !IsKnown(request.Host.Host) ? request.Host.Host
            : request.Headers.TryGetValue(ForwardedHeadersDefaults.XOriginalHostHeaderName, out var header)
                && new HostString(header.ToString()).Host is var original && !IsKnown(original) ? original
            : null;
    }

    /// <summary>Returns the host names from the Hosts setting and from the server's listen addresses.</summary>
    public static IReadOnlyList<string> GetAllowedHosts(IConfiguration configuration, string? setting) =>
    [
        .. Split(setting),
        .. ServerAddress.GetConfiguredAddresses(configuration).Select(url => new Uri(url).Host)
            .Where(host => host is not ("0.0.0.0" or "[::]")),
    ];

    private static bool MatchesWildcard(string[] suffixes, string host) =>
        Array.Exists(suffixes, suffix => host.Length > suffix.Length && host.EndsWith(suffix, StringComparison.OrdinalIgnoreCase));

    private static bool IsExemptRequest(HttpRequest request) =>
        (HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method))
        && (Array.Exists(HealthProbePaths, probe => request.Path == probe) || (request.Path == TelemetryServices.MetricsPath && IsIpAddressOrEmpty(request.Host.Host)));

    private static bool IsIpAddressOrEmpty(string host) => host.Length == 0 || IPAddress.TryParse(host, out _);

    private static string FormatUnknownHostError(string host) =>
        $"The Host header '{InputExcerpt.Truncate(host)}' is not a known name of this server. "
        + $"Use localhost, or add the name to the {ServerOptions.SectionName}:Hosts setting.";

    private static string[] Split(string? text) =>
        text?.Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries) ?? [];
}
