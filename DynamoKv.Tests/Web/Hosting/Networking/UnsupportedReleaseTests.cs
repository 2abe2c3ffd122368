using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;

namespace DynamoKv.Tests.Hosting.Networking;

/// <summary>Tests which releases a node works with, against peers that offer their wire versions.</summary>
public sealed class UnsupportedReleaseTests
{
    private const string Refusal = "^old runs a release older than 0.13.0.* up to 0.13.0 first, or stop every node";

    private static readonly WireVersions LastRelease = new(4, 3), OlderRelease = new(3, 2);

    private static CancellationToken TestCancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(3)]
    [InlineData(1)]
    public async Task Messages_from_an_older_peer_are_refused_with_both_ways_to_upgrade(int wireVersion)
    {
        await using var old = await StartOldAsync(new WireVersions(wireVersion, 1));
        await using var current = await TransportTestNode.StartAsync("new");
        TransportTestNode.ShareAddresses(old, current);

        Assert.Matches(Refusal, await SendUntilRefusedAsync(old, current));
        Assert.Matches(Refusal, current.Notices.First(notice => notice.Kind == TransportNoticeKind.CallerRefused).Sentence);
        Assert.Equal(0, current.Inbox.Count);
    }

    [Fact]
    public async Task An_older_peer_gets_no_messages_until_it_restarts_with_a_supported_release()
    {
        await using var current = await TransportTestNode.StartAsync("new");
        await using (var old = await StartOldAsync(OlderRelease))
        {
            TransportTestNode.ShareAddresses(old, current);
            Assert.Matches(Refusal, await SendUntilRefusedAsync(current, old));
            Assert.Equal(0, old.Inbox.Count);
        }

        await using var upgraded = await StartOldAsync(LastRelease);
        TransportTestNode.ShareAddresses(upgraded, current);

        await upgraded.SendUntilReceivedAsync(current);
        await current.SendUntilReceivedAsync(upgraded);
    }

    [Fact]
    public async Task An_older_node_is_neither_asked_for_a_join_nor_called_back_for_its_own()
    {
        await using var old = await StartOldAsync(OlderRelease);
        await using var current = await TransportTestNode.StartAsync("new");

        SeedSilentException[] errors =
        [
            await Assert.ThrowsAsync<SeedSilentException>(
                () => current.Transport.AskAsync(old.Address, JoinRequest.Subject, default, TestCancellation)),
            await Assert.ThrowsAsync<SeedSilentException>(
                () => current.Transport.CallBackAsync(old.Id, old.Address, TestCancellation)),
        ];

        Assert.All(errors, error => Assert.True(error.IsTooOld, error.Message));
    }

    // Otherwise, a real older node refuses first, with a message that does not say how to upgrade.
    [Fact]
    public void The_hello_lets_an_older_peer_reply_with_its_versions()
    {
        var hello = RawFrameClient.CreateIdentity("new").CreateHello(ConnectionPurpose.Messages, new NodeId("old"));

        Assert.True(hello.Versions.Overlaps(new WireVersions(1, 1)));
    }

    private static Task<TransportTestNode> StartOldAsync(WireVersions versions) =>
        TransportTestNode.StartAsync(TransportTestNode.CreateOptions("old") with { Versions = versions });

    private static async Task<string> SendUntilRefusedAsync(TransportTestNode sender, TransportTestNode receiver)
    {
        TransportNotice[] refusals = [];
        await TransportTestNode.WaitUntilAsync(
            () =>
            {
                sender.Send(receiver.Id, 0);
                refusals = [.. sender.Notices.Where(notice => notice.Kind == TransportNoticeKind.CalleeRefused)];
                return refusals.Length > 0;
            },
            "the connection is refused");
        return refusals[0].Sentence;
    }
}
