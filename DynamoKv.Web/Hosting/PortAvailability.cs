using System.Net;
using System.Net.Sockets;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Hosting;

/// <summary>Checks that all ports are free before any database is opened or any node is started.</summary>
internal static class PortAvailability
{
    /// <summary>Checks the HTTP ports and the node-to-node port.</summary>
    public static void EnsureAvailable(IConfiguration configuration, NodeSettings? node)
    {
        foreach (var address in ServerAddress.GetListenAddresses(configuration))
        {
            foreach (var endpoint in GetEndpoints(address))
            {
                EnsureAvailable(endpoint, "choose a different port with --port");
            }
        }

        if (node is not null)
        {
            EnsureAvailable(node.NodeEndpoint,
                "choose a different node-to-node port with --node-port (default: "
                + $"the HTTP port plus {Engine.Networking.NodeAddress.PortDistance})");
        }
    }

    /// <summary>Counts the sockets that serve clients. The name localhost has one for each IP version.</summary>
    public static int CountListeners(IConfiguration configuration) =>
        Math.Max(1, ServerAddress.GetListenAddresses(configuration).Sum(url => GetEndpoints(url).Length));

    /// <summary>Checks one port. Port 0 is always available. The advice is added to the error message.</summary>
    public static void EnsureAvailable(IPEndPoint endpoint, string advice)
    {
        if (endpoint.Port == 0 || GetBindError(endpoint) is not { } problem)
        {
            return;
        }

        throw new SettingException(problem switch
        {
            SocketError.AddressAlreadyInUse =>
                $"Port {endpoint.Port} is already in use. Stop the program that is using it, or {advice}.",
            SocketError.AccessDenied =>
                $"The current user is not allowed to listen on port {endpoint.Port}. To fix this, {advice}.",
            SocketError.AddressNotAvailable =>
                $"Cannot listen on {endpoint.Address} because it is not an "
                + "address of this machine. Use one of this machine's addresses.",
            _ => $"Cannot listen on {endpoint} ({problem}). To fix this, {advice}.",
        });
    }

    private static SocketError? GetBindError(IPEndPoint endpoint)
    {
        try
        {
            using var socket = new Socket(endpoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            if (endpoint.AddressFamily == AddressFamily.InterNetworkV6 && endpoint.Address.Equals(IPAddress.IPv6Any))
            {
                socket.DualMode = true; // Kestrel also listens in dual mode.
            }

            socket.Bind(endpoint);
            socket.Listen(1);
            return null;
        }
        catch (SocketException error)
        {
            // A machine without IPv6 has no ::1 address, and Kestrel skips it.
            var isMissing = endpoint.Address.Equals(IPAddress.IPv6Loopback) && error.SocketErrorCode is not SocketError.AddressAlreadyInUse;
            return isMissing ? null : error.SocketErrorCode;
        }
    }

    private static IPEndPoint[] GetEndpoints(string address)
    {
        var uri = new Uri(address);
        var host = uri.Host.Trim('[', ']');
        return host.Equals("localhost", StringComparison.OrdinalIgnoreCase) ? [new(IPAddress.Loopback, uri.Port), new(IPAddress.IPv6Loopback, uri.Port)]
            : IPAddress.TryParse(host, out var ip) ? [new(ip, uri.Port)]
            : [new(Socket.OSSupportsIPv6 ? IPAddress.IPv6Any : IPAddress.Any, uri.Port)];
    }
}
