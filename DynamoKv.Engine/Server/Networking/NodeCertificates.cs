using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace DynamoKv.Engine.Networking;

/// <summary>
/// The certificates for node-to-node TLS. Any certificate signed by the cluster's CA is accepted. Host names are not
/// checked, because addresses can change and the handshake verifies each node's identity.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class NodeCertificates : IDisposable
{
    private readonly X509Certificate2Collection _authorities;
    private volatile Credential _current;

    private NodeCertificates(Credential own, X509Certificate2Collection authorities) =>
        (_current, _authorities) = (own, authorities);

    /// <summary>This node's certificate, including its private key.</summary>
    public X509Certificate2 Own => _current.Certificate;

    /// <summary>The time at which this node's certificate or one of its issuers expires, whichever is first.</summary>
    public DateTimeOffset ExpiresAt => _current.ExpiresAt;

    /// <summary>The time at which the first issuer expires, or null if the certificate is its own authority.</summary>
    internal DateTimeOffset? AuthorityExpiresAt => _current.AuthorityExpiresAt;

    /// <summary><see cref="Own"/>, prepared for the server's side of a handshake.</summary>
    internal SslStreamCertificateContext ServerContext => _current.ServerContext.Value;

    /// <summary>Loads the certificates and the private key from PEM text.</summary>
    /// <param name="authority">The CA certificate, or both the old and the new certificate during rotation.</param>
    /// <exception cref="CryptographicException">An input is invalid or the inputs do not match.</exception>
    public static NodeCertificates Read(string certificate, string key, string authority)
    {
        using var own = X509Certificate2.CreateFromPem(certificate, key);
        var authorities = new X509Certificate2Collection();
        authorities.ImportFromPem(authority);
        return new NodeCertificates(Accept(own, authorities), authorities);
    }

    /// <summary>Returns true if the certificate is currently valid and signed by the cluster's authority.</summary>
    public bool IsOfCluster(X509Certificate? certificate) =>
        certificate is X509Certificate2 presented && GetChainExpirations(presented, _authorities) is not null;

    /// <inheritdoc/>
    public void Dispose()
    {
        Own.Dispose();
        foreach (var authority in _authorities)
        {
            authority.Dispose();
        }
    }

    /// <summary>
    /// Presents a copy of the certificate on new connections. The authorities never change, so that this node cannot
    /// switch to a certificate that peers with the same authorities would reject.
    /// </summary>
    /// <remarks>A handshake may still use the old certificate, so the garbage collector releases it.</remarks>
    /// <exception cref="CryptographicException">The authorities do not accept the certificate.</exception>
    internal void Renew(X509Certificate2 certificate) => _current = Accept(certificate, _authorities);

    /// <summary>Copies a certificate and its key, because some platforms cannot use a key loaded from PEM.</summary>
    internal static X509Certificate2 CopyForTls(X509Certificate2 certificate) =>
        X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), null);

    private static Credential Accept(X509Certificate2 own, X509Certificate2Collection authorities)
    {
        if (GetChainExpirations(own, authorities) is { } ends)
        {
            return new Credential(CopyForTls(own), ends.Min(), ends.Length > 1 ? ends.Skip(1).Min() : null);
        }

        var (from, until) = (own.NotBefore.ToUniversalTime(), own.NotAfter.ToUniversalTime());
        var now = TimeProvider.System.GetUtcNow();
        throw new CryptographicException(now < from || now > until
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"the certificate is valid only from {from:u} to {until:u}. Renew it, or correct this machine's clock")
            : "the certificate is not signed by a currently valid certificate authority. "
                + "Add its issuer's certificate to NodeAuthority");
    }

    // Lists the presented certificate first. Returns null if the certificate chain is not currently valid.
    private static DateTimeOffset[]? GetChainExpirations(
        X509Certificate2 presented, X509Certificate2Collection authorities)
    {
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.AddRange(authorities);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.DisableCertificateDownloads = true;
        return chain.Build(presented)
            ? [.. chain.ChainElements.Select(link => link.Certificate.NotAfter.ToUniversalTime())]
            : null;
    }

    private sealed record Credential(
        X509Certificate2 Certificate, DateTimeOffset ExpiresAt, DateTimeOffset? AuthorityExpiresAt)
    {
        public Lazy<SslStreamCertificateContext> ServerContext { get; } =
            new(() => SslStreamCertificateContext.Create(Certificate, additionalCertificates: null, offline: true));
    }
}
