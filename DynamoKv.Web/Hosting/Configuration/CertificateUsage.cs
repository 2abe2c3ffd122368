using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>Checks the extended key usage of a certificate that a port presents.</summary>
internal static class CertificateUsage
{
    private const string ServerAuthenticationOid = "1.3.6.1.5.5.7.3.1";

    public static void RequireServerAuthentication(X509Certificate2 certificate)
    {
        if (certificate.Extensions.OfType<X509EnhancedKeyUsageExtension>()
            .Any(usages => usages.EnhancedKeyUsages[ServerAuthenticationOid] is null))
        {
            throw new CryptographicException("the certificate's extended key usage lacks server authentication");
        }
    }
}
