// The server side of the peer handshake.
using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;

namespace DynamoKv.Engine.Networking.Handshakes;

/// <summary>Performs the server side of a handshake and rejects callers that lack the cluster secret.</summary>
internal sealed class HandshakeResponder(LocalNodeIdentity self)
{
    /// <summary>Reads the caller's hello, sends a challenge and verifies the caller's proof.</summary>
    /// <exception cref="RpcException">The caller was rejected. The status detail explains why.</exception>
    public async Task<AuthenticatedPeer> AuthenticateAsync(
        IAsyncStreamReader<WireFrame> requests, IServerStreamWriter<WireFrame> responses, CancellationToken cancellation)
    {
        var hello = await ReadFrameFieldAsync(requests, FrameField.Hello, cancellation).ConfigureAwait(false);
        var caller = ValidateHello(DecodeHello(hello));
        var challenge = self.CreateChallenge().Encode();
        await responses.WriteAsync(WireFrame.Create(FrameField.Challenge, challenge), cancellation).ConfigureAwait(false);
        var proof = await ReadFrameFieldAsync(requests, FrameField.Proof, cancellation).ConfigureAwait(false);
        var credentials = DecodeProof(proof);
        if (!self.Secrets.VerifyProofs(credentials.Proofs, HandshakeRole.Caller, hello, challenge))
        {
            throw CreateRejection(
                StatusCode.Unauthenticated,
                $"{self.Self} could not authenticate {caller.Sender}. "
                + "Check that both nodes use the same cluster secret.");
        }

        if (caller.ConnectionPurpose == ConnectionPurpose.Messages)
        {
            self.Guard?.RecordMessageSender(caller.Sender, credentials);
        }

        var proofs = self.Secrets.CreateProofs(HandshakeRole.Callee, hello, challenge);
        return new AuthenticatedPeer(caller, credentials, proofs);
    }

    public Task SendWelcomeAsync(
        AuthenticatedPeer caller, IServerStreamWriter<WireFrame> responses, ImmutableArray<KnownAddress> addresses, CancellationToken cancellation) =>
        responses.WriteAsync(WireFrame.Create(FrameField.Welcome, self.EncodeCredentials(caller.Proofs, addresses)), cancellation);

    public static RpcException CreateRejection(StatusCode code, string message) => new(new Status(code, message), message);

    private static async Task<byte[]> ReadFrameFieldAsync(IAsyncStreamReader<WireFrame> requests, int field, CancellationToken cancellation)
    {
        if (!await requests.MoveNext(cancellation).ConfigureAwait(false))
        {
            throw CreateRejection(StatusCode.InvalidArgument, "The connecting node disconnected before completing the handshake.");
        }

        using var frame = requests.Current;
        try
        {
            return new WireReader(frame.Bytes, new WireSkipCounters()).ReadByteArray(field);
        }
        catch (FormatException error)
        {
            throw CreateRejection(StatusCode.InvalidArgument, error.Message);
        }
    }

    private static Hello DecodeHello(byte[] hello)
    {
        try
        {
            return Hello.Decode(hello);
        }
        catch (FormatException error)
        {
            throw CreateRejection(StatusCode.InvalidArgument, error.Message);
        }
    }

    private static HandshakeCredentials DecodeProof(byte[] proof)
    {
        try
        {
            return HandshakeCredentials.Decode(proof);
        }
        catch (FormatException error)
        {
            throw CreateRejection(StatusCode.InvalidArgument, error.Message);
        }
    }

    private Hello ValidateHello(Hello caller) =>
        caller.Versions.IsTooOld
            ? throw new UnsupportedReleaseException(caller.Sender, self.Self)
        : !caller.Versions.Overlaps(WireVersions.Supported)
            ? throw CreateRejection(StatusCode.FailedPrecondition, $"{self.Self} and {caller.Sender} have no wire protocol version in common.")
        : caller.Cluster != self.Cluster
            ? throw CreateRejection(StatusCode.FailedPrecondition, $"{self.Self} and {caller.Sender} belong to different clusters.")
        : caller.Receiver is { } expected && expected != self.Self
            ? throw CreateRejection(StatusCode.FailedPrecondition, $"{caller.Sender} tried to connect to {expected} but reached {self.Self} instead.")
        : caller.Receiver is null && caller.ConnectionPurpose == ConnectionPurpose.Messages
            ? throw CreateRejection(StatusCode.FailedPrecondition, $"{caller.Sender} did not specify a recipient for its messages.")
        : caller;
}

/// <summary>An authenticated incoming peer.</summary>
/// <param name="Proofs">The proofs with which this node authenticates itself to the peer.</param>
internal sealed record AuthenticatedPeer(Hello Hello, HandshakeCredentials Credentials, ImmutableArray<byte[]> Proofs);
