using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Admin;

/// <summary>The timeout and trusted certificate authorities for an admin command's HTTP connection.</summary>
/// <param name="TrustedRoots">The trusted root certificates, or null to use the system trust store.</param>
internal sealed record AdminConnectionOptions(TimeSpan Timeout, X509Certificate2Collection? TrustedRoots)
{
    private static readonly TimeSpan DefaultConnectTimeout = TimeSpan.FromSeconds(5);

    public static AdminConnectionOptions Default { get; } = new(AdminClient.DefaultTimeout, TrustedRoots: null);

    /// <summary>True if the user specified the timeout, which then also applies to connecting.</summary>
    public bool IsTimeoutExplicit { get; init; }

    /// <summary>The time to connect if --timeout does not extend it.</summary>
    public TimeSpan ShortConnectTimeout => Timeout < DefaultConnectTimeout ? Timeout : DefaultConnectTimeout;

    public TimeSpan ConnectTimeout => IsTimeoutExplicit ? Timeout : ShortConnectTimeout;

    /// <summary>
    /// The time to connect within an attempt of a data command. It must end before the attempt does, so that a write
    /// that was never sent can fail over.
    /// </summary>
    public TimeSpan AttemptConnectTimeout =>
        ConnectTimeout / 2 > ShortConnectTimeout ? ConnectTimeout / 2 : ShortConnectTimeout;

    /// <summary>Parses the --timeout and --ca options.</summary>
    public static AdminConnectionOptions Parse(IReadOnlyDictionary<string, string> options) => new(
        options.TryGetValue("timeout", out var text) ? ParseTimeout(text) : Default.Timeout,
        options.TryGetValue("ca", out var file) ? LoadCertificates(file) : null)
    {
        IsTimeoutExplicit = text is not null,
    };

    /// <summary>Creates a handler that does not follow redirects, because requests carry the access token.</summary>
    public SocketsHttpHandler CreateHandler()
    {
        var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseProxy = false,
            UseCookies = false,
            ConnectTimeout = ConnectTimeout,
        };
        if (TrustedRoots is not null)
        {
            var chain = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
            chain.CustomTrustStore.AddRange(TrustedRoots);
            handler.SslOptions = new SslClientAuthenticationOptions { CertificateChainPolicy = chain };
        }

        return handler;
    }

    public static TimeSpan ParseTimeout(string text) =>
        double.TryParse(text.EndsWith('s') ? text[..^1] : text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds) && seconds is >= 0.1 and <= 3_600
            ? TimeSpan.FromSeconds(seconds)
            : throw new SettingException($"Invalid value '{text}' for --timeout. Expected a number of seconds from 0.1 to 3600.");

    private static X509Certificate2Collection LoadCertificates(string file)
    {
        try
        {
            var found = new X509Certificate2Collection();
            found.ImportFromPemFile(file);
            return found.Count > 0 ? found : throw new SettingException(
                $"The --ca file '{file}' does not contain a PEM certificate.");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new SettingException($"Cannot read the --ca file: {error.Message}");
        }
    }
}
