using System.Net;

namespace DynamoKv.Client.Transport;

/// <summary>
/// A request body that can be sent at most once. This keeps a retrying HTTP handler from applying a write twice, and
/// from hiding a first attempt behind the connection error of a second.
/// </summary>
internal sealed class SendOnceContent : HttpContent
{
    private readonly ReadOnlyMemory<byte> _bytes;
    private int _isClaimed;

    public SendOnceContent(ReadOnlyMemory<byte> bytes, string contentType)
    {
        _bytes = bytes;
        Headers.TryAddWithoutValidation("Content-Type", contentType);
    }

    /// <summary>Returns true if the body has not been sent. After this call, it can never be sent.</summary>
    public bool TryClaim() => Interlocked.Exchange(ref _isClaimed, 1) == 0;

    protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
        SerializeToStreamAsync(stream, context, CancellationToken.None);

    protected override Task SerializeToStreamAsync(
        Stream stream, TransportContext? context, CancellationToken cancellationToken) => TryClaim()
        ? stream.WriteAsync(_bytes, cancellationToken).AsTask()
        : throw new InvalidOperationException(
            "An HTTP handler tried to send the request again. Remove retrying and redirecting handlers.");

    // An empty body is sent in chunks. With Content-Length: 0, the headers alone would be a complete request,
    // and the server would take an empty text with a TTL for a mistake.
    protected override bool TryComputeLength(out long length)
    {
        length = _bytes.Length;
        return length > 0;
    }
}
