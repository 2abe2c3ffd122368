using System.Security.Cryptography;
using DynamoKv.Engine.Networking;

namespace DynamoKv.Web.Hosting;

/// <summary>Reads the certificates between nodes: each setting is the PEM itself, as in a folder of secrets, or names its file.</summary>
internal static class NodeCertificateReader
{
    private const string Certificate = "Security:NodeCertificate";
    private const string Key = "Security:NodeKey";
    private const string Authority = "Security:NodeAuthority";

    /// <summary>The certificates; null: what nodes say to each other is not encrypted.</summary>
    /// <exception cref="SettingException">When one is missing, or of no use.</exception>
    public static NodeCertificates? Read(SettingReader reader)
    {
        var (certificate, key, authority) = (Pem(reader, Certificate), Pem(reader, Key), Pem(reader, Authority));
        if (certificate is null && key is null && authority is null)
        {
            return null;
        }

        if (certificate is null || key is null)
        {
            throw new SettingException(
                "TLS between nodes requires both a certificate and its private key, but "
                + $"{reader.Path(certificate is null ? Certificate : Key)} is not set.");
        }

        try
        {
            return NodeCertificates.Read(certificate, key, authority ?? certificate); // one that all nodes share is its own authority
        }
        catch (Exception unusable) when (unusable is CryptographicException or ArgumentException)
        {
            throw new SettingException(
                $"The certificate in {reader.Path(Certificate)} cannot be used: {unusable.Message.TrimEnd('.')}.");
        }
    }

    private static string? Pem(SettingReader reader, string name)
    {
        if (reader.Text(name) is not { } text || text.Contains("-----BEGIN", StringComparison.Ordinal))
        {
            return reader.Text(name);
        }

        try
        {
            return File.ReadAllText(text);
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new SettingException(name == Key // which may be the key itself: it is not repeated
                ? $"The setting {reader.Path(name)} must be a PEM-encoded key "
                    + "(starting with -----BEGIN) or the path of a readable file."
                : $"Cannot read the file '{text}' specified by the setting {reader.Path(name)}: {unreadable.Message}");
        }
    }
}
