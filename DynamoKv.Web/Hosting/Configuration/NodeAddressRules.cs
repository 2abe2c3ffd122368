using System.Net;
using System.Net.Sockets;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Cli;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>Derives a node's advertised address and node-to-node endpoint from its listening addresses.</summary>
internal static class NodeAddressRules
{
    /// <summary>Returns a founder's listed address, or its listening address if that contradicts the list.</summary>
    public static string ChooseFounderAddress(string listed, IConfiguration configuration)
    {
        var listening = ServerAddress.GetAdvertisedAddress(configuration);
        if (ServerAddress.GetListenAddresses(configuration).Any(address => MayServe(address, new Uri(listed))))
        {
            return listed;
        }

        return NodeSecurityValidator.IsLoopback(listed) || !NodeSecurityValidator.IsLoopback(listening)
            ? listening
            : throw new SettingException(
                $"The node listens only on {listening}, but --founders lists it at {listed}. Use --listen {listed}, "
                + $"or --address {listed} if that address is forwarded to this node.");
    }

    /// <summary>
    /// Returns an error message if Kestrel's endpoints replace the configured port, and none of them serves the address
    /// that the node would advertise without --address. Returns null otherwise.
    /// </summary>
    public static string? FindUnservedAddress(string advertised, IConfiguration configuration)
    {
        var (url, endpoints) = (new Uri(advertised), ServerAddress.GetKestrelEndpoints(configuration));
        var prefersPort = configuration[WebHostDefaults.PreferHostingUrlsKey]?.ToUpperInvariant() is "TRUE" or "1";
        return CommandLine.GetPort(configuration) is null || endpoints is [] || prefersPort || endpoints.Any(Serves)
            ? null
            : $"The node would advertise {advertised}, but it listens only on {string.Join(" and ", endpoints)}, "
                + "because Kestrel:Endpoints overrides PORT and --port. Remove the port or the endpoints, or set "
                + "--address to the URL at which other nodes reach this node.";

        // With port 0, the node publishes no address.
        bool Serves(string endpoint) => new Uri(endpoint) is var listening && listening.Port == url.Port
            && (url.Port == 0 || listening.Scheme == url.Scheme) && MayServe(endpoint, url);
    }

    /// <summary>Returns true if another node could connect to the address as it is written.</summary>
    public static bool IsSpecific(string address) => new Uri(address) is { Port: > 0 } url && !IsWildcard(GetIp(url));

    /// <summary>Binds to the listening interface, unless the node advertises another address.</summary>
    public static IPEndPoint GetPeerEndpoint(string address, int? port, IEnumerable<string> listenAddresses)
    {
        var url = new Uri(address);
        var (ip, offsetPort) = (GetIp(url), url.Port + NodeAddress.PortDistance);
        var isListening = listenAddresses.Any(
            listen => Uri.TryCreate(listen, UriKind.Absolute, out var other) && other.Host == url.Host);

        // A host name can resolve to either IP version, and the IPv6 wildcard accepts both.
        var host = ip is not null && (isListening || IPAddress.IsLoopback(ip)) ? ip
            : url.HostNameType == UriHostNameType.IPv6 || (ip is null && Socket.OSSupportsIPv6) ? IPAddress.IPv6Any
            : IPAddress.Any;
        return new IPEndPoint(host, port ?? (url.Port == 0 || offsetPort > IPEndPoint.MaxPort ? 0 : offsetPort));
    }

    // Kestrel treats a host name as a wildcard. A listed host name may resolve differently on other machines.
    private static bool MayServe(string listen, Uri listed) =>
        !Uri.TryCreate(listen, UriKind.Absolute, out var url) || GetIp(url) is not { } ip || IsWildcard(ip)
        || url.Port == 0
        || (url.Port == listed.Port && url.Scheme == listed.Scheme && GetIp(listed) switch
        {
            null => true,
            var other => other.Equals(ip) || (url.Host == "localhost" && other.Equals(IPAddress.IPv6Loopback)),
        });

    private static bool IsWildcard(IPAddress? ip) => IPAddress.Any.Equals(ip) || IPAddress.IPv6Any.Equals(ip);

    private static IPAddress? GetIp(Uri url) => url.Host == "localhost" ? IPAddress.Loopback
        : IPAddress.TryParse(url.Host.Trim('[', ']'), out var ip) ? ip
        : null;
}
