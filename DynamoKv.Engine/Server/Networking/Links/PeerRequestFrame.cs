// Encodes peer requests and responses as frames.
using System.Buffers;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>A peer request, which corresponds to the Question message in wire.proto.</summary>
internal sealed record PeerRequestFrame(string Subject, ReadOnlyMemory<byte> Body, bool IsStreaming)
{
    public WireFrame ToFrame()
    {
        var writer = new WireWriter();
        var mark = writer.BeginMessage(FrameField.Question);
        writer.WriteString(1, Subject);
        if (!Body.IsEmpty)
        {
            writer.WriteBytes(2, Body.Span);
        }

        writer.WriteBool(3, IsStreaming);
        writer.EndMessage(mark);
        return writer.Length <= NodeGrpcService.MaxFrameBytes
            ? WireFrame.Create(writer.Written)
            : throw new HandshakeException(
                $"The '{Subject}' request is too large ({writer.Length:N0} bytes). "
                + $"A request must fit in a single network frame of {NodeGrpcService.MaxFrameBytes:N0} bytes.");
    }

    public static PeerRequestFrame Decode(ReadOnlySpan<byte> frame)
    {
        var reader = new WireReader(frame, new WireSkipCounters()).ReadMessage(FrameField.Question);
        var request = new PeerRequestFrame(reader.ReadString(1), reader.ReadBytesOrEmpty(2).ToArray(), reader.ReadBool(3));
        reader.SkipRemainingFields();
        return request;
    }
}

/// <summary>Writes a peer response as Answer frames, splitting a large response across several frames.</summary>
internal static class PeerResponseWriter
{
    private const int MaxChunkBytes = 1 << 20;

    public static async Task WriteAsync(IServerStreamWriter<WireFrame> writer, ReadOnlyMemory<byte> response, CancellationToken cancellation)
    {
        var remaining = response;
        do
        {
            var chunk = remaining[..Math.Min(MaxChunkBytes, remaining.Length)];
            remaining = remaining[chunk.Length..];
            await writer.WriteAsync(CreateChunkFrame(chunk.Span, hasMore: !remaining.IsEmpty), cancellation).ConfigureAwait(false);
        }
        while (!remaining.IsEmpty);
    }

    private static WireFrame CreateChunkFrame(ReadOnlySpan<byte> chunk, bool hasMore)
    {
        var writer = new WireWriter();
        var mark = writer.BeginMessage(FrameField.Answer);
        if (!chunk.IsEmpty)
        {
            writer.WriteBytes(1, chunk);
        }

        writer.WriteBool(2, hasMore);
        writer.EndMessage(mark);
        return WireFrame.Create(writer.Written);
    }
}

/// <summary>Reassembles peer responses from Answer frames.</summary>
internal sealed class PeerResponseReader(int maxBytes)
{
    /// <summary>Reads the next response. Returns null at the end of the stream.</summary>
    public async Task<ReadOnlyMemory<byte>?> ReadNextAsync(AuthenticatedPeerStream stream, CancellationToken cancellation)
    {
        var response = new ArrayBufferWriter<byte>();
        while (await stream.ReadNextAsync(cancellation).ConfigureAwait(false) is { } frame)
        {
            using (frame)
            {
                if (!AppendChunk(frame.Bytes, response))
                {
                    return response.WrittenMemory;
                }
            }
        }

        return response.WrittenCount == 0 ? null : throw new HandshakeException("The response was truncated.");
    }

    private bool AppendChunk(ReadOnlySpan<byte> frame, ArrayBufferWriter<byte> response)
    {
        var reader = new WireReader(frame, new WireSkipCounters()).ReadMessage(FrameField.Answer);
        var chunk = reader.ReadBytesOrEmpty(1);
        if (response.WrittenCount > maxBytes - chunk.Length)
        {
            throw new HandshakeException($"The response exceeds the limit of {maxBytes:N0} bytes.");
        }

        response.Write(chunk);
        return reader.ReadBool(2);
    }
}
