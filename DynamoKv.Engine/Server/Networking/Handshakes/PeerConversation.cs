using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;

namespace DynamoKv.Engine.Networking.Handshakes;

/// <summary>The caller's side of a conversation that has begun: each side has proven itself to the other.</summary>
internal sealed class PeerConversation : IDisposable
{
    private readonly AsyncDuplexStreamingCall<WireFrame, WireFrame> _call;

    private PeerConversation(AsyncDuplexStreamingCall<WireFrame, WireFrame> call, Challenge callee, Credentials welcome) =>
        (_call, Callee, Welcome) = (call, callee, welcome);

    /// <summary>Who answered.</summary>
    public Challenge Callee { get; }

    /// <summary>What it knows of others.</summary>
    public Credentials Welcome { get; }

    /// <summary>Begins a conversation.</summary>
    /// <param name="call">The way to the callee; it is the conversation's from now on.</param>
    /// <param name="self">Who calls.</param>
    /// <param name="purpose">What for.</param>
    /// <param name="receiver">Who has to answer; null: whoever does.</param>
    /// <param name="places">What the callee is told of others.</param>
    /// <param name="life">Ends the conversation.</param>
    /// <exception cref="HandshakeException">When the other side is not whom this node wants to talk to.</exception>
    /// <exception cref="RpcException">When nobody answers, or the callee refuses.</exception>
    public static async Task<PeerConversation> BeginAsync(
        AsyncDuplexStreamingCall<WireFrame, WireFrame> call, Identity self, Purpose purpose, NodeId? receiver,
        Func<ImmutableArray<KnownAddress>> places, CancellationToken life)
    {
        try
        {
            var hello = self.Hello(purpose, receiver).Encode();
            await SayAsync(call, WireFrame.Of(FrameField.Hello, hello), life).ConfigureAwait(false);
            var greeting = await NextAsync(call, FrameField.Challenge, life).ConfigureAwait(false);
            var callee = Checked(Challenge.Decode(greeting), receiver);
            var proof = new Credentials(self.Secrets.Prove(HandshakeRole.Caller, hello, greeting), places());
            await SayAsync(call, WireFrame.Of(FrameField.Proof, proof.Encode()), life).ConfigureAwait(false);
            var welcome = Credentials.Decode(await NextAsync(call, FrameField.Welcome, life).ConfigureAwait(false));
            return self.Secrets.Accepts(welcome.Proofs, HandshakeRole.Callee, hello, greeting)
                ? new PeerConversation(call, callee, welcome)
                : throw new HandshakeException($"The node that claims to be {callee.Receiver} failed authentication. Check that both nodes use the same cluster secret.");
        }
        catch
        {
            call.Dispose();
            throw;
        }
    }

    /// <summary>Sends a frame; its bytes may be used again afterwards.</summary>
    public Task SendAsync(WireFrame frame, CancellationToken cancellation) =>
        _call.RequestStream.WriteAsync(frame, cancellation);

    /// <summary>
    /// Says the only thing that there is to say; not while somebody else waits for
    /// <see cref="NextAsync(CancellationToken)"/>.
    /// </summary>
    public async Task SayAllAsync(WireFrame frame, CancellationToken cancellation)
    {
        await SayAsync(_call, frame, cancellation).ConfigureAwait(false);
        await CompleteAsync().ConfigureAwait(false);
    }

    /// <summary>Says that nothing more will be sent.</summary>
    public Task CompleteAsync() => _call.RequestStream.CompleteAsync();

    /// <summary>The next frame, to be given back; null: the callee has ended.</summary>
    public async Task<WireFrame?> NextAsync(CancellationToken cancellation) =>
        await _call.ResponseStream.MoveNext(cancellation).ConfigureAwait(false) ? _call.ResponseStream.Current : null;

    /// <inheritdoc/>
    public void Dispose() => _call.Dispose();

    // A callee that refuses breaks the write off; why it does is only in what it answers.
    private static async Task SayAsync(AsyncDuplexStreamingCall<WireFrame, WireFrame> call, WireFrame frame, CancellationToken life)
    {
        try
        {
            await call.RequestStream.WriteAsync(frame, life).ConfigureAwait(false);
        }
        catch (Exception broken) when (!life.IsCancellationRequested && broken is (RpcException or OperationCanceledException or InvalidOperationException))
        {
            try
            {
                await call.ResponseStream.MoveNext(life).ConfigureAwait(false);
            }
            catch (OperationCanceledException) when (!life.IsCancellationRequested)
            {
                // Not even a connection came about.
            }

            throw WhyEnded(call) ?? broken;
        }
    }

    // The status of the call may say why where no answer does.
    private static RpcException? WhyEnded(AsyncDuplexStreamingCall<WireFrame, WireFrame> call)
    {
        try
        {
            return call.GetStatus() is { StatusCode: not StatusCode.OK } status ? new RpcException(status) : null;
        }
        catch (InvalidOperationException)
        {
            return null; // it goes on
        }
    }

    private static async Task<byte[]> NextAsync(AsyncDuplexStreamingCall<WireFrame, WireFrame> call, int field, CancellationToken life)
    {
        if (!await call.ResponseStream.MoveNext(life).ConfigureAwait(false))
        {
            throw new HandshakeException("The remote node disconnected before completing the handshake.");
        }

        using var frame = call.ResponseStream.Current;
        return new WireReader(frame.Bytes, new WireTally()).BytesOnce(field);
    }

    private static Challenge Checked(Challenge callee, NodeId? receiver) =>
        !callee.Versions.Meets(WireVersions.Ours)
            ? throw new HandshakeException($"{callee.Receiver} and this node have no wire protocol version in common.")
        : receiver is { } wanted && wanted != callee.Receiver
            ? throw new HandshakeException($"This node tried to connect to {wanted} but reached {callee.Receiver} instead.")
        : callee;
}
