using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using DynamoKv.Engine.Networking;
using DynamoKv.Tests.Networking;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Live.Members;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.Certificates;

/// <summary>Tests the renewal of the certificate that a running node presents to its peers.</summary>
public sealed class NodeCertificateRenewalTests : IAsyncDisposable
{
    private const string Setting = "--DynamoKv:Security:Node";

    private readonly CertificateTestNode _node = new();
    private readonly IssuedCertificate _authority = IssuedCertificate.CreateAuthority("authority");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string CertificateFile => _node.GetPath("node.crt");

    private string KeyFile => _node.GetPath("node.key");

    private string AuthorityFile => _node.GetPath("authority.crt");

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Slow]
    [Fact]
    public async Task Presents_the_renewed_certificate_as_a_server_and_as_a_client()
    {
        await StartAsync();
        Assert.Equal(("old", "old"), (await GetServerNameAsync(), await GetClientNameAsync()));

        _authority.Issue("new", days: 200).WriteTo(CertificateFile, KeyFile);
        _node.Check();

        Assert.Equal(("new", "new"), (await GetServerNameAsync(), await GetClientNameAsync()));
        Assert.Equal(200, await _node.ScrapeDaysAsync("dynamokv_certificate_remaining_seconds"));
    }

    [Slow]
    [Fact]
    public async Task Presents_the_renewed_chain_as_a_server_and_as_a_client()
    {
        await StartAsync();
        var intermediate = _authority.IssueAuthority("intermediate", days: 6);
        var leaf = intermediate.Issue("new");

        await RenewAsync(intermediate);
        Assert.Equal(4, await _node.ScrapeDaysAsync("dynamokv_certificate_until_warning_seconds"));

        await RenewAsync(_authority.Reissue(intermediate, days: 300));
        Assert.Equal(76, await _node.ScrapeDaysAsync("dynamokv_certificate_until_warning_seconds"));
        Assert.Equal(2, _node.FindLogs("Loaded the renewed node certificate").Length);

        async Task RenewAsync(IssuedCertificate issuer)
        {
            leaf.WriteTo(CertificateFile, KeyFile, issuer);
            _node.Check();
            _node.Check();
            string[] expected = [leaf.Certificate.Thumbprint, issuer.Certificate.Thumbprint];
            var asServer = await CertificateTestNode.ReceiveChainAsync(_node.NodePort, _authority.Issue("peer"));
            Assert.Equal(expected, asServer.Select(one => one.Thumbprint));
            Assert.Equal(expected, (await GetClientChainAsync()).Select(one => one.Thumbprint));
        }
    }

    [Slow]
    [Fact]
    public async Task Keeps_the_old_chain_if_the_file_loses_its_intermediate()
    {
        await StartAsync();
        var intermediate = _authority.IssueAuthority("intermediate");
        var leaf = intermediate.Issue("new");
        leaf.WriteTo(CertificateFile, KeyFile, intermediate);
        _node.Check();

        leaf.WriteTo(CertificateFile, KeyFile);
        _node.Check();

        Assert.Equal(["new", "intermediate"], (await GetClientChainAsync()).Select(CertificateTestNode.GetName));
        Assert.Single(_node.FindLogs("loaded at startup does not accept"));
    }

    [Fact]
    public async Task Does_not_start_with_a_certificate_that_is_only_for_clients()
    {
        var clientsOnly = new X509EnhancedKeyUsageExtension([new Oid("1.3.6.1.5.5.7.3.2")], critical: false);

        var error = await Assert.ThrowsAsync<SettingException>(() => StartAsync(clientsOnly));

        Assert.Contains("lacks server authentication", error.Message, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Refuses_a_foreign_authority_even_if_the_authority_file_has_changed()
    {
        await StartAsync();
        var foreign = IssuedCertificate.CreateAuthority("foreign");

        await File.WriteAllTextAsync(AuthorityFile, foreign.Pem, Cancellation);
        foreign.Issue("new").WriteTo(CertificateFile, KeyFile);
        _node.Check();
        _node.Check();

        Assert.Equal(("old", "old"), (await GetServerNameAsync(), await GetClientNameAsync()));
        Assert.Single(_node.FindLogs("loaded at startup does not accept"));
    }

    [Fact]
    public async Task Keeps_the_old_certificate_and_logs_each_distinct_problem_once()
    {
        await StartAsync();
        var renewed = _authority.Issue("new");

        foreach (var halfWrittenThenMismatched in new[] { renewed.Pem[..200], renewed.Pem })
        {
            await File.WriteAllTextAsync(CertificateFile, halfWrittenThenMismatched, Cancellation);
            _node.Check();
            _node.Check();
            Assert.Equal("old", await GetServerNameAsync());
        }

        Assert.Equal(2, _node.FindLogs("Cannot reload the node certificate").Length);
        var problem = Assert.Single(_node.Get<ISecretsMonitor>().GetStatus().ReloadProblems);
        Assert.StartsWith("The previous node certificate stays in use", problem, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Both_ports_follow_the_symbolic_link_that_Kubernetes_swaps_in_the_secrets_folder()
    {
        Requires.Unix("symbolic links");
        const string Node = "DynamoKv__Security__Node", Https = "--Kestrel:Certificates:Default";
        var secrets = _node.GetPath("secrets");
        Publish("old");
        foreach (var file in new[] { $"{Node}Certificate", $"{Node}Key" })
        {
            File.CreateSymbolicLink($"{secrets}/{file}", $"..data/{file}");
        }

        await _node.StartAsync(
            "--urls=https://127.0.0.1:0", $"--DYNAMOKV_SECRETS={secrets}", $"{Setting}Authority={AuthorityFile}",
            $"{Https}:Path={secrets}/{Node}Certificate", $"{Https}:KeyPath={secrets}/{Node}Key");

        File.Delete($"{secrets}/..data");
        Publish("new");
        _node.Check();

        Assert.Equal("new", await GetServerNameAsync());
        Assert.Equal(["new"], await CertificateTestNode.HandshakeAsync(_node.HttpsPort));

        void Publish(string name)
        {
            var folder = Directory.CreateDirectory($"{secrets}/..{name}").FullName;
            _authority.Issue(name).WriteTo($"{folder}/{Node}Certificate", $"{folder}/{Node}Key");
            File.WriteAllText(AuthorityFile, _authority.Pem);
            Directory.CreateSymbolicLink($"{secrets}/..data", $"..{name}");
        }
    }

    private Task StartAsync(X509Extension? extension = null)
    {
        File.WriteAllText(AuthorityFile, _authority.Pem);
        _authority.Issue("old", extension: extension).WriteTo(CertificateFile, KeyFile);
        return _node.StartAsync(
            "--port=0", $"{Setting}Certificate={CertificateFile}", $"{Setting}Key={KeyFile}",
            $"{Setting}Authority={AuthorityFile}");
    }

    private async Task<string> GetServerNameAsync() =>
        (await CertificateTestNode.HandshakeAsync(_node.NodePort, _authority.Issue("peer")))[0];

    private async Task<string> GetClientNameAsync() => CertificateTestNode.GetName((await GetClientChainAsync())[0]);

    // Lets the node call a peer that hangs up after the TLS handshake.
    private async Task<X509Certificate2[]> GetClientChainAsync()
    {
        using var peer = new TcpListener(IPAddress.Loopback, 0);
        peer.Start();
        var options = new TransportOptions(new NodeId("node-1"), "test")
        {
            Certificates = _node.Get<PeerTransport>().Certificates,
            ConnectWithin = TimeSpan.FromSeconds(30),
        };
        await using var transport = new PeerTransport(
            options, new RecordingMessageReceiver(), new FakePeerRpcHandler());
        var call = transport.AskAsync($"https://{peer.LocalEndpoint}", "account", default, Cancellation);
        using var socket = await WithTimeout(peer.AcceptTcpClientAsync(Cancellation).AsTask());
        peer.Stop();
        X509Certificate2[] received = [];
        await using var tls = new SslStream(socket.GetStream(), false, (_, presented, chain, _) =>
        {
            received = CertificateTestNode.CopyChain(presented!, chain!);
            return received.Length > 0;
        });
        await WithTimeout(tls.AuthenticateAsServerAsync(
            new() { ServerCertificate = _authority.Issue("peer").Certificate, ClientCertificateRequired = true },
            Cancellation));
        socket.Close();
        await Assert.ThrowsAsync<SeedSilentException>(() => call);
        return received;
    }
}
