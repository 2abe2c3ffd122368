using System.Net;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>
/// Requires authentication and TLS when a node uses a non-loopback address. Without them, anyone on the network could
/// join the cluster, read or write data, and capture access tokens.
/// </summary>
internal static class NodeSecurityValidator
{
    public const string TokensAdvice = "Set DynamoKv:Security:Tokens (see the 'secrets' command), or use --insecure "
        + "(DynamoKv__Security__Insecure=true) to run without authentication.";

    /// <summary>Returns an error message if the node must not start with these settings, and null otherwise.</summary>
    public static string? Validate(SecuritySection security, NodeLocation location)
    {
        if (security.Insecure || location.FindRemoteAddress() is not { } remote)
        {
            return null;
        }

        if (security.ClusterSecret is null || security.Tokens.Count == 0)
        {
            return $"{remote} is not a loopback address, so authentication is required. "
                + "Set DynamoKv:Security:ClusterSecret and DynamoKv:Security:Tokens, "
                + "or use --insecure to run without authentication.";
        }

        var missing = string.Join(' ', DescribeMissingTls(security, location));
        return security.AllowPlaintext || missing.Length == 0 ? null
            : $"{remote} is not a loopback address, so TLS is required. {missing} "
                + "Behind a TLS proxy or on a private network, use --allow-plaintext "
                + "(DynamoKv__Security__AllowPlaintext=true) instead. To upgrade an existing cluster without TLS, "
                + "set that option on each node as you upgrade it, and remove it if you roll the node back.";
    }

    /// <summary>Requires tokens on a loopback node whose settings show that a proxy forwards requests to it.</summary>
    /// <exception cref="SettingException">Remote clients could use the node without a token.</exception>
    public static void RequireTokensBehindProxy(ServerOptions options)
    {
        if (options.IsLocalOnlyNode && DescribeProxySetting(options) is { } setting)
        {
            throw new SettingException(
                $"{setting}, so this node serves remote clients and requires access tokens. {TokensAdvice}");
        }
    }

    public static bool IsLoopback(string address) =>
        Uri.TryCreate(address, UriKind.Absolute, out var uri) && IsLoopbackHost(uri.Host);

    public static bool IsLoopbackHost(string host) => host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || (IPAddress.TryParse(host, out var ip) && IPAddress.IsLoopback(ip));

    private static string? DescribeProxySetting(ServerOptions options) => options.Proxy switch
    {
        { TrustedNetworks.IsEmpty: false } => "DynamoKv:Proxy:TrustedAddresses is set",
        { BasePath.HasValue: true } => "DynamoKv:Proxy:BasePath is set",
        { UsesFrameworkSwitch: true } => "ASPNETCORE_FORWARDEDHEADERS_ENABLED is set",
        _ => options.AllowedHosts.Where(IsRemoteName).Select(host => $"DynamoKv:Hosts lists {host}").FirstOrDefault(),
    };

    // Names under "localhost" resolve only to loopback (RFC 6761).
    private static bool IsRemoteName(string host) =>
        !IsLoopbackHost(host) && !host.EndsWith(".localhost", StringComparison.OrdinalIgnoreCase);

    // The scheme of a seed or another founder does not matter, because its HTTP port only reveals its node port.
    private static IEnumerable<string> DescribeMissingTls(SecuritySection security, NodeLocation location)
    {
        if (location.OwnAddresses.FirstOrDefault(address =>
            !IsLoopback(address) && !address.StartsWith("https:", StringComparison.OrdinalIgnoreCase)) is { } plain)
        {
            yield return $"Clients would send access tokens and values to {plain} unencrypted. "
                + "Use an https:// address, and set Kestrel:Certificates:Default:Path.";
        }

        if (security.NodeCertificate is null)
        {
            yield return "Traffic between nodes would be unencrypted. Set DynamoKv:Security:NodeCertificate and "
                + "DynamoKv:Security:NodeKey on every node. The 'secrets' command creates both.";
        }
    }
}
