using Microsoft.Net.Http.Headers;

namespace DynamoKv.Web.Api.Http.Bodies;

/// <summary>Decodes a request body according to its headers, and rejects unsupported encodings.</summary>
internal static class RequestBodyDecoder
{
    private const string Utf8Name = "utf-8";

    public static Stream OpenRaw(HttpRequest request)
    {
        var headers = request.Headers;
        if (headers.ContentRange.Count > 0)
        {
            throw ApiException.BadRequest(
                "Partial writes are not supported. Remove the Content-Range header and send the whole value.");
        }

        var transfer = headers.TransferEncoding.ToString();
        return transfer.Length == 0 || transfer.Equals("chunked", StringComparison.OrdinalIgnoreCase)
            ? request.Body
            : throw new ApiException(StatusCodes.Status501NotImplemented,
                $"Unsupported Transfer-Encoding '{InputExcerpt.Truncate(transfer)}'. Use chunked encoding or send a Content-Length header.");
    }

    public static Stream OpenDecompressed(HttpRequest request) => ContentCoding.Decode(request, OpenRaw(request));

    /// <summary>Returns the body stream, transcoded from its declared charset to UTF-8.</summary>
    public static Stream OpenAsUtf8(HttpRequest request)
    {
        var body = OpenDecompressed(request);
        return GetCharsetEncoding(request.ContentType) is { } encoding ? Encoding.CreateTranscodingStream(body, encoding, new UTF8Encoding(false, true), leaveOpen: true) : body;
    }

    /// <summary>Returns null for UTF-8 and ASCII, which need no transcoding.</summary>
    private static Encoding? GetCharsetEncoding(string? type)
    {
        var charset = MediaTypeHeaderValue.TryParse(type, out var mediaType) ? HeaderUtilities.RemoveQuotes(mediaType.Charset).ToString() : "";
        if (charset.Length == 0 || charset.Equals(Utf8Name, StringComparison.OrdinalIgnoreCase) || charset.Equals("utf8", StringComparison.OrdinalIgnoreCase)
            || charset.Equals("us-ascii", StringComparison.OrdinalIgnoreCase))
        {
            return null;
        }

        try
        {
            return CodePagesEncodingProvider.Instance.GetEncoding(charset, EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback)
                ?? Encoding.GetEncoding(charset, EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback);
        }
        catch (Exception unknown) when (unknown is ArgumentException or NotSupportedException)
        {
            throw new ApiException(StatusCodes.Status415UnsupportedMediaType,
                $"Unsupported charset '{InputExcerpt.Truncate(charset)}'. Send the body as UTF-8.");
        }
    }
}
