using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace DynamoKv.Web.Hosting.Administration;

/// <summary>How a command reaches a server: how long it waits, and whose certificates it believes.</summary>
/// <param name="Patience">How long an answer may take.</param>
/// <param name="Authorities">Who may have signed the server's certificate; null: whom this machine believes.</param>
internal sealed record AdminReach(TimeSpan Patience, X509Certificate2Collection? Authorities)
{
    private static readonly TimeSpan ConnectWithin = TimeSpan.FromSeconds(5);

    /// <summary>What holds if nothing is said.</summary>
    public static AdminReach Standard { get; } = new(AdminClient.StandardPatience, Authorities: null);

    /// <summary>Reads --timeout and --ca.</summary>
    /// <exception cref="SettingException">When one is wrong.</exception>
    public static AdminReach Read(IReadOnlyDictionary<string, string> switches) => new(
        switches.TryGetValue("timeout", out var text) ? Seconds(text) : Standard.Patience,
        switches.TryGetValue("ca", out var file) ? Certificates(file) : null);

    /// <summary>Follows no redirect: the token goes with every request.</summary>
    public SocketsHttpHandler Handler()
    {
        var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseProxy = false,
            UseCookies = false,
            ConnectTimeout = Patience < ConnectWithin ? Patience : ConnectWithin,
        };
        if (Authorities is not null)
        {
            var chain = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
            chain.CustomTrustStore.AddRange(Authorities);
            handler.SslOptions = new SslClientAuthenticationOptions { CertificateChainPolicy = chain };
        }

        return handler;
    }

    private static TimeSpan Seconds(string text) =>
        double.TryParse(text.EndsWith('s') ? text[..^1] : text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds) && seconds is >= 0.1 and <= 3_600
            ? TimeSpan.FromSeconds(seconds)
            : throw new SettingException($"Invalid value '{text}' for --timeout. Expected a number of seconds from 0.1 to 3600.");

    private static X509Certificate2Collection Certificates(string file)
    {
        try
        {
            var found = new X509Certificate2Collection();
            found.ImportFromPemFile(file);
            return found.Count > 0 ? found : throw new SettingException(
                $"The --ca file '{file}' does not contain a PEM certificate.");
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new SettingException($"Cannot read the --ca file: {unreadable.Message}");
        }
    }
}
