using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using DynamoKv.Engine.Networking;
using DynamoKv.Tests.Hosting.Telemetry;
using DynamoKv.Tests.Networking;
using DynamoKv.Web.Hosting.Networking;
using Microsoft.Extensions.Logging;

namespace DynamoKv.Tests.Hosting.Networking;

/// <summary>Tests the node port against a caller that does not speak HTTP/2, such as a health check.</summary>
public sealed class OtherProtocolTests
{
    private static CancellationToken TestCancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [SlowData(true)]
    public async Task A_connection_without_the_http2_preface_is_closed_without_a_log_entry(bool isEncrypted)
    {
        using var log = new RecordingLoggerProvider();
        using var logs = LoggerFactory.Create(builder => builder.AddProvider(log).SetMinimumLevel(LogLevel.Warning));
        using var authority = new TestCertificateAuthority();
        using var certificates = isEncrypted ? authority.IssueAndLoad("b") : null;
        var options = TransportTestNode.CreateOptions("b") with { Certificates = certificates };
        await using var callee = new PeerTransport(options, new RecordingMessageReceiver(), new FakePeerRpcHandler());
        var endpoint = new IPEndPoint(IPAddress.Loopback, 0);
        await using var listener = await NodeListener.StartAsync(callee, endpoint, logs: logs);
        using var caller = new TcpClient();
        await caller.ConnectAsync(IPAddress.Loopback, listener.Port, TestCancellation);
        await using var stream = certificates is null ? caller.GetStream() : await StartTlsAsync(caller, certificates);

        await NodeHostHelpers.WithTimeout(SendPrefaceAndWaitForCloseAsync(stream));

        Assert.Empty(log.Entries);
    }

    private static async Task<Stream> StartTlsAsync(TcpClient caller, NodeCertificates certificates)
    {
        var tls = new SslStream(caller.GetStream());
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = "b",
            LocalCertificateSelectionCallback = (_, _, _, _, _) => certificates.Own,
            RemoteCertificateValidationCallback = (_, presented, _, _) => certificates.IsOfCluster(presented),
        };
        await tls.AuthenticateAsClientAsync(options, TestCancellation);
        return tls;
    }

    private static async Task SendPrefaceAndWaitForCloseAsync(Stream stream)
    {
        try
        {
            await stream.WriteAsync("a line of another protocol\r\n\r\n"u8.ToArray(), TestCancellation);
            await stream.CopyToAsync(Stream.Null, TestCancellation);
        }
        catch (IOException)
        {
            // Closing a connection with unread data resets it.
        }
    }
}
