using System.Diagnostics.CodeAnalysis;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Links;
using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;

namespace DynamoKv.Engine.Networking;

/// <summary>Serves RPCs from authenticated peers, with a limit on concurrent calls. Thread-safe.</summary>
[SuppressMessage("Design", "CA1001", Justification = "The semaphore never creates a wait handle.")]
internal sealed class PeerRpcServer(TransportContext context, IPeerRequestHandler handler)
{
    private readonly SemaphoreSlim _callSlots = new(context.Options.MaxOpenQuestions, context.Options.MaxOpenQuestions);

    public async Task ServeAsync(
        NodeId peer, IAsyncStreamReader<WireFrame> input, IServerStreamWriter<WireFrame> output,
        CancellationToken cancellation)
    {
        if (!await _callSlots.WaitAsync(0, cancellation).ConfigureAwait(false))
        {
            throw HandshakeResponder.CreateRejection(
                StatusCode.ResourceExhausted,
                $"{context.Self} is handling too many requests from other nodes. Try again.");
        }

        try
        {
            var request = await ReadRequestAsync(input, cancellation).ConfigureAwait(false);
            context.Monitor.CountRpcReceived();
            await RespondAsync(peer, request, output, cancellation).ConfigureAwait(false);
        }
        catch (Exception error) when (error is not (RpcException or OperationCanceledException or IOException))
        {
            throw HandshakeResponder.CreateRejection(
                StatusCode.Internal, $"{context.Self} could not process the request: {error.Message}");
        }
        finally
        {
            _callSlots.Release();
        }
    }

    private async Task<PeerRequestFrame> ReadRequestAsync(
        IAsyncStreamReader<WireFrame> input, CancellationToken cancellation)
    {
        using var timeout = new LinkedTimeout(context.Options.ConnectWithin, context.Time, cancellation);
        if (!await input.MoveNext(timeout.Token).ConfigureAwait(false))
        {
            throw HandshakeResponder.CreateRejection(StatusCode.InvalidArgument, "The connecting node did not send a request.");
        }

        using var frame = input.Current;
        var request = PeerRequestFrame.Decode(frame.Bytes);

        // A call that ends before the caller has finished writing is reset, which can fail that write.
        if (await input.MoveNext(timeout.Token).ConfigureAwait(false))
        {
            input.Current.Dispose();
            throw HandshakeResponder.CreateRejection(
                StatusCode.InvalidArgument, "The connecting node sent more than one request.");
        }

        return request;
    }

    private async Task RespondAsync(
        NodeId peer, PeerRequestFrame request, IServerStreamWriter<WireFrame> output, CancellationToken cancellation)
    {
        if (request.IsStreaming)
        {
            var items = handler.StreamAsync(peer, request.Subject, request.Body, cancellation);
            await foreach (var item in items.ConfigureAwait(false))
            {
                await PeerResponseWriter.WriteAsync(output, item, cancellation).ConfigureAwait(false);
            }

            return;
        }

        using var timeout = new LinkedTimeout(context.Options.AnswerWithin, context.Time, cancellation);
        var response = await handler.AnswerAsync(peer, request.Subject, request.Body, timeout.Token)
            .ConfigureAwait(false);
        await PeerResponseWriter.WriteAsync(output, response, cancellation).ConfigureAwait(false);
    }
}
