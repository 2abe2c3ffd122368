using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using DynamoKv.Web.Cli.Provisioning;

namespace DynamoKv.Benchmarks.Processes;

/// <summary>The secrets and the HTTPS certificate of a cluster, as a deployment on several machines has them.</summary>
internal sealed class ClusterCredentials : IDisposable
{
    /// <param name="folder">A new folder for the files.</param>
    public ClusterCredentials(string folder)
    {
        new SecretsFolder(folder, ECDsa.Create).Create();
        Token = File.ReadAllText(Path.Combine(folder, SecretsFolder.TokenFile));

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=benchmark", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        var now = TimeProvider.System.GetUtcNow();
        Certificate = request.CreateSelfSigned(now.AddDays(-1), now.AddYears(1));

        var certificatePath = Path.Combine(folder, "ignore.https.pem");
        var keyPath = Path.Combine(folder, "ignore.https.key");
        File.WriteAllText(certificatePath, Certificate.ExportCertificatePem());
        File.WriteAllText(keyPath, key.ExportPkcs8PrivateKeyPem());
        Variables = new Dictionary<string, string>
        {
            ["DYNAMOKV_SECRETS"] = folder,
            ["Kestrel__Certificates__Default__Path"] = certificatePath,
            ["Kestrel__Certificates__Default__KeyPath"] = keyPath,
            ["SSL_CERT_FILE"] = certificatePath,
        };
    }

    public string Token { get; }

    /// <summary>The self-signed HTTPS certificate of every node.</summary>
    public X509Certificate2 Certificate { get; }

    /// <summary>The environment variables that give a node the files.</summary>
    public IReadOnlyDictionary<string, string> Variables { get; }

    /// <summary>Returns a policy that trusts only <see cref="Certificate"/>.</summary>
    public X509ChainPolicy CreateChainPolicy() => new()
    {
        TrustMode = X509ChainTrustMode.CustomRootTrust,
        RevocationMode = X509RevocationMode.NoCheck,
        CustomTrustStore = { Certificate },
    };

    public void Dispose() => Certificate.Dispose();
}
