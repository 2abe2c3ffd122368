using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Tests.Sessions.Monitoring;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Tests.Hosting.Networking;

/// <summary>Tests which releases a node works with, against a peer that offers the wire versions of 0.11.0.</summary>
public sealed class ReleaseGateTests
{
    private const string Refusal = "^old runs a release older than 0.11.0.* to 0.11.0 first.* or stop every node";

    private static CancellationToken TestCancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("0.11.0")]
    [InlineData("0.11.1-rc.1")]
    public async Task A_supported_peer_is_asked_once_and_exchanges_messages(string release)
    {
        var reporter = new Reporter(release);
        await using var old = await StartOldAsync(reporter);
        await using var current = await TransportTestNode.StartAsync("new");
        TransportTestNode.ShareAddresses(old, current);

        await old.SendUntilReceivedAsync(current);
        await current.SendUntilReceivedAsync(old);

        Assert.Equal(1, reporter.QuestionCount);
    }

    [Theory]
    [InlineData("0.10.0", 2)]
    [InlineData("0.9.0", 2)]
    [InlineData(null, 2)]
    [InlineData(null, 1)]
    public async Task Messages_from_an_older_peer_are_refused_with_both_ways_to_upgrade(string? release, int wireVersion)
    {
        await using var old = await StartOldAsync(new Reporter(release), wireVersion);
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
        await using (var old = await StartOldAsync(new Reporter("0.10.0")))
        {
            TransportTestNode.ShareAddresses(old, current);
            Assert.Matches(Refusal, await SendUntilRefusedAsync(current, old));
            Assert.Equal(0, old.Inbox.Count);
        }

        await using var upgraded = await StartOldAsync(new Reporter("0.11.0"));
        TransportTestNode.ShareAddresses(upgraded, current);

        await upgraded.SendUntilReceivedAsync(current);
        await current.SendUntilReceivedAsync(upgraded);
    }

    [Fact]
    public async Task An_older_node_is_neither_asked_for_a_join_nor_called_back_for_its_own()
    {
        var reporter = new Reporter("0.10.0");
        await using var old = await StartOldAsync(reporter);
        await using var current = await TransportTestNode.StartAsync("new");

        SeedSilentException[] errors =
        [
            await Assert.ThrowsAsync<SeedSilentException>(
                () => current.Transport.AskAsync(old.Address, JoinRequest.Subject, default, TestCancellation)),
            await Assert.ThrowsAsync<SeedSilentException>(
                () => current.Transport.CallBackAsync(old.Id, old.Address, TestCancellation)),
        ];

        Assert.All(errors, error => Assert.True(error.IsTooOld, error.Message));
        Assert.Equal(1, reporter.QuestionCount);
    }

    [Fact]
    public async Task A_peer_that_cannot_report_yet_is_asked_again_instead_of_refused()
    {
        var reporter = new Reporter("0.11.0", busyCount: 2);
        await using var old = await StartOldAsync(reporter);
        await using var current = await TransportTestNode.StartAsync("new");
        TransportTestNode.ShareAddresses(old, current);

        await current.SendUntilReceivedAsync(old);

        Assert.Equal(3, reporter.QuestionCount);
        Assert.DoesNotContain(current.Notices, notice => notice.Kind == TransportNoticeKind.CalleeRefused);
    }

    private static Task<TransportTestNode> StartOldAsync(Reporter reporter, int wireVersion = 2) => TransportTestNode.StartAsync(
        TransportTestNode.CreateOptions("old") with { Versions = new WireVersions(wireVersion, 1) }, reporter);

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

    /// <summary>Sends a member's real status report, after it has been too busy a number of times.</summary>
    private sealed class Reporter(string? release, int busyCount = 0) : IPeerRequestHandler
    {
        private int _questionCount;

        public int QuestionCount => Volatile.Read(ref _questionCount);

        public Task<ReadOnlyMemory<byte>> AnswerAsync(
            NodeId asker, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation)
        {
            var isBusy = Interlocked.Increment(ref _questionCount) <= busyCount;
            Assert.Equal(PeerRpcMethods.Report, subject);
            var report = MemberReport.FromSnapshot(NodeSnapshotFactory.CreateSnapshot(), Instant.Zero, error: null) with
            {
                Build = release is null ? null : new BuildInfo(release, null),
            };
            return PeerReply<MemberReport>.ExecuteAndSerializeAsync(
                () => isBusy ? throw new NodeBusyException("The node is busy.") : Task.FromResult(report));
        }

        public IAsyncEnumerable<ReadOnlyMemory<byte>> StreamAsync(
            NodeId asker, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation) =>
            throw new NotSupportedException();
    }
}
