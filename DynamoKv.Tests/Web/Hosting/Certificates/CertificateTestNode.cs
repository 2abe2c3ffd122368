using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using DynamoKv.Tests.Hosting.Telemetry;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Certificates;
using DynamoKv.Web.Hosting.Networking;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.Certificates;

/// <summary>A real node whose certificates a test replaces, and then observes in TLS handshakes.</summary>
internal sealed class CertificateTestNode : IAsyncDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly RecordingLoggerProvider _log = new();
    private WebApplication? _app;

    public string Url => _app!.Urls.First();

    public int HttpsPort => new Uri(Url).Port;

    public int NodePort => Get<NodePortService>().Port!.Value;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public string GetPath(string file) => Path.Combine(_folder.Path, file);

    public T Get<T>() where T : notnull => _app!.Services.GetRequiredService<T>();

    public string[] FindLogs(string text) =>
        [.. _log.Messages.Where(one => one.Contains(text, StringComparison.Ordinal))];

    public void Check() => Get<CertificateRenewalService>().Check();

    public async Task StartAsync(params string[] arguments)
    {
        _app = DynamoKvServer.Build([.. CommandLine.ParseArguments(
        [
            "node", "--id=node-1", "--node-port=0", $"--data={GetPath("data")}",
            "--DynamoKv:Quorum:N=1", "--DynamoKv:Quorum:R=1", "--DynamoKv:Quorum:W=1", .. arguments,
        ]).Arguments]);
        Get<ILoggerFactory>().AddProvider(_log);
        await WithTimeout(_app.StartAsync(Cancellation));
    }

    /// <summary>Returns the names in the chain that a new connection receives, the server's own name first.</summary>
    public static async Task<string[]> HandshakeAsync(int port, IssuedCertificate? client = null) =>
        [.. (await ReceiveChainAsync(port, client)).Select(GetName)];

    public static async Task<X509Certificate2[]> ReceiveChainAsync(int port, IssuedCertificate? client = null)
    {
        using var socket = new TcpClient();
        await socket.ConnectAsync(IPAddress.Loopback, port, Cancellation);
        X509Certificate2[] received = [];
        await using var tls = new SslStream(socket.GetStream(), false, (_, presented, chain, _) =>
        {
            received = CopyChain(presented!, chain!);
            return received.Length > 0;
        });
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = "localhost",
            ClientCertificates = client is null ? null : [client.Certificate],
            AllowTlsResume = false,
        };
        await WithTimeout(tls.AuthenticateAsClientAsync(options, Cancellation));
        return received;
    }

    /// <summary>Copies the certificates that a peer sent, because SslStream disposes them.</summary>
    public static X509Certificate2[] CopyChain(X509Certificate presented, X509Chain chain) =>
    [
        .. chain.ChainPolicy.ExtraStore.Prepend((X509Certificate2)presented).DistinctBy(one => one.Thumbprint)
            .Select(one => X509CertificateLoader.LoadCertificate(one.RawData)),
    ];

    public static string GetName(X509Certificate2 certificate) =>
        certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false);

    public async Task<double> ScrapeDaysAsync(string metric)
    {
        using var handler = new HttpClientHandler
        {
            ServerCertificateCustomValidationCallback = (_, presented, _, _) => presented is not null,
        };
        using var client = new HttpClient(handler);
        var text = await client.GetStringAsync(new Uri($"{Url}/metrics"), Cancellation);
        return Math.Round(TimeSpan.FromSeconds(PrometheusMetrics.Parse(text)[metric]).TotalDays);
    }

    public async ValueTask DisposeAsync()
    {
        if (_app is not null)
        {
            await WithTimeout(_app.StopAsync(CancellationToken.None));
            await _app.DisposeAsync();
        }

        _log.Dispose();
        _folder.Dispose();
    }
}
