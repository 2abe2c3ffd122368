using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;

namespace DynamoKv.Engine.Networking.Handshakes;

/// <summary>The client side of a mutually authenticated stream to a peer.</summary>
internal sealed class AuthenticatedPeerStream : IDisposable
{
    private readonly AsyncDuplexStreamingCall<WireFrame, WireFrame> _call;

    private AuthenticatedPeerStream(AsyncDuplexStreamingCall<WireFrame, WireFrame> call, HandshakeChallenge challenge, HandshakeCredentials welcome) =>
        (_call, ServerChallenge, Welcome) = (call, challenge, welcome);

    public HandshakeChallenge ServerChallenge { get; }

    /// <summary>The server's Welcome message, which lists the peer addresses known to the server.</summary>
    public HandshakeCredentials Welcome { get; }

    /// <summary>Performs the client side of the handshake and takes ownership of the call.</summary>
    /// <param name="receiver">The expected peer, or null to accept any peer.</param>
    /// <exception cref="HandshakeException">The peer is incompatible, unexpected or not authentic.</exception>
    /// <exception cref="RpcException">The peer is unreachable or too old, or rejected this node.</exception>
    public static async Task<AuthenticatedPeerStream> HandshakeAsync(
        AsyncDuplexStreamingCall<WireFrame, WireFrame> call, LocalNodeIdentity self, ConnectionPurpose purpose, NodeId? receiver,
        Func<ImmutableArray<KnownAddress>> getKnownAddresses, CancellationToken lifetime)
    {
        try
        {
            var hello = self.CreateHello(purpose, receiver).Encode();
            await WriteOrThrowRejectionAsync(call, WireFrame.Create(FrameField.Hello, hello), lifetime).ConfigureAwait(false);
            var greeting = await ReadNextAsync(call, FrameField.Challenge, lifetime).ConfigureAwait(false);
            var challenge = ValidateChallenge(HandshakeChallenge.Decode(greeting), self.Self, receiver);
            var proof = self.EncodeCredentials(self.Secrets.CreateProofs(HandshakeRole.Caller, hello, greeting), getKnownAddresses());
            await WriteOrThrowRejectionAsync(call, WireFrame.Create(FrameField.Proof, proof), lifetime).ConfigureAwait(false);
            var welcome = HandshakeCredentials.Decode(await ReadNextAsync(call, FrameField.Welcome, lifetime).ConfigureAwait(false));
            if (!self.Secrets.VerifyProofs(welcome.Proofs, HandshakeRole.Callee, hello, greeting))
            {
                throw new HandshakeException($"The node that claims to be {challenge.Receiver} failed authentication. "
                    + "Check that both nodes use the same cluster secret.");
            }

            self.Guard?.Admit(challenge.Receiver, welcome, isInbound: false);
            return new AuthenticatedPeerStream(call, challenge, welcome);
        }
        catch
        {
            call.Dispose();
            throw;
        }
    }

    /// <summary>Sends a frame. The frame's buffer can be reused once the task completes.</summary>
    public Task SendAsync(WireFrame frame, CancellationToken cancellation) =>
        _call.RequestStream.WriteAsync(frame, cancellation);

    /// <summary>Sends one frame and completes the request stream. Must not run concurrently with a read.</summary>
    public async Task SendAndCompleteAsync(WireFrame frame, CancellationToken cancellation)
    {
        await WriteOrThrowRejectionAsync(_call, frame, cancellation).ConfigureAwait(false);
        await CompleteAsync().ConfigureAwait(false);
    }

    public Task CompleteAsync() => _call.RequestStream.CompleteAsync();

    /// <summary>Reads the next frame, which the caller must dispose. Returns null at the end of the stream.</summary>
    public async Task<WireFrame?> ReadNextAsync(CancellationToken cancellation) =>
        await _call.ResponseStream.MoveNext(cancellation).ConfigureAwait(false) ? _call.ResponseStream.Current : null;

    /// <inheritdoc/>
    public void Dispose() => _call.Dispose();

    // If the peer rejects the connection, the write fails, but only the response stream gives the reason.
    private static async Task WriteOrThrowRejectionAsync(AsyncDuplexStreamingCall<WireFrame, WireFrame> call, WireFrame frame, CancellationToken lifetime)
    {
        try
        {
            await call.RequestStream.WriteAsync(frame, lifetime).ConfigureAwait(false);
        }
        catch (Exception error) when (!lifetime.IsCancellationRequested && error is (RpcException or OperationCanceledException or InvalidOperationException))
        {
            try
            {
                await call.ResponseStream.MoveNext(lifetime).ConfigureAwait(false);
            }
            catch (OperationCanceledException) when (!lifetime.IsCancellationRequested)
            {
                // The connection was never established.
            }

            throw GetCallFailure(call) ?? error;
        }
    }

    // If the response stream does not explain the failure, the call's status may.
    private static RpcException? GetCallFailure(AsyncDuplexStreamingCall<WireFrame, WireFrame> call)
    {
        try
        {
            return call.GetStatus() is { StatusCode: not StatusCode.OK } status ? new RpcException(status) : null;
        }
        catch (InvalidOperationException)
        {
            return null; // The call is still in progress.
        }
    }

    private static async Task<byte[]> ReadNextAsync(AsyncDuplexStreamingCall<WireFrame, WireFrame> call, int field, CancellationToken lifetime)
    {
        if (!await call.ResponseStream.MoveNext(lifetime).ConfigureAwait(false))
        {
            throw new HandshakeException("The remote node disconnected before completing the handshake.");
        }

        using var frame = call.ResponseStream.Current;
        return new WireReader(frame.Bytes, new WireSkipCounters()).ReadByteArray(field);
    }

    private static HandshakeChallenge ValidateChallenge(HandshakeChallenge challenge, NodeId self, NodeId? receiver) =>
        challenge.Versions.IsTooOld
            ? throw new UnsupportedReleaseException(challenge.Receiver, self)
        : !challenge.Versions.Overlaps(WireVersions.Supported)
            ? throw new HandshakeException($"{challenge.Receiver} and this node have no wire protocol version in common.")
        : receiver is { } expected && expected != challenge.Receiver
            ? throw new HandshakeException($"This node tried to connect to {expected} but reached {challenge.Receiver} instead.")
        : challenge;
}
