using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Tests.Hosting.Telemetry;
using DynamoKv.Tests.Networking;
using DynamoKv.Web.Hosting.Networking;
using Microsoft.Extensions.Logging;

namespace DynamoKv.Tests.Hosting.Networking;

/// <summary>Tests mutual TLS: a node communicates only with nodes signed by the same authority.</summary>
public sealed class EncryptedLinkTests : IDisposable
{
    private readonly TestCertificateAuthority _authority = new();
    private readonly TestCertificateAuthority _otherAuthority = new();

    public void Dispose()
    {
        _authority.Dispose();
        _otherAuthority.Dispose();
    }

    [Slow]
    [Fact]
    public async Task Nodes_with_the_same_certificate_authority_exchange_messages()
    {
        await using var one = await StartAsync("node-1", _authority);
        await using var other = await StartAsync("node-2", _authority);
        TransportTestNode.ShareAddresses(one, other);

        await one.SendUntilReceivedAsync(other);
        await other.SendUntilReceivedAsync(one);

        Assert.StartsWith("https://", one.Address, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [SlowData(false)]
    public async Task A_node_without_a_trusted_certificate_cannot_exchange_messages(bool hasCertificate)
    {
        await using var member = await StartAsync("node-1", _authority);
        await using var outsider = hasCertificate ? await StartAsync("node-2", _otherAuthority) : await TransportTestNode.StartAsync("node-2");
        TransportTestNode.ShareAddresses(member, outsider);

        outsider.Send(member.Id, 1);
        member.Send(outsider.Id, 1);
        await TransportTestNode.WaitUntilAsync(
            () =>
                outsider.GetPeerMetrics(member.Id).Trouble is not null
                    && member.GetPeerMetrics(outsider.Id).Trouble is not null,
            "both have tried");

        Assert.Equal((0, 0), (member.Inbox.Count, outsider.Inbox.Count));
        Assert.All(
            [outsider.GetPeerMetrics(member.Id), member.GetPeerMetrics(outsider.Id)],
            metrics => Assert.Contains("same certificate authority", metrics.Trouble, StringComparison.Ordinal));
        Assert.All([outsider, member], node =>
            // Both nodes log the rejection.
            Assert.Contains(node.Notices, notice => notice.Kind == TransportNoticeKind.CalleeRefused));
    }

    [Fact]
    public async Task A_trusted_certificate_does_not_replace_the_cluster_secret()
    {
        await using var member = await StartAsync("node-1", _authority);
        await using var outsider = await TransportTestNode.StartAsync(TransportTestNode.CreateOptions("node-2") with
        {
            Certificates = _authority.IssueAndLoad("node-2"),
            Secrets = ClusterSecrets.Of("the secret of another cluster"),
        });
        TransportTestNode.ShareAddresses(member, outsider);

        outsider.Send(member.Id, 1);

        await TransportTestNode.WaitUntilAsync(() => !outsider.Notices.IsEmpty, "the outsider is rejected");
        Assert.Matches("^node-1 .*authenticate node-2.*cluster secret", outsider.Notices.First().Sentence);
        Assert.Equal(0, member.Inbox.Count);
    }

    [Fact]
    public async Task Repeated_certificate_failures_are_logged_only_once()
    {
        await using var member = await StartAsync("node-1", _authority);
        await using var outsider = await TransportTestNode.StartAsync("node-2");
        for (var time = 0; time < 3; time++)
        {
            await Assert.ThrowsAsync<SeedSilentException>(
                () => member.Transport.AskAsync(outsider.Address, "account", default, TestContext.Current.CancellationToken));
        }

        Assert.Contains("same certificate authority", Assert.Single(member.Notices).Sentence, StringComparison.Ordinal);
        Assert.Equal(3, member.Transport.Snapshot().CalleesRefused);
    }

    [Fact]
    public async Task Disconnect_after_the_TLS_handshake_is_not_logged_as_a_server_error()
    {
        using var log = new RecordingLoggerProvider();
        using var logs = LoggerFactory.Create(builder => builder.AddProvider(log).SetMinimumLevel(LogLevel.Warning));
        using var certificates = _authority.IssueAndLoad("node-1");
        await using var transport = new PeerTransport(
            TransportTestNode.CreateOptions("node-1") with { Certificates = certificates },
            new RecordingMessageReceiver(), new FakePeerRpcHandler());
        await using var listener = await NodeListener.StartAsync(transport, new IPEndPoint(IPAddress.Loopback, 0), logs: logs);
        using var caller = new TcpClient();
        await caller.ConnectAsync(IPAddress.Loopback, listener.Port, TestContext.Current.CancellationToken);
        await using var tls = new SslStream(caller.GetStream(), leaveInnerStreamOpen: true, (_, shown, _, _) => certificates.IsOfCluster(shown));
        await tls.AuthenticateAsClientAsync(
            new SslClientAuthenticationOptions { TargetHost = "node-1", ClientCertificates = [certificates.Own] }, TestContext.Current.CancellationToken);

        await tls.ShutdownAsync();
        await NodeHostHelpers.WithTimeout(caller.GetStream().CopyToAsync(Stream.Null, TestContext.Current.CancellationToken));

        Assert.Empty(log.Entries);
    }

    private static async Task<TransportTestNode> StartAsync(string id, TestCertificateAuthority authority) =>
        await TransportTestNode.StartAsync(
            TransportTestNode.CreateOptions(id) with { Certificates = authority.IssueAndLoad(id) });
}
