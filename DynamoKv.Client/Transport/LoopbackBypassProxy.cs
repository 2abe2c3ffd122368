using System.Net;

namespace DynamoKv.Client.Transport;

/// <summary>Uses another proxy for everything except this machine, which that proxy could not reach anyway.</summary>
internal sealed class LoopbackBypassProxy(IWebProxy proxy) : IWebProxy
{
    public ICredentials? Credentials { get => proxy.Credentials; set => proxy.Credentials = value; }

    public Uri? GetProxy(Uri destination) => IsLocal(destination) ? null : proxy.GetProxy(destination);

    public bool IsBypassed(Uri host) => IsLocal(host) || proxy.IsBypassed(host);

    private static bool IsLocal(Uri address) => address.IsLoopback
        || address.Host.AsSpan().TrimEnd('.') is "localhost"
        || address.Host.AsSpan().TrimEnd('.').EndsWith(".localhost", StringComparison.Ordinal);
}
