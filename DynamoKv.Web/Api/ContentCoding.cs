using System.IO.Compression;

namespace DynamoKv.Web.Api;

/// <summary>
/// Takes off the content coding of a body before anything reads it (RFC 9110, section 8.4), so that a value is stored
/// as what it is, whoever reads it.
/// </summary>
internal static class ContentCoding
{
    /// <summary>The codings that are understood, as a header lists them.</summary>
    public const string Accepted = "gzip, deflate, br";

    /// <summary>The body as it was before it was coded.</summary>
    /// <exception cref="ApiException">When the coding is not known: 415, with those that are.</exception>
    public static Stream Decode(HttpRequest request, Stream body)
    {
        var coding = string.Join(',', request.Headers.ContentEncoding.AsEnumerable()).Trim();
        if (coding.Length == 0 || Is(coding, "identity"))
        {
            return body;
        }

        var coded = new CountedBody(body);
        Stream plain = Is(coding, "gzip") || Is(coding, "x-gzip") ? new GZipStream(coded, CompressionMode.Decompress)
            : Is(coding, "deflate") ? new ZLibStream(coded, CompressionMode.Decompress)
            : Is(coding, "br") ? new BrotliStream(coded, CompressionMode.Decompress)
            : throw Unknown(request, coding);
        request.HttpContext.Response.RegisterForDispose(plain);
        return new DecodedBody(plain, coded, coding);
    }

    private static bool Is(string coding, string name) => coding.Equals(name, StringComparison.OrdinalIgnoreCase);

    private static ApiException Unknown(HttpRequest request, string coding)
    {
        request.HttpContext.Response.Headers.AcceptEncoding = Accepted;
        return new ApiException(
            StatusCodes.Status415UnsupportedMediaType,
            $"Unsupported Content-Encoding '{Shown.Of(coding)}'. Send the body uncompressed, or use one of these "
            + $"encodings: {Accepted}.");
    }

    /// <summary>Counts what comes over the wire.</summary>
    private sealed class CountedBody(Stream body) : BodyStream
    {
        public long Bytes { get; private set; }

        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            var read = await body.ReadAsync(buffer, cancellationToken);
            Bytes += read;
            return read;
        }
    }

    /// <summary>
    /// Says what is wrong with a coded body, and ends one that grows out of all proportion: a few bytes can stand for
    /// gigabytes.
    /// </summary>
    private sealed class DecodedBody(Stream plain, CountedBody coded, string coding) : BodyStream
    {
        private const int MostGrowth = 200;
        private long _bytes;

        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            try
            {
                var read = await plain.ReadAsync(buffer, cancellationToken);
                _bytes += read;
                return _bytes <= RequestBody.MaxBodyBytes + (coded.Bytes * MostGrowth) ? read : throw TooMuch();
            }
            catch (Exception broken) when (broken is InvalidDataException or InvalidOperationException)
            {
                throw ApiException.BadRequest(
                    "The request body could not be decompressed. It is truncated or does not match the "
                    + $"Content-Encoding '{coding}'.");
            }
        }

        private static ApiException TooMuch() => new(
            StatusCodes.Status413PayloadTooLarge,
            $"The request body expands to more than {MostGrowth} times its compressed size. Send it uncompressed.");
    }
}
