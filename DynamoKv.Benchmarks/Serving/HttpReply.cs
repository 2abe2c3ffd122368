using System.Buffers.Text;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>A complete HTTP response in the receive buffer of a connection.</summary>
internal readonly ref struct HttpReply(ReadOnlySpan<byte> head, ReadOnlySpan<byte> body)
{
    private readonly ReadOnlySpan<byte> _head = head;

    public ReadOnlySpan<byte> Body { get; } = body;

    public int Status => ReadNumberAfter("HTTP/1.1 "u8) ?? 0;

    public TimeSpan? RetryAfter =>
        ReadNumberAfter("\r\nRetry-After: "u8) is { } seconds ? TimeSpan.FromSeconds(seconds) : null;

    private int? ReadNumberAfter(ReadOnlySpan<byte> prefix) =>
        _head.IndexOf(prefix) is >= 0 and var at
        && Utf8Parser.TryParse(_head[(at + prefix.Length)..], out int number, out _)
            ? number
            : null;
}
