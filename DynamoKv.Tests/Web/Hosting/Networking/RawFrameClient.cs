using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Faults;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Links;
using DynamoKv.Engine.Networking.Sockets;
using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;
using Grpc.Net.Client;

namespace DynamoKv.Tests.Hosting.Networking;

/// <summary>A low-level client that sends raw frames to a node port to imitate an untrusted or faulty peer.</summary>
internal sealed class RawFrameClient : IDisposable
{
    private readonly CancellationTokenSource _writeCancellation = new();
    private readonly IPeerCall _peerCall;
    private readonly Task<AsyncDuplexStreamingCall<WireFrame, WireFrame>> _opening;
    private readonly TransportContext? _context;

    /// <summary>Starts a gRPC call without TLS.</summary>
    public RawFrameClient(string address)
        : this(address, new UnlimitedCall(GrpcChannel.ForAddress(address)), null)
    {
    }

    private RawFrameClient(string address, IPeerCall call, TransportContext? context) =>
        (_peerCall, _context, _opening) = (call, context, call.OpenAsync(address, () => { }, default));

    /// <summary>Opens a message link.</summary>
    public static RawFrameClient OpenLink(string address, NodeCertificates? certificates)
    {
        var options = TransportTestNode.CreateOptions("raw") with { Certificates = certificates };
        var time = TimeProvider.System;
        var context = new TransportContext(options, time, CreateIdentity("raw"), new LinkFaults(time, seed: 1));
        return new RawFrameClient(address, new LinkCall(context), context);
    }

    /// <summary>Creates a node identity, by default with the test cluster's name and secret.</summary>
    public static LocalNodeIdentity CreateIdentity(string id, string? secret = TransportTestNode.Secret, string cluster = "test-cluster") =>
        new(new NodeId(id), cluster, 1, secret is null ? ClusterSecrets.None : ClusterSecrets.Of(secret));

    public Task SendAsync(int field, byte[] bytes) => SendFrameAsync(WireFrame.Create(field, bytes).Bytes.ToArray());

    public async Task SendFrameAsync(byte[] frame) =>
        await (await _opening).RequestStream.WriteAsync(WireFrame.Create(frame), _writeCancellation.Token);

    /// <summary>Sends a link half of a frame of 1,024 bytes, or with TLS, half of such a record.</summary>
    public void SendHalfFrame()
    {
        var link = ((LinkCall)_peerCall).Socket;
        byte[] header = _context!.Options.Certificates is null ? [0, 0, 4, 0] : [23, 3, 3, 4, 0];
        link.Unsent.Write([.. header, .. new byte[512]]);
        Assert.True(link.Flush());
    }

    public async Task<byte[]> ReceiveAsync(int field) =>
        new WireReader(await ReceiveFrameAsync(), new WireSkipCounters()).ReadByteArray(field);

    public async Task<byte[]> ReceiveFrameAsync()
    {
        var responses = (await _opening).ResponseStream;
        Assert.True(await responses.MoveNext(default).WaitAsync(Eventually.Timeout));
        using var frame = responses.Current;
        return frame.Bytes.ToArray();
    }

    /// <summary>Discards frames until the connection ends, and then throws.</summary>
    public async Task WaitForCloseAsync()
    {
        using var timeout = new CancellationTokenSource(Eventually.Timeout);
        var responses = (await _opening).ResponseStream;
        while (await responses.MoveNext(timeout.Token))
        {
            responses.Current.Dispose();
        }
    }

    /// <summary>Performs the handshake and returns the bytes sent, so that a test can replay them.</summary>
    public async Task<(byte[] Hello, byte[] Proof)> HandshakeAsync(LocalNodeIdentity self, Hello hello)
    {
        var bytes = hello.Encode();
        await SendAsync(FrameField.Hello, bytes);
        var challenge = await ReceiveAsync(FrameField.Challenge);
        var proof = new HandshakeCredentials(self.Secrets.CreateProofs(HandshakeRole.Caller, bytes, challenge), []).Encode();
        await SendAsync(FrameField.Proof, proof);
        return (bytes, proof);
    }

    /// <summary>
    /// Waits for the server to reject the call and returns the status. Also cancels any write blocked by flow control,
    /// which can otherwise outlive the call.
    /// </summary>
    public async Task<Status> WaitForRejectionAsync()
    {
        var refusal = await Assert.ThrowsAsync<RpcException>(WaitForCloseAsync);
        await _writeCancellation.CancelAsync();
        return refusal.Status;
    }

    public void Dispose()
    {
        _peerCall.Dispose();
        _ = _context?.Standby.DisposeAsync().AsTask();
        _writeCancellation.Dispose();
    }

    /// <summary>Unlike a node's call, this one can send an oversized frame.</summary>
    private sealed class UnlimitedCall(GrpcChannel channel) : IPeerCall
    {
        public Task<AsyncDuplexStreamingCall<WireFrame, WireFrame>> OpenAsync(
            string address, Action onCertificate, CancellationToken cancellation) => Task.FromResult(
            channel.CreateCallInvoker().AsyncDuplexStreamingCall(NodeGrpcService.ConverseMethod, null, default));

        public void Dispose() => channel.Dispose();
    }
}
