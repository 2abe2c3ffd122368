using Microsoft.Net.Http.Headers;

namespace DynamoKv.Web.Api;

/// <summary>
/// Heeds what a request declares about its body, or refuses it: nothing that is declared is passed over.
/// </summary>
internal static class BodyDeclaration
{
    private const string Utf8Name = "utf-8";

    /// <summary>Whether a request says anything about its body but its type and length.</summary>
    public static bool IsAny(IHeaderDictionary headers) =>
        headers.ContentEncoding.Count + headers.ContentRange.Count + headers.TransferEncoding.Count > 0;

    /// <summary>The body as it was sent.</summary>
    /// <exception cref="ApiException">When it is a part of something, or in a transfer coding that is not known.</exception>
    public static Stream Whole(HttpRequest request)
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
                $"Unsupported Transfer-Encoding '{Shown.Of(transfer)}'. Use chunked encoding or send a Content-Length header.");
    }

    /// <summary>The body without its content coding.</summary>
    /// <exception cref="ApiException">As above, or when the coding is not known.</exception>
    public static Stream Decoded(HttpRequest request) => ContentCoding.Decode(request, Whole(request));

    /// <summary>The body as text in UTF-8, whatever charset its type names.</summary>
    /// <exception cref="ApiException">As above, or when the charset is not known.</exception>
    public static Stream Text(HttpRequest request)
    {
        var body = Decoded(request);
        return EncodingOf(request.ContentType) is { } encoding ? Encoding.CreateTranscodingStream(body, encoding, new UTF8Encoding(false, true), leaveOpen: true) : body;
    }

    /// <summary>The encoding that a type names; null: UTF-8, of which ASCII is a part.</summary>
    private static Encoding? EncodingOf(string? type)
    {
        var charset = MediaTypeHeaderValue.TryParse(type, out var known) ? HeaderUtilities.RemoveQuotes(known.Charset).ToString() : "";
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
                $"Unsupported charset '{Shown.Of(charset)}'. Send the body as UTF-8.");
        }
    }
}
