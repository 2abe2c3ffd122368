using System.Diagnostics.CodeAnalysis;

namespace DynamoKv.Engine.Networking;

/// <summary>Validates node addresses, which must have the form http://host:port or https://host:port.</summary>
internal static class NodeAddress
{
    public const int MaxLength = 300;

    /// <summary>The default offset from a server's HTTP port to its node-to-node port.</summary>
    public const int PortDistance = 1_000;

    /// <summary>Converts an address to canonical form. Returns false if the address is invalid.</summary>
    public static bool TryNormalize(string? text, [NotNullWhen(true)] out string? address)
    {
        address = text is { Length: > 0 and <= MaxLength } && Uri.TryCreate(text, UriKind.Absolute, out var uri) && IsBareHttpAddress(uri)
            ? uri.GetComponents(UriComponents.SchemeAndServer | UriComponents.StrongPort, UriFormat.UriEscaped)
            : null;
        return address is not null;
    }

    public static bool IsLoopback(string address) => Uri.TryCreate(address, UriKind.Absolute, out var uri) && uri.IsLoopback;

    private static bool IsBareHttpAddress(Uri uri) =>
        uri.Scheme is "http" or "https" && uri.Host.Length > 0 && uri.Port > 0 && uri.UserInfo.Length == 0
        && uri.PathAndQuery == "/" && uri.Fragment.Length == 0;
}
