using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace DynamoKv.Engine.Networking;

/// <summary>
/// The certificates for node-to-node TLS. Any certificate that chains to the cluster's CA is accepted. Host names are
/// not checked, because addresses can change and the handshake verifies each node's identity.
/// </summary>
internal sealed class NodeCertificates : IDisposable
{
    private readonly NodeAuthorities _authorities;
    private volatile Credential _current;

    private NodeCertificates(X509Certificate2 own, X509Certificate2Collection file, NodeAuthorities authorities)
    {
        _authorities = authorities;
        _current = Accept(own, file);
    }

    /// <summary>This node's certificate, including its private key.</summary>
    public X509Certificate2 Own => _current.Certificate;

    /// <summary>The time at which this node's certificate or one of its issuers expires, whichever is first.</summary>
    public DateTimeOffset ExpiresAt => Chain.Min(link => link.Validity.ExpiresAt);

    /// <summary>This node's certificate and then its issuers, and whether NodeAuthority lists each of them.</summary>
    internal IReadOnlyList<(CertificateValidity Validity, bool IsListed)> Chain => _current.Chain;

    /// <summary>Loads the certificates and the private key from PEM text.</summary>
    /// <param name="certificate">This node's certificate, optionally followed by its intermediates.</param>
    /// <param name="authority">
    /// The root certificate, or both the old and the new one during rotation. If it also lists intermediates, a chain
    /// that has intermediates must include one of them.
    /// </param>
    /// <exception cref="CryptographicException">An input is invalid or the inputs do not match.</exception>
    public static NodeCertificates Read(string certificate, string key, string authority)
    {
        using var own = X509Certificate2.CreateFromPem(certificate, key);
        var file = new X509Certificate2Collection();
        file.ImportFromPem(certificate);
        return new NodeCertificates(own, file, new NodeAuthorities(authority));
    }

    /// <summary>Returns true if the certificate is currently valid and signed by the cluster's authority.</summary>
    public bool IsOfCluster(X509Certificate? certificate) => IsOfCluster(certificate, []);

    /// <inheritdoc/>
    public void Dispose()
    {
        Own.Dispose();
        _authorities.Dispose();
    }

    /// <summary>Returns true if the authorities trust the certificate, given the others that came with it.</summary>
    internal bool IsOfCluster(X509Certificate? certificate, X509Certificate2Collection sent) =>
        certificate is X509Certificate2 presented && _authorities.FindChain(presented, sent) is not null;

    /// <summary>Returns true if the certificate file in use had exactly these certificates.</summary>
    internal bool WasLoadedFrom(X509Certificate2Collection file) => _current.FileHashes.SequenceEqual(GetHashes(file));

    /// <summary>
    /// Presents a copy of the certificate on new connections. The authorities never change, so that this node cannot
    /// switch to a certificate that peers with the same authorities would reject.
    /// </summary>
    /// <param name="file">Every certificate in the certificate file.</param>
    /// <remarks>A handshake may still use the old certificate, so the garbage collector releases it.</remarks>
    /// <exception cref="CryptographicException">The authorities do not accept the certificate.</exception>
    internal void Renew(X509Certificate2 certificate, X509Certificate2Collection file) =>
        _current = Accept(certificate, file);

    /// <summary>Returns the options for one incoming connection.</summary>
    internal SslServerAuthenticationOptions CreateServerOptions() => new()
    {
        ServerCertificateContext = _current.Context.Value,
        ClientCertificateRequired = true,
        AllowTlsResume = false, // A resumed session does not include the peer's intermediates.
        CertificateChainPolicy = _authorities.CreatePolicy(), // The default policy downloads missing issuers.
        RemoteCertificateValidationCallback = (_, presented, chain, _) => IsTrustedPeer(presented, chain),
    };

    /// <summary>Returns the options for one outgoing connection, which mirror those of the server.</summary>
    /// <param name="onCertificate">Called when the peer has presented its certificate.</param>
    internal SslClientAuthenticationOptions CreateClientOptions(Action? onCertificate) => new()
    {
        ClientCertificateContext = _current.Context.Value,
        AllowTlsResume = false,
        CertificateChainPolicy = _authorities.CreatePolicy(),
        RemoteCertificateValidationCallback = (_, presented, chain, _) =>
        {
            onCertificate?.Invoke();
            return IsTrustedPeer(presented, chain);
        },
    };

    /// <summary>Copies a certificate and its key, because some platforms cannot use a key loaded from PEM.</summary>
    internal static X509Certificate2 CopyForTls(X509Certificate2 certificate) =>
        X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), null);

    private static string[] GetHashes(X509Certificate2Collection file) =>
        [.. file.Select(one => one.GetCertHashString(HashAlgorithmName.SHA256))];

    // SslStream puts the certificates that the peer sent into the extra store.
    private bool IsTrustedPeer(X509Certificate? presented, X509Chain? chain) =>
        IsOfCluster(presented, chain?.ChainPolicy.ExtraStore ?? []);

    private Credential Accept(X509Certificate2 own, X509Certificate2Collection file)
    {
        if (_authorities.FindChain(own, file) is { } chain)
        {
            return new Credential(
                CopyForTls(own), [.. chain.Skip(1).SkipLast(1)], GetHashes(file),
                [.. chain.Select(link => (CertificateValidity.Of(link), _authorities.Lists(link)))]);
        }

        var (from, until) = CertificateValidity.Of(own);
        var now = TimeProvider.System.GetUtcNow();
        throw new CryptographicException(now < from || now > until
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"the certificate is valid only from {from:u} to {until:u}. Renew it, or correct this machine's clock")
            : "the certificate is not signed by a currently valid certificate authority that this node trusts. "
                + "Append its intermediates to the certificate, and add its root to NodeAuthority. "
                + "If that setting lists other intermediates, also add the certificate's issuer to NodeAuthority");
    }

    private sealed record Credential(
        X509Certificate2 Certificate, X509Certificate2Collection Intermediates, string[] FileHashes,
        (CertificateValidity Validity, bool IsListed)[] Chain)
    {
        public Lazy<SslStreamCertificateContext> Context { get; } =
            new(() => SslStreamCertificateContext.Create(Certificate, Intermediates, offline: true));
    }
}
