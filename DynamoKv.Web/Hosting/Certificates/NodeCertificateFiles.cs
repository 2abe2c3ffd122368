using System.Security.Cryptography.X509Certificates;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Hosting.Certificates;

/// <summary>Renews the chain that a node presents to its peers, both as a server and as a client.</summary>
internal sealed class NodeCertificateFiles(NodeCertificates inUse, IConfigurationRoot configuration, TimeProvider time)
    : IRenewableCertificate
{
    public string Name => "node certificate";

    public X509Certificate2? Reload()
    {
        var (certificate, key) = NodeCertificateReader.ReadCurrentPair(configuration);
        using var read = X509Certificate2.CreateFromPem(certificate, key);
        var file = new X509Certificate2Collection();
        file.ImportFromPem(certificate);
        if (inUse.WasLoadedFrom(file))
        {
            return null;
        }

        RenewalRules.RequireCompletePem(certificate);
        RenewalRules.RequireUsable(read, time.GetUtcNow());
        if (!inUse.IsOfCluster(read, file))
        {
            throw new SettingException(
                "the certificate authority that this node loaded at startup does not accept the certificate. "
                + "Check that its intermediates follow it in the file. "
                + "To change the authority, add the new one to NodeAuthority and restart every node first");
        }

        inUse.Renew(read, file);
        return inUse.Own;
    }
}
