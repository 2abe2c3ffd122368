using System.Net;
using System.Net.Sockets;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>Reads a listening address with Kestrel's own parser, which differs from <see cref="Uri"/>.</summary>
internal static class ListenAddress
{
    /// <summary>Returns a URL in which <see cref="Uri"/> finds the host and the port that Kestrel will use.</summary>
    /// <exception cref="SettingException">The address is invalid, misleading or not a TCP address.</exception>
    public static string Normalize(string text)
    {
        var address = Parse(text);
        if (address.IsUnixPipe || address.IsNamedPipe)
        {
            var kind = address.IsUnixPipe ? "Unix socket" : "named pipe";
            throw CreateError(text, $"A {kind} is not supported.");
        }

        var host = FormatHost(address.Host);
        var url = $"{address.Scheme.ToLowerInvariant()}://{host}:{address.Port}";
        if (address.PathBase.Length > 0 || !Uri.TryCreate(url, UriKind.Absolute, out var uri)
            || uri is not { Scheme: "http" or "https", UserInfo: "", PathAndQuery: "/", Fragment: "" })
        {
            throw CreateMalformedError(text);
        }

        // Uri reads "loopback" as localhost, but Kestrel treats it like any other host name.
        return NodeSecurityValidator.IsLoopback(url) && !NodeSecurityValidator.IsLoopbackHost(host)
            ? throw CreateError(text, $"The host name '{host}' would open the port on all interfaces.")
            : url;
    }

    private static BindingAddress Parse(string text)
    {
        try
        {
            return BindingAddress.Parse(text);
        }
        catch (Exception error) when (error is FormatException or ArgumentException)
        {
            throw CreateMalformedError(text);
        }
    }

    private static string FormatHost(string host) => host is "*" or "+" ? "0.0.0.0"
        : !IPAddress.TryParse(host, out var ip) ? host
        : ip.AddressFamily == AddressFamily.InterNetworkV6 ? $"[{ip}]"
        : ip.ToString();

    private static SettingException CreateMalformedError(string text) =>
        CreateError(text, "The address must have http:// or https://, a valid host and port, and no path.");

    private static SettingException CreateError(string text, string reason) =>
        new($"Cannot listen on '{text}'. {reason} Use a URL such as http://127.0.0.1:8081.");
}
