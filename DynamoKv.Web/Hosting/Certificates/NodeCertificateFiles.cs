using System.Security.Cryptography.X509Certificates;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Hosting.Certificates;

/// <summary>Renews the certificate that a node presents to its peers, both as a server and as a client.</summary>
internal sealed class NodeCertificateFiles(NodeCertificates inUse, IConfigurationRoot configuration, TimeProvider time)
    : IRenewableCertificate
{
    public string Name => "node certificate";

    public X509Certificate2? Reload()
    {
        var (certificate, key) = NodeCertificateReader.ReadCurrentPair(configuration);
        using var read = X509Certificate2.CreateFromPem(certificate, key);
        if (read.RawDataMemory.Span.SequenceEqual(inUse.Own.RawDataMemory.Span))
        {
            return null;
        }

        RenewalRules.RequireCompletePem(certificate);
        RenewalRules.RequireUsable(read, time.GetUtcNow());
        if (!inUse.IsOfCluster(read))
        {
            throw new SettingException(
                "the certificate authority that this node loaded at startup does not accept the certificate. "
                + "To change the authority, add the new one to NodeAuthority and restart every node first");
        }

        inUse.Renew(read);
        return inUse.Own;
    }
}
