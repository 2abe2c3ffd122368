using System.Net;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>
/// Checks each socket that Kestrel binds, before it accepts a connection. The framework can take an address from a
/// place that <see cref="NodeSecurityValidator"/> has not seen, such as an overridden environment variable.
/// </summary>
internal static class ListenSocketGuard
{
    /// <param name="addresses">The listening addresses that have passed the node's security checks.</param>
    public static void AddListenSocketGuard(this IServiceCollection services, IEnumerable<string> addresses)
    {
        var remotePorts = addresses.Where(address => !NodeSecurityValidator.IsLoopback(address))
            .Select(address => new Uri(address).Port).ToHashSet();
        services.PostConfigure<SocketTransportOptions>(sockets =>
        {
            var bind = sockets.CreateBoundListenSocket;
            sockets.CreateBoundListenSocket = endpoint => IsAllowed(endpoint) ? bind(endpoint)
                : throw new SettingException(
                    $"The node refuses to listen on {endpoint}, which is not a loopback address, because its "
                    + "authentication and TLS were checked for other addresses. Set the address with --listen, and "
                    + "remove any other, such as ASPNETCORE_URLS or Kestrel:Endpoints.");
        });

        bool IsAllowed(EndPoint endpoint) =>
            endpoint is IPEndPoint ip && (IPAddress.IsLoopback(ip.Address) || remotePorts.Contains(ip.Port));
    }
}
