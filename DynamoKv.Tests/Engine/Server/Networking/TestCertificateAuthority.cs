using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using DynamoKv.Engine.Networking;

namespace DynamoKv.Tests.Networking;

/// <summary>Creates a temporary certificate authority and signed node certificates as PEM files.</summary>
internal sealed class TestCertificateAuthority : IDisposable
{
    private static readonly DateTimeOffset NotBefore = DateTimeOffset.UtcNow.AddDays(-1);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("dynamokv-certificates-");
    private readonly X509Certificate2 _authority;

    public TestCertificateAuthority()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=authority", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        _authority = request.CreateSelfSigned(NotBefore, NotBefore.AddYears(2));
        File.WriteAllText(AuthorityPath, _authority.ExportCertificatePem());
    }

    public string AuthorityPath => GetPath("authority.pem");

    public string GetPath(string file) => Path.Combine(_folder.FullName, file);

    /// <summary>Issues a node certificate and returns the paths of the certificate and key files.</summary>
    /// <param name="name">The node name.</param>
    /// <param name="days">The number of days until expiry. A negative value gives an expired certificate.</param>
    public (string Certificate, string Key) IssueCertificate(string name, double days = 30)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var signed = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256).Create(
            _authority, NotBefore, DateTimeOffset.UtcNow.AddDays(days), [1, 2, (byte)name.Length, (byte)name[^1]]);
        File.WriteAllText(GetPath($"{name}.pem"), signed.ExportCertificatePem());
        File.WriteAllText(GetPath($"{name}.key"), key.ExportPkcs8PrivateKeyPem());
        return (GetPath($"{name}.pem"), GetPath($"{name}.key"));
    }

    public NodeCertificates IssueAndLoad(string name)
    {
        var (certificate, key) = IssueCertificate(name);
        return NodeCertificates.Read(File.ReadAllText(certificate), File.ReadAllText(key), File.ReadAllText(AuthorityPath));
    }

    public void Dispose()
    {
        _authority.Dispose();
        _folder.Delete(recursive: true);
    }
}
