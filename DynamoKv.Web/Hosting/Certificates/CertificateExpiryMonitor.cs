using DynamoKv.Engine.Networking;
using DynamoKv.Web.Live.Members;

namespace DynamoKv.Web.Hosting.Certificates;

/// <summary>Warns about each certificate in use that has expired or is about to.</summary>
/// <param name="server">The name of the node or server, for the warnings.</param>
/// <param name="node">The certificates for traffic between nodes, or null if there are none.</param>
internal sealed class CertificateExpiryMonitor(
    string server, HttpsCertificates https, NodeCertificates? node, TimeProvider time) : IResourceMonitor
{
    /// <summary>The threshold of the certificate alerts in deploy/alerts.yaml.</summary>
    public static readonly TimeSpan WarningPeriod = TimeSpan.FromDays(14);

    private const string ReplaceFiles = "Replace the certificate and key files, which are reloaded without a restart.";
    private const string ChangeAuthority = "Add a new one to NodeAuthority and restart the nodes one at a time. "
        + "Then replace the certificate and key files.";

    private const string ClientsRefuse = "Clients refuse an expired certificate.";
    private const string PeersRefuse = "Once it has expired, the node cannot connect to its peers or start.";

    public IEnumerable<string> GetWarnings()
    {
        DateTimeOffset? own = node?.Own.NotAfter.ToUniversalTime();
        var authority = node?.AuthorityExpiresAt;
        string?[] warnings =
        [
            Describe("HTTPS certificate", https.ExpiresAt, $"{ClientsRefuse} {ReplaceFiles}"),
            authority is null
                ? Describe("self-signed node certificate", own, $"{PeersRefuse} {ChangeAuthority}")
                : Describe("node certificate", own, $"{PeersRefuse} {ReplaceFiles}"),
            Describe("node certificate authority", authority, $"{PeersRefuse} {ChangeAuthority}"),
        ];
        return warnings.OfType<string>();
    }

    private string? Describe(string certificate, DateTimeOffset? expiry, string advice)
    {
        var now = time.GetUtcNow();
        return expiry is { } end && end - now < WarningPeriod
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"The {certificate} of {server} {(end < now ? "expired" : "expires")} at {end:u}. {advice}")
            : null;
    }
}
