using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace DynamoKv.Tests.Hosting.Certificates;

/// <summary>A certificate with its private key, which can issue other certificates.</summary>
internal sealed record IssuedCertificate(X509Certificate2 Certificate, ECDsa Key)
{
    public string Pem => Certificate.ExportCertificatePem() + "\n";

    public string KeyPem => Key.ExportPkcs8PrivateKeyPem();

    public static IssuedCertificate CreateAuthority(string name, double days = 365) =>
        Create(name, days, issuer: null, X509BasicConstraintsExtension.CreateForCertificateAuthority());

    public IssuedCertificate Issue(string name, double days = 90, X509Extension? extension = null) =>
        Create(name, days, this, extension);

    public IssuedCertificate IssueAuthority(string name, double days = 365) =>
        Issue(name, days, X509BasicConstraintsExtension.CreateForCertificateAuthority());

    /// <summary>Issues another certificate for the name and key of an intermediate.</summary>
    public IssuedCertificate Reissue(IssuedCertificate intermediate, double days) => Create(
        CertificateTestNode.GetName(intermediate.Certificate), days, this,
        X509BasicConstraintsExtension.CreateForCertificateAuthority(), intermediate.Key);

    public void WriteTo(string certificateFile, string keyFile, IssuedCertificate? intermediate = null)
    {
        File.WriteAllText(certificateFile, Pem + intermediate?.Pem);
        File.WriteAllText(keyFile, KeyPem);
    }

    private static IssuedCertificate Create(
        string name, double days, IssuedCertificate? issuer, X509Extension? extension, ECDsa? key = null)
    {
        key ??= ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(System.Net.IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        if (extension is not null)
        {
            request.CertificateExtensions.Add(extension);
        }

        var now = DateTimeOffset.UtcNow;
        using var signed = request.Create(
            issuer?.Certificate.SubjectName ?? request.SubjectName,
            X509SignatureGenerator.CreateForECDsa(issuer?.Key ?? key), now.AddDays(-2), now.AddDays(days),
            SHA256.HashData([.. key.ExportSubjectPublicKeyInfo(), .. BitConverter.GetBytes(days)]).AsSpan(0, 8));
        return new(signed.CopyWithPrivateKey(key), key);
    }
}
