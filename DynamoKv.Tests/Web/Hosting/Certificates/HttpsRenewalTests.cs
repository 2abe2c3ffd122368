using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using DynamoKv.Tests.Cli.Admin;
using DynamoKv.Web.Hosting.Certificates;

namespace DynamoKv.Tests.Hosting.Certificates;

/// <summary>Tests the renewal of the client port's certificate on a running node.</summary>
public sealed class HttpsRenewalTests : IAsyncDisposable
{
    private const string Default = "--Kestrel:Certificates:Default";
    private const string Listen = "--urls=https://127.0.0.1:0";
    private const string Password = "the password";

    private readonly CertificateTestNode _node = new();
    private readonly IssuedCertificate _authority = IssuedCertificate.CreateAuthority("authority");

    private string CertificateFile => _node.GetPath("https.crt");

    private string KeyFile => _node.GetPath("https.key");

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Theory]
    [InlineData(Listen, Default)]
    [SlowData("--Kestrel:Endpoints:A:Url=https://127.0.0.1:0", Default)]
    [SlowData("--Kestrel:Endpoints:A:Url=https://127.0.0.1:0", "--Kestrel:Endpoints:A:Certificate")]
    [SlowData("--Kestrel:Endpoints:A:Url=https://127.0.0.1:0", "--Kestrel:Endpoints:A:Sni:localhost:Certificate")]
    public async Task New_connections_receive_the_renewed_certificate(string listen, string section)
    {
        _authority.Issue("old").WriteTo(CertificateFile, KeyFile);
        await _node.StartAsync(listen, $"{section}:Path={CertificateFile}", $"{section}:KeyPath={KeyFile}");
        Assert.Equal(["old"], await HandshakeAsync());

        _authority.Issue("new").WriteTo(CertificateFile, KeyFile);
        _node.Check();
        _node.Check();

        Assert.Equal(["new"], await HandshakeAsync());
        Assert.Single(_node.FindLogs("Loaded the renewed HTTPS certificate"));
    }

    [Slow]
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Sends_the_intermediate_of_a_password_protected_file_at_startup_and_after_each_renewal(bool isPfx)
    {
        var intermediate = _authority.IssueAuthority("intermediate");
        Write(intermediate.Issue("old"));
        string[] key = isPfx ? [] : [$"{Default}:KeyPath={KeyFile}"];
        await _node.StartAsync([Listen, $"{Default}:Path={CertificateFile}", $"{Default}:Password={Password}", .. key]);
        Assert.Equal(["old", "intermediate"], await HandshakeAsync());

        var renewed = intermediate.Issue("new");
        Write(renewed);
        _node.Check();
        Assert.Equal(["new", "intermediate"], await HandshakeAsync());

        intermediate = _authority.Reissue(intermediate, days: 500);
        Write(renewed);
        _node.Check();
        var chain = await CertificateTestNode.ReceiveChainAsync(_node.HttpsPort);
        Assert.Equal(intermediate.Certificate.Thumbprint, chain[1].Thumbprint);

        void Write(IssuedCertificate leaf)
        {
            var encryption = new PbeParameters(PbeEncryptionAlgorithm.Aes128Cbc, HashAlgorithmName.SHA256, 1);
            X509Certificate2Collection chain = [leaf.Certificate, X509Certificate2.CreateFromPem(intermediate.Pem)];
            File.WriteAllText(KeyFile, leaf.Key.ExportEncryptedPkcs8PrivateKeyPem(Password, encryption));
            File.WriteAllBytes(CertificateFile, isPfx
                ? chain.ExportPkcs12(encryption, Password)
                : System.Text.Encoding.ASCII.GetBytes(leaf.Pem + intermediate.Pem));
        }
    }

    [Slow]
    [Theory]
    [InlineData("empty certificate")]
    [InlineData("half a certificate")]
    [InlineData("half a chain")]
    [InlineData("half a key")]
    [InlineData("missing key")]
    [InlineData("mismatched key")]
    [InlineData("expired")]
    [InlineData("only for clients")]
    public async Task Unusable_files_keep_the_old_certificate_and_are_logged_once(string problem)
    {
        var (old, renewed) = (_authority.Issue("old"), _authority.Issue("new"));
        await StartAsync(old);
        var clientsOnly = new X509EnhancedKeyUsageExtension([new Oid("1.3.6.1.5.5.7.3.2")], critical: false);
        Action damage = problem switch
        {
            "empty certificate" => () => File.WriteAllText(CertificateFile, ""),
            "half a certificate" => () => File.WriteAllText(CertificateFile, renewed.Pem[..200]),
            "half a chain" => () => File.WriteAllText(CertificateFile, old.Pem + _authority.Pem[..200]),
            "half a key" => () => File.WriteAllText(KeyFile, renewed.KeyPem[..100]),
            "missing key" => () => File.Delete(KeyFile),
            "mismatched key" => () => File.WriteAllText(CertificateFile, renewed.Pem),
            "expired" => () => _authority.Issue("bad", days: -1).WriteTo(CertificateFile, KeyFile),
            _ => () => _authority.Issue("bad", extension: clientsOnly).WriteTo(CertificateFile, KeyFile),
        };

        damage();
        _node.Check();
        _node.Check();

        Assert.Equal(["old"], await HandshakeAsync());
        Assert.Single(_node.FindLogs("Cannot reload the HTTPS certificate"));
        renewed.WriteTo(CertificateFile, KeyFile);
        _node.Check();
        Assert.Equal(["new"], await HandshakeAsync());
    }

    [Slow]
    [Fact]
    public async Task The_status_the_log_and_the_metric_follow_the_certificate_in_use()
    {
        const string Warning = "The HTTPS certificate of node-1 expires";
        const string Metric = "dynamokv_https_certificate_remaining_seconds";
        const string WarningMetric = "dynamokv_https_certificate_until_warning_seconds";
        await StartAsync(_authority.Issue("old", days: 0.6));
        await File.WriteAllTextAsync(_node.GetPath("ca.pem"), _authority.Pem, TestContext.Current.CancellationToken);
        _node.Check();
        _node.Check();
        await WaitForStatusAsync(status => status.Contains(Warning, StringComparison.Ordinal));
        Assert.Single(_node.FindLogs(Warning));
        Assert.Equal(1, await _node.ScrapeDaysAsync(Metric));

        _authority.Issue("new", days: 6).WriteTo(CertificateFile, KeyFile);
        _node.Check();

        await WaitForStatusAsync(status => !status.Contains(Warning, StringComparison.Ordinal));
        Assert.Equal((6, 4), (await _node.ScrapeDaysAsync(Metric), await _node.ScrapeDaysAsync(WarningMetric)));
    }

    [Slow]
    [Fact]
    public async Task Starts_with_an_expired_certificate_and_warns()
    {
        await StartAsync(_authority.Issue("old", days: -1));

        Assert.Equal(["old"], await HandshakeAsync());
        Assert.StartsWith(
            "The HTTPS certificate of node-1 expired",
            Assert.Single(_node.Get<CertificateExpiryMonitor>().GetWarnings()), StringComparison.Ordinal);
    }

    private Task WaitForStatusAsync(Func<string, bool> condition) => Eventually.AssertAsync(
        async () => await AdminCommandFixture.RunAsync(
            null, "admin", "status", "--url", _node.Url, "--ca", _node.GetPath("ca.pem"))
            is (0, var output, _) && condition(output),
        "the status succeeds and describes the certificate in use");

    private Task StartAsync(IssuedCertificate certificate)
    {
        certificate.WriteTo(CertificateFile, KeyFile);
        return _node.StartAsync(Listen, $"{Default}:Path={CertificateFile}", $"{Default}:KeyPath={KeyFile}");
    }

    private Task<string[]> HandshakeAsync() => CertificateTestNode.HandshakeAsync(_node.HttpsPort);
}
