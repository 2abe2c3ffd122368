// Tests authentication and version negotiation in the node-to-node handshake.
using System.Collections.Concurrent;
using System.Net;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Wire;
using DynamoKv.Tests.Networking;
using DynamoKv.Web.Hosting.Networking;
using Grpc.Core;

namespace DynamoKv.Tests.Hosting.Networking;

public class HandshakeTests : LinkTestBase
{
    private const string OtherSecret = "a secret of somebody else";

    private static readonly NodeId CalleeId = new("callee");

    [Fact]
    public async Task Accepts_a_caller_with_the_cluster_secret()
    {
        await using var callee = await StartAsync("callee");
        using var caller = Connect(callee.Address);
        var self = RawFrameClient.CreateIdentity("caller");

        await caller.HandshakeAsync(self, self.CreateHello(ConnectionPurpose.Messages, CalleeId));
        await caller.ReceiveAsync(FrameField.Welcome);
        await caller.SendAsync(FrameField.Envelopes, EncodeEnvelope(new Message.Ping()));

        Assert.Equal((new NodeId("caller"), new Message.Ping()), await callee.Inbox.NextAsync());
    }

    [Theory]
    [InlineData(OtherSecret)]
    [InlineData(null)]
    public async Task Rejects_a_caller_with_a_wrong_or_missing_secret(string? secret)
    {
        await using var callee = await StartAsync("callee");
        using var caller = Connect(callee.Address);
        var self = RawFrameClient.CreateIdentity("caller", secret);

        await caller.HandshakeAsync(self, self.CreateHello(ConnectionPurpose.Messages, CalleeId));

        Assert.Equal(StatusCode.Unauthenticated, (await caller.WaitForRejectionAsync()).StatusCode);
        Assert.Contains(callee.Notices, notice => notice is { Kind: TransportNoticeKind.CallerRefused, IsSecurity: true });
        Assert.DoesNotContain(callee.Notices, notice => notice.Sentence.Contains(TransportTestNode.Secret, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Rejects_a_replayed_handshake()
    {
        await using var callee = await StartAsync("callee");
        var self = RawFrameClient.CreateIdentity("caller");
        using var honest = Connect(callee.Address);
        var recorded = await honest.HandshakeAsync(self, self.CreateHello(ConnectionPurpose.Messages, CalleeId));
        await honest.ReceiveAsync(FrameField.Welcome);

        using var replayer = Connect(callee.Address);
        await replayer.SendAsync(FrameField.Hello, recorded.Hello);
        await replayer.ReceiveAsync(FrameField.Challenge);
        await replayer.SendAsync(FrameField.Proof, recorded.Proof);

        Assert.Equal(StatusCode.Unauthenticated, (await replayer.WaitForRejectionAsync()).StatusCode);
    }

    [Fact]
    public async Task Rejects_a_caller_that_presents_a_server_side_proof()
    {
        await using var callee = await StartAsync("callee");
        using var caller = Connect(callee.Address);
        var self = RawFrameClient.CreateIdentity("caller");
        var hello = self.CreateHello(ConnectionPurpose.Messages, CalleeId).Encode();

        await caller.SendAsync(FrameField.Hello, hello);
        var challenge = await caller.ReceiveAsync(FrameField.Challenge);
        await caller.SendAsync(FrameField.Proof, new HandshakeCredentials(self.Secrets.CreateProofs(HandshakeRole.Callee, hello, challenge), []).Encode());

        Assert.Equal(StatusCode.Unauthenticated, (await caller.WaitForRejectionAsync()).StatusCode);
    }

    [Fact]
    public async Task Rejects_a_hello_addressed_to_a_different_node()
    {
        await using var callee = await StartAsync("callee");
        using var caller = Connect(callee.Address);

        await caller.SendAsync(FrameField.Hello, RawFrameClient.CreateIdentity("caller").CreateHello(ConnectionPurpose.Messages, new NodeId("another")).Encode());

        var refusal = await caller.WaitForRejectionAsync();
        Assert.Equal(StatusCode.FailedPrecondition, refusal.StatusCode);
        Assert.Matches("caller .* another .*reached callee", refusal.Detail);
    }

    [Fact]
    public async Task Rejects_a_node_from_another_cluster_even_with_the_right_secret()
    {
        await using var callee = await StartAsync("callee");
        using var caller = Connect(callee.Address);

        await caller.SendAsync(FrameField.Hello, RawFrameClient.CreateIdentity("caller", cluster: "another").CreateHello(ConnectionPurpose.Messages, CalleeId).Encode());

        var refusal = await caller.WaitForRejectionAsync();
        Assert.Equal(StatusCode.FailedPrecondition, refusal.StatusCode);
        Assert.Matches("callee .*caller .*different clusters", refusal.Detail);
    }

    [Fact]
    public async Task Rejects_a_caller_with_an_incompatible_protocol_version()
    {
        await using var callee = await StartAsync("callee");
        using var caller = Connect(callee.Address);
        var newer = RawFrameClient.CreateIdentity("caller").CreateHello(ConnectionPurpose.Messages, CalleeId) with { Versions = new WireVersions(9, WireVersion.Current + 1) };

        await caller.SendAsync(FrameField.Hello, newer.Encode());

        Assert.Equal(StatusCode.FailedPrecondition, (await caller.WaitForRejectionAsync()).StatusCode);
    }

    [Fact]
    public async Task Accepts_a_newer_caller_that_supports_the_current_protocol_version()
    {
        await using var callee = await StartAsync("callee");
        using var caller = Connect(callee.Address);
        var self = RawFrameClient.CreateIdentity("caller");

        await caller.HandshakeAsync(self, self.CreateHello(ConnectionPurpose.Messages, CalleeId) with { Versions = new WireVersions(9, 1) });

        Assert.NotEmpty(await caller.ReceiveAsync(FrameField.Welcome));
    }

    [Theory]
    [InlineData(FrameField.Envelopes)]
    [InlineData(FrameField.Question)]
    [InlineData(FrameField.Proof)]
    public async Task Rejects_a_connection_that_does_not_start_with_a_hello(int field)
    {
        await using var callee = await StartAsync("callee");
        using var caller = Connect(callee.Address);

        await caller.SendAsync(field, EncodeEnvelope(new Message.Ping()));

        Assert.Equal(StatusCode.InvalidArgument, (await caller.WaitForRejectionAsync()).StatusCode);
        Assert.Equal(0, callee.Inbox.Count);
    }

    [Theory]
    [InlineData(ConnectionPurpose.Messages)]
    [InlineData(ConnectionPurpose.Question)]
    [InlineData(ConnectionPurpose.Introduction)]
    public async Task Discards_messages_sent_before_authentication(object purpose)
    {
        await using var callee = await StartAsync("callee");
        using var caller = Connect(callee.Address);
        await caller.SendAsync(FrameField.Hello, RawFrameClient.CreateIdentity("caller", OtherSecret).CreateHello((ConnectionPurpose)purpose, CalleeId).Encode());
        await caller.ReceiveAsync(FrameField.Challenge);

        await caller.SendAsync(FrameField.Envelopes, EncodeEnvelope(new Message.Ping()));

        Assert.Equal(StatusCode.InvalidArgument, (await caller.WaitForRejectionAsync()).StatusCode);
        Assert.Equal((0, 0), (callee.Inbox.Count, callee.Transport.Snapshot().QuestionsAnswered));
    }

    [Fact]
    public async Task Client_rejects_a_server_that_does_not_know_the_secret()
    {
        await using var member = await StartAsync("member");
        await using var impostor = await TransportTestNode.StartAsync(CreateOptions("impostor") with { Secrets = ClusterSecrets.None });
        TransportTestNode.ShareAddresses(member, impostor);

        member.Send(impostor.Id, 1);

        await TransportTestNode.WaitUntilAsync(() => member.Notices.Any(notice => notice.Kind == TransportNoticeKind.CalleeRefused), "the impostor is rejected");
        Assert.Equal(0, impostor.Inbox.Count);
    }

    [Fact]
    public async Task Secret_rotation_keeps_old_and_new_nodes_connected()
    {
        const string NewSecret = "the secret of tomorrow";
        await using var before = await StartAsync("before");
        await using var between =
            await TransportTestNode.StartAsync(
                CreateOptions("between") with
                {
                    Secrets = ClusterSecrets.Of(
                    NewSecret, TransportTestNode.Secret)
                });
        await using var after = await TransportTestNode.StartAsync(CreateOptions("after") with { Secrets = ClusterSecrets.Of(NewSecret) });
        TransportTestNode.ShareAddresses(before, between, after);

        await before.SendUntilReceivedAsync(between);
        await between.SendUntilReceivedAsync(before);
        await after.SendUntilReceivedAsync(between);
        await between.SendUntilReceivedAsync(after);
    }

    [Fact]
    public void Rejects_a_short_cluster_secret() => Assert.Throws<ArgumentException>(() => ClusterSecrets.Of("too short"));

    [Fact]
    public void ToString_does_not_reveal_the_cluster_secret() =>
        Assert.DoesNotContain(TransportTestNode.Secret, $"{CreateOptions("a")} {ClusterSecrets.Of(TransportTestNode.Secret)}", StringComparison.Ordinal);

    [Fact]
    public async Task Caller_that_disconnects_early_is_not_reported_as_a_security_event()
    {
        var notices = new ConcurrentQueue<TransportNotice>();
        var options = CreateOptions(CalleeId.Value) with { Noticed = notices.Enqueue };
        await using var callee = new PeerTransport(options, new RecordingMessageReceiver(), new FakePeerRpcHandler());
        var hello = RawFrameClient.CreateIdentity("caller").CreateHello(ConnectionPurpose.Messages, CalleeId);

        // Stopping the listener waits until the callee has handled the disconnect.
        await using (var listener = await NodeListener.StartAsync(callee, new IPEndPoint(IPAddress.Loopback, 0)))
        {
            using var caller = Connect(listener.Address);
            await caller.SendAsync(FrameField.Hello, hello.Encode());
            await caller.ReceiveAsync(FrameField.Challenge);
        }

        Assert.Empty(notices);
        Assert.Equal(0, callee.Snapshot().CallersRefused);
    }

    private static byte[] EncodeEnvelope(Message message)
    {
        var frame = EnvelopeCodecTests.EncodeFrame(message);
        return new WireReader(frame, new WireSkipCounters()).ReadByteArray(FrameField.Envelopes);
    }
}
