using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;
using Grpc.Net.Client;

namespace DynamoKv.Tests.Hosting.Networking;

/// <summary>A low-level client that sends raw frames to a node port to imitate an untrusted or faulty peer.</summary>
internal sealed class RawFrameClient : IDisposable
{
    private readonly CancellationTokenSource _writeCancellation = new();
    private readonly GrpcChannel _channel;
    private readonly AsyncDuplexStreamingCall<WireFrame, WireFrame> _call;

    public RawFrameClient(string address)
    {
        _channel = GrpcChannel.ForAddress(address);
        _call = _channel.CreateCallInvoker().AsyncDuplexStreamingCall(NodeGrpcService.ConverseMethod, null, default);
    }

    /// <summary>Creates a node identity, by default with the test cluster's name and secret.</summary>
    public static LocalNodeIdentity CreateIdentity(string id, string? secret = TransportTestNode.Secret, string cluster = "test-cluster") =>
        new(new NodeId(id), cluster, 1, secret is null ? ClusterSecrets.None : ClusterSecrets.Of(secret));

    public Task SendAsync(int field, byte[] bytes) => _call.RequestStream.WriteAsync(WireFrame.Create(field, bytes), _writeCancellation.Token);

    public async Task<byte[]> ReceiveAsync(int field)
    {
        Assert.True(await _call.ResponseStream.MoveNext(default).WaitAsync(Eventually.Timeout));
        using var frame = _call.ResponseStream.Current;
        return new WireReader(frame.Bytes, new WireSkipCounters()).ReadByteArray(field);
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
        var refusal = await Assert.ThrowsAsync<RpcException>(async () =>
        {
            while (await _call.ResponseStream.MoveNext(default).WaitAsync(Eventually.Timeout))
            {
                _call.ResponseStream.Current.Dispose();
            }
        });
        await _writeCancellation.CancelAsync();
        return refusal.Status;
    }

    public void Dispose()
    {
        _call.Dispose();
        _channel.Dispose();
        _writeCancellation.Dispose();
    }
}
