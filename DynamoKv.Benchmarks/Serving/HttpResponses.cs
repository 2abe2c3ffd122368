using System.Buffers.Text;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>Counts the successful operations in an HTTP/1.1 response. Null means that it is incomplete.</summary>
public static class HttpResponses
{
    private static ReadOnlySpan<byte> EndOfHead => "\r\n\r\n"u8;

    private static ReadOnlySpan<byte> LengthHeader => "Content-Length: "u8;

    /// <summary>Returns 1 for status 200. Any other status is a failure, including 300 for siblings.</summary>
    public static int? ReadSingle(Span<byte> received) =>
        FindBody(received, out _) is null ? null : IsOk(received) ? 1 : 0;

    /// <summary>Returns the number of lines with status 200 in the response to a batch.</summary>
    public static int? ReadBatch(Span<byte> received)
    {
        if (FindBody(received, out var isChunked) is not { } start)
        {
            return null;
        }

        var body = isChunked ? JoinChunks(received[start..]) : received[start..];
        return IsOk(received) ? body.Count("\"status\":200"u8) : 0;
    }

    /// <summary>Returns false if the response is incomplete. A chunked body is joined in place.</summary>
    internal static bool TryRead(Span<byte> received, out HttpReply reply)
    {
        if (FindBody(received, out var isChunked) is not { } start)
        {
            reply = default;
            return false;
        }

        reply = new HttpReply(received[..start], isChunked ? JoinChunks(received[start..]) : received[start..]);
        return true;
    }

    private static bool IsOk(ReadOnlySpan<byte> response) => response.StartsWith("HTTP/1.1 200"u8);

    // Returns the offset of the body once all of it has arrived.
    private static int? FindBody(ReadOnlySpan<byte> received, out bool isChunked)
    {
        isChunked = false;
        var end = received.IndexOf(EndOfHead);
        if (end < 0)
        {
            return null;
        }

        var head = received[..end];
        var start = end + EndOfHead.Length;
        if (head.IndexOf(LengthHeader) is >= 0 and var at
            && Utf8Parser.TryParse(head[(at + LengthHeader.Length)..], out int length, out _))
        {
            return received.Length >= start + length ? start : null;
        }

        // The server sends nothing after the last chunk until it receives the next request.
        isChunked = head.IndexOf("chunked"u8) >= 0;
        return !isChunked || received[end..].EndsWith("\r\n0\r\n\r\n"u8) ? start : null;
    }

    // A chunk can end in the middle of a status.
    private static Span<byte> JoinChunks(Span<byte> body)
    {
        var (from, to) = (0, 0);
        while (Utf8Parser.TryParse(body[from..], out int size, out var digits, 'x') && size > 0)
        {
            body.Slice(from + digits + 2, size).CopyTo(body[to..]);
            (from, to) = (from + digits + 2 + size + 2, to + size);
        }

        return body[..to];
    }
}
