using System.Security.Cryptography;
using DynamoKv.Engine.Networking;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>Loads the certificates for TLS between nodes. Each setting is either PEM text or a file path.</summary>
internal static class NodeCertificateReader
{
    private const string CertificateSetting = "DynamoKv:Security:NodeCertificate";
    private const string KeySetting = "DynamoKv:Security:NodeKey";

    /// <summary>Returns the certificates, or null if traffic between nodes is not encrypted.</summary>
    public static NodeCertificates? Read(SecuritySection settings)
    {
        var (certificate, key) = (LoadPem(CertificateSetting, settings.NodeCertificate), LoadPem(KeySetting, settings.NodeKey));
        // If all nodes share one certificate, that certificate also serves as the certificate authority.
        var authority = LoadPem("DynamoKv:Security:NodeAuthority", settings.NodeAuthority) ?? certificate;
        if (certificate is null || key is null)
        {
            return (key ?? authority) is null ? null : throw new SettingException(
                "TLS between nodes requires both a certificate and its private key, but "
                + $"{(certificate is null ? CertificateSetting : KeySetting)} is not set.");
        }

        try
        {
            var certificates = NodeCertificates.Read(certificate, key, authority!);
            CertificateUsage.RequireServerAuthentication(certificates.Own);
            return certificates;
        }
        catch (Exception error) when (error is CryptographicException or ArgumentException)
        {
            throw new SettingException(
                $"The certificate in {CertificateSetting} cannot be used: {error.Message.TrimEnd('.')}.");
        }
    }

    /// <summary>Returns the PEM text that the files of the certificate and the key contain now.</summary>
    /// <exception cref="SettingException">A file cannot be read.</exception>
    public static (string Certificate, string Key) ReadCurrentPair(IConfigurationRoot configuration)
    {
        return (ReadCurrent(CertificateSetting), ReadCurrent(KeySetting));

        string ReadCurrent(string name) => SecretFiles.ReadCurrent(configuration, name) is { Length: > 0 } text
            ? LoadPem(name, text)!
            : throw new SettingException($"The setting {name} is empty.");
    }

    private static string? LoadPem(string name, string? text)
    {
        try
        {
            return text is null || text.Contains("-----BEGIN", StringComparison.Ordinal) ? text
                : File.ReadAllText(text);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // The value might be the private key, so the message omits it.
            throw new SettingException(name == KeySetting
                ? $"The setting {name} must be a PEM-encoded key (starting with -----BEGIN) "
                    + "or the path of a readable file."
                : $"Cannot read the file '{text}' specified by the setting {name}: {error.Message}");
        }
    }
}
