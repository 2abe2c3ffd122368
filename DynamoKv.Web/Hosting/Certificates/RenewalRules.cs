using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace DynamoKv.Web.Hosting.Certificates;

/// <summary>The conditions under which a certificate may replace the one in use, on either port.</summary>
internal static class RenewalRules
{
    /// <summary>Rejects a chain that ends in the middle of a certificate, which the PEM parser would skip.</summary>
    public static void RequireCompletePem(string text)
    {
        var last = text.LastIndexOf("-----BEGIN", StringComparison.Ordinal);
        if (last >= 0 && !PemEncoding.TryFind(text.AsSpan(last), out _))
        {
            throw new CryptographicException("the certificate file is incomplete");
        }
    }

    /// <summary>Rejects a certificate that clients would refuse, or with which Kestrel would not start.</summary>
    public static void RequireUsable(X509Certificate2 certificate, DateTimeOffset now)
    {
        var (from, until) = (certificate.NotBefore.ToUniversalTime(), certificate.NotAfter.ToUniversalTime());
        if (now < from || now > until)
        {
            throw new CryptographicException(string.Create(
                CultureInfo.InvariantCulture, $"the certificate is valid only from {from:u} to {until:u}"));
        }

        Configuration.CertificateUsage.RequireServerAuthentication(certificate);
    }

    /// <summary>Returns true if the exception means that the files are unreadable or invalid.</summary>
    public static bool IsFileProblem(Exception error) => error
        is CryptographicException or ArgumentException or NotSupportedException
        or IOException or UnauthorizedAccessException or Configuration.SettingException;
}
