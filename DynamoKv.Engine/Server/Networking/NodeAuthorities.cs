using System.Security.Cryptography.X509Certificates;

namespace DynamoKv.Engine.Networking;

/// <summary>
/// Decides which certificate chains the NodeAuthority setting trusts. A chain must end in a listed root. If the setting
/// also lists intermediates, a chain that has intermediates must include a listed one, because a company's root signs
/// many intermediates that have nothing to do with the cluster.
/// </summary>
internal sealed class NodeAuthorities : IDisposable
{
    private readonly X509Certificate2Collection _listed = [];
    private readonly bool _listsIntermediates;

    public NodeAuthorities(string pem)
    {
        _listed.ImportFromPem(pem);
        _listsIntermediates = _listed.Any(
            one => !one.SubjectName.RawData.AsSpan().SequenceEqual(one.IssuerName.RawData));
    }

    // The collection's own Contains compares only the issuer and the serial number, which any issuer can choose.
    public bool Lists(X509Certificate2 certificate) =>
        _listed.Any(one => one.RawDataMemory.Span.SequenceEqual(certificate.RawDataMemory.Span));

    /// <summary>Returns a currently valid chain from the certificate to a root, or null if none is trusted.</summary>
    /// <param name="sent">The certificates that came with it. They can link it to a root, but are never roots.</param>
    /// <remarks>The listed intermediates are tried first, so that a reissued copy cannot displace one.</remarks>
    public X509Certificate2[]? FindChain(X509Certificate2 certificate, X509Certificate2Collection sent) =>
        BuildChain(certificate, []) ?? BuildChain(certificate, sent);

    /// <summary>Returns a policy that trusts only the listed roots, and never uses the network.</summary>
    public X509ChainPolicy CreatePolicy()
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
        policy.CustomTrustStore.AddRange(_listed);
        return policy;
    }

    public void Dispose()
    {
        foreach (var authority in _listed)
        {
            authority.Dispose();
        }
    }

    private X509Certificate2[]? BuildChain(X509Certificate2 certificate, X509Certificate2Collection sent)
    {
        using var builder = new X509Chain { ChainPolicy = CreatePolicy() };
        builder.ChainPolicy.ExtraStore.AddRange(sent);
        if (!builder.Build(certificate))
        {
            return null;
        }

        X509Certificate2[] chain = [.. builder.ChainElements.Select(link => link.Certificate)];
        var hasIntermediates = chain.Length > 2;
        return _listsIntermediates && hasIntermediates && !chain[1..^1].Any(Lists) ? null : chain;
    }
}
