using DynamoKv.Engine.Networking;
using DynamoKv.Web.Live.Members;

namespace DynamoKv.Web.Hosting.Certificates;

/// <summary>Warns about each certificate in use that has expired or is about to.</summary>
/// <param name="server">The name of the node or server, for the warnings.</param>
/// <param name="node">The certificates for traffic between nodes, or null if there are none.</param>
internal sealed class CertificateExpiryMonitor(
    string server, HttpsCertificates https, NodeCertificates? node, TimeProvider time) : IResourceMonitor
{
    private const string ReplaceFiles = "Replace the certificate and key files, which are reloaded without a restart.";
    private const string ChangeAuthority = "Add a new one to NodeAuthority and restart the nodes one at a time. "
        + "Then replace the certificate and key files.";

    private const string ClientsRefuse = "Clients refuse an expired certificate.";
    private const string PeersRefuse = "Once it has expired, the node cannot connect to its peers or start.";

    public NodeWarningKinds Kind => NodeWarningKinds.CertificateExpiry;

    public IEnumerable<string> GetWarnings()
    {
        var chain = node?.Chain ?? [];
        var own = chain.Take(1).Select(link => link.Validity);
        var issuers = chain.Skip(1).ToLookup(link => link.IsListed, link => link.Validity);
        string?[] warnings =
        [
            Describe("HTTPS certificate", https.InUse, $"{ClientsRefuse} {ReplaceFiles}"),
            chain.Count == 1
                ? Describe("self-signed node certificate", own, $"{PeersRefuse} {ChangeAuthority}")
                : Describe("node certificate", own, $"{PeersRefuse} {ReplaceFiles}"),
            Describe("intermediate node certificate", issuers[false], $"{PeersRefuse} {ReplaceFiles}"),
            Describe("node certificate authority", issuers[true], $"{PeersRefuse} {ChangeAuthority}"),
        ];
        return warnings.OfType<string>();
    }

    private string? Describe(string certificate, IEnumerable<CertificateValidity> candidates, string advice)
    {
        var now = time.GetUtcNow();
        return candidates.Where(one => one.WarnsAt < now).MinBy(one => one.ExpiresAt) is { ExpiresAt: var end }
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"The {certificate} of {server} {(end < now ? "expired" : "expires")} at {end:u}. {advice}")
            : null;
    }
}
