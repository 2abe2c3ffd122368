using System.IO.Pipelines;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using DynamoKv.Engine.Networking.Links;
using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;

namespace DynamoKv.Engine.Networking.Connections;

/// <summary>Opens a <see cref="FrameConnection"/> to a node's port, encrypted as every connection to it is.</summary>
internal static class FrameDialler
{
    /// <summary>
    /// Calls. Null: nobody there takes such a connection. It may be an older node, or a proxy that knows HTTP/2 only;
    /// and if it is a trouble, a call by gRPC meets it too and has the words for it.
    /// </summary>
    /// <param name="address">Whom: a node address.</param>
    /// <param name="options">With which certificates, and how long the other end may be silent.</param>
    /// <param name="time">The clock.</param>
    /// <param name="life">Ends the connection, also later.</param>
    public static async Task<AsyncDuplexStreamingCall<WireFrame, WireFrame>?> TryCallAsync(
        string address, TransportOptions options, TimeProvider time, CancellationToken life)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        var ending = life.Register(socket.Dispose);
        Stream? stream = null;
        try
        {
            stream = await ConnectAsync(socket, new Uri(Channels.Called(address, options)), options, life)
                .ConfigureAwait(false);
            var (input, output) = (PipeReader.Create(stream), PipeWriter.Create(stream));
            await output.WriteAsync(FrameConnection.Preface, life).ConfigureAwait(false);
            if (await FrameConnection.TryReadPrefaceAsync(input, life).ConfigureAwait(false))
            {
                return AsCall(new FrameConnection(input, output, options.PingAfter, time), HangUp);
            }
        }
        catch (Exception no) when (no is AuthenticationException || TransportTrouble.IsExpected(no))
        {
            // Whatever it was, gRPC is tried next.
        }

        HangUp();
        life.ThrowIfCancellationRequested();
        return null;

        void HangUp()
        {
            ending.Dispose();
            socket.Dispose();
            stream?.Dispose();
        }
    }

    private static async Task<Stream> ConnectAsync(
        Socket socket, Uri called, TransportOptions options, CancellationToken cancellation)
    {
        await socket.ConnectAsync(called.IdnHost, called.Port, cancellation).ConfigureAwait(false);
        var clear = new NetworkStream(socket);
        if (called.Scheme != Uri.UriSchemeHttps)
        {
            return clear;
        }

        var (secure, terms) = (new SslStream(clear), Channels.TermsOfTls(options));
        terms.TargetHost = called.IdnHost;
        try
        {
            await secure.AuthenticateAsClientAsync(terms, cancellation).ConfigureAwait(false);
            return secure;
        }
        catch
        {
            await secure.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    private static AsyncDuplexStreamingCall<WireFrame, WireFrame> AsCall(FrameConnection frames, Action hangUp) =>
        new(frames, frames, Task.FromResult(Metadata.Empty), () => frames.Status, () => Metadata.Empty, () =>
        {
            frames.Dispose();
            hangUp();
        });
}
