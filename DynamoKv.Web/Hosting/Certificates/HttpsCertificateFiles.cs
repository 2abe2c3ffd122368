using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using DynamoKv.Engine.Networking;

namespace DynamoKv.Web.Hosting.Certificates;

/// <summary>Loads and renews the chain of one Kestrel section: a PEM file with a key file, or a PFX file.</summary>
internal sealed class HttpsCertificateFiles : IRenewableCertificate
{
    private readonly string _path;
    private readonly string? _keyPath;
    private readonly string? _password;
    private readonly TimeProvider _time;

    // Kestrel reads the files later than this class does, so it may have loaded any of these certificates.
    private readonly ConcurrentDictionary<string, bool> _thumbprints = new();
    private (byte[] Certificate, string? Key) _content;
    private volatile SslStreamCertificateContext _current;

    public HttpsCertificateFiles(IConfigurationSection section, TimeProvider time)
    {
        _path = Path.Combine(AppContext.BaseDirectory, section["Path"]!);
        _keyPath = section["KeyPath"] is { Length: > 0 } key ? Path.Combine(AppContext.BaseDirectory, key) : null;
        (_password, _time) = (section["Password"], time);

        // The renewal rules protect a working certificate. At startup there is none to fall back on.
        Load(ReadFiles(), check: _ => { });
    }

    public string Name => $"HTTPS certificate '{_path}'";

    /// <summary>Replaces the certificate that Kestrel loaded, which lacks the intermediates of a PFX file.</summary>
    public SslStreamCertificateContext Current => _current;

    /// <summary>Returns true if Kestrel's certificate came from these files.</summary>
    public bool IsSourceOf(X509Certificate2 loaded) => _thumbprints.ContainsKey(loaded.Thumbprint);

    // A handshake may still use the old certificate, so the garbage collector releases it.
    public X509Certificate2? Reload()
    {
        var (certificate, key) = ReadFiles();
        if (certificate.AsSpan().SequenceEqual(_content.Certificate) && key == _content.Key)
        {
            return null;
        }

        RenewalRules.RequireCompletePem(Encoding.UTF8.GetString(certificate));
        Load((certificate, key), leaf => RenewalRules.RequireUsable(leaf, _time.GetUtcNow()));
        return _current.TargetCertificate;
    }

    [MemberNotNull(nameof(_current))]
    private void Load((byte[] Certificate, string? Key) content, Action<X509Certificate2> check)
    {
        var (leaf, chain) = Parse(content.Certificate, content.Key);
        check(leaf);
        _current = SslStreamCertificateContext.Create(leaf, chain);
        _thumbprints[leaf.Thumbprint] = true;
        _content = content;
    }

    private (byte[] Certificate, string? Key) ReadFiles() =>
        (File.ReadAllBytes(_path), _keyPath is null ? null : File.ReadAllText(_keyPath));

    private (X509Certificate2 Leaf, X509Certificate2Collection Chain) Parse(byte[] certificate, string? key)
    {
        if (key is null)
        {
            // Kestrel does not limit the operator's own file either.
            var all = X509CertificateLoader.LoadPkcs12Collection(
                certificate, _password, loaderLimits: Pkcs12LoaderLimits.DangerousNoLimits);
            return (all.FirstOrDefault(one => one.HasPrivateKey)
                ?? throw new CryptographicException("the file has no private key"), all);
        }

        var chain = new X509Certificate2Collection();
        chain.ImportFromPem(Encoding.UTF8.GetString(certificate));
        using var first = X509CertificateLoader.LoadCertificate(certificate);
        using var pair = _password is null
            ? X509Certificate2.CreateFromPem(first.ExportCertificatePem(), key)
            : X509Certificate2.CreateFromEncryptedPem(first.ExportCertificatePem(), key, _password);
        return (NodeCertificates.CopyForTls(pair), chain);
    }
}
