using System.Security.Cryptography.X509Certificates;

namespace DynamoKv.Web.Hosting.Certificates;

/// <summary>A certificate in use whose files can be replaced while the server runs.</summary>
internal interface IRenewableCertificate
{
    /// <summary>Names the certificate in the log, such as "node certificate".</summary>
    string Name { get; }

    /// <summary>
    /// Reads the files, and uses their certificate for new connections if it has changed. If the files cannot be used,
    /// the method throws and the certificate in use stays.
    /// </summary>
    /// <returns>The new certificate, or null if the files have not changed.</returns>
    X509Certificate2? Reload();
}
