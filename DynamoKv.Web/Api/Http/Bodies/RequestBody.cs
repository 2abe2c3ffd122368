using System.Text.Json;
using System.Text.Unicode;
using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.Http.Bodies;

/// <summary>Reads and parses request bodies, and enforces their size and format limits.</summary>
internal static class RequestBody
{
    public const int MaxValueBytes = WriteLimits.MaxValueBytes;

    /// <summary>The body size limit, which exceeds the value size limit to allow for JSON escaping.</summary>
    public const int MaxBodyBytes = 4 * 1024 * 1024;

    public const int MaxDepth = 16;

    public const string TooLargeMessage = "The request body exceeds the 4 MiB limit. A value can be at most 1 MiB.";

    // Limits the memory allocated up front based on an untrusted Content-Length header.
    private const int MaxInitialBufferBytes = 128 * 1024;

    // A full buffer grows toward that length by at most this factor, which reaches the largest value in one step.
    private const int MaxGrowthFactor = MaxValueBytes / MaxInitialBufferBytes;

    private const int DefaultBufferBytes = 1024;

    private static readonly JsonDocumentOptions StrictJsonOptions = new() { MaxDepth = MaxDepth, AllowDuplicateProperties = false };

    private static readonly string[] YamlContentTypes = ["application/yaml", "application/x-yaml", "text/yaml", "text/x-yaml"];

    public static bool IsJson(HttpRequest request) =>
        request.ContentType?.Split(';')[0].Trim().Equals("application/json", StringComparison.OrdinalIgnoreCase) == true;

    public static bool IsYaml(HttpRequest request) =>
        YamlContentTypes.Contains(request.ContentType?.Split(';')[0].Trim(), StringComparer.OrdinalIgnoreCase);

    /// <summary>Reads the body as a raw value. The body is decompressed, but its charset is not converted.</summary>
    public static Task<ReadOnlyMemory<byte>> ReadValueAsync(HttpContext http) => ReadValueAsync(http, RequestBodyDecoder.OpenDecompressed(http.Request));

    public static Task<ReadOnlyMemory<byte>> ReadEncodedValueAsync(HttpContext http) => ReadValueAsync(http, RequestBodyDecoder.OpenRaw(http.Request));

    public static async Task<JsonElement> ReadJsonAsync(HttpContext http) => Parse(await ReadBytesAsync(http));

    public static async Task<JsonElement> ReadObjectAsync(HttpContext http, params string[] allowed) =>
        ValidateFields(await ReadJsonAsync(http), allowed);

    public static JsonElement ValidateFields(JsonElement element, params string[] allowed)
    {
        if (element.ValueKind != JsonValueKind.Object)
        {
            throw ApiException.BadRequest(
                $"The request body must be a JSON object. Allowed fields: {string.Join(", ", allowed)}.");
        }

        element.RejectUnknownFields(allowed);
        return element;
    }

    public static void RejectUnknownFields(this JsonElement body, IReadOnlyList<string> allowed)
    {
        foreach (var property in body.EnumerateObject())
        {
            if (!allowed.Contains(property.Name))
            {
                throw ApiException.BadRequest(InputExcerpt.FormatUnknownName("field", property.Name, allowed));
            }
        }
    }

    public static string? GetOptionalString(this JsonElement body, string name)
    {
        if (!body.TryGetProperty(name, out var property) || property.ValueKind == JsonValueKind.Null)
        {
            return null;
        }

        if (property.ValueKind != JsonValueKind.String)
        {
            throw ApiException.BadRequest($"The field '{name}' must be a string.");
        }

        try
        {
            return property.GetString();
        }
        catch (InvalidOperationException)
        {
            throw ApiException.BadRequest($"The field '{name}' contains an unpaired UTF-16 surrogate. Send valid Unicode text.");
        }
    }

    public static void ValidateValueSize(long bytes)
    {
        if (WriteLimits.FindSizeProblem(bytes) is { } problem)
        {
            throw new ApiException(StatusCodes.Status413PayloadTooLarge, problem);
        }
    }

    /// <summary>Parses JSON strictly. The encoding is UTF-8 unless a byte order mark specifies another.</summary>
    public static JsonElement Parse(ReadOnlyMemory<byte> bytes, string subject = "The body", string example = """{"value":"..."}""")
    {
        // JsonDocument rejects a byte order mark, and would detect invalid UTF-8 too late, when a string is read.
        var text = Utf8.IsValid(bytes.Span) && !bytes.Span.StartsWith(Encoding.UTF8.Preamble)
            ? bytes
            : ConvertToUtf8(bytes.Span, subject, example);
        try
        {
            using var document = JsonDocument.Parse(text, StrictJsonOptions);
            return document.RootElement.Clone();
        }
        catch (Exception problem) when (problem is JsonException or InvalidOperationException)
        {
            // InvalidOperationException indicates an unpaired surrogate in a field name.
            throw JsonErrorDiagnoser.Diagnose(text.Span, subject, example);
        }
    }

    public static Task<ReadOnlyMemory<byte>> ReadBytesAsync(HttpContext http) => ReadBytesAsync(http, RequestBodyDecoder.OpenAsUtf8(http.Request));

    private static ReadOnlyMemory<byte> ConvertToUtf8(ReadOnlySpan<byte> bytes, string subject, string example)
    {
        try
        {
            return Encoding.UTF8.GetBytes(TextDecoding.Decode(bytes));
        }
        catch (TextEncodingException)
        {
            throw JsonErrorDiagnoser.Diagnose(bytes, subject, example);
        }
    }

    private static async Task<ReadOnlyMemory<byte>> ReadValueAsync(HttpContext http, Stream source)
    {
        var bytes = await ReadBytesAsync(http, source);
        ValidateValueSize(bytes.Length);
        return bytes;
    }

    private static async Task<ReadOnlyMemory<byte>> ReadBytesAsync(HttpContext http, Stream source)
    {
        if (http.Request.ContentLength > MaxBodyBytes)
        {
            throw new ApiException(StatusCodes.Status413PayloadTooLarge, TooLargeMessage);
        }

        // Allocate one extra byte so that the end of the body is detected without growing the buffer.
        var declared = (int)(http.Request.ContentLength ?? DefaultBufferBytes);
        var buffer = GC.AllocateUninitializedArray<byte>(Math.Min(declared, MaxInitialBufferBytes) + 1);
        var length = 0;
        while (await source.ReadAsync(buffer.AsMemory(length), http.RequestAborted) is > 0 and var read)
        {
            length += read;
            if (length > MaxBodyBytes)
            {
                throw new ApiException(StatusCodes.Status413PayloadTooLarge, TooLargeMessage);
            }

            if (length == buffer.Length)
            {
                // A compressed or transcoded body can be longer than it declares.
                Array.Resize(ref buffer, length <= declared
                    ? Math.Min(declared + 1, length * MaxGrowthFactor)
                    : Math.Max(length * 2, DefaultBufferBytes));
            }
        }

        // Trim the buffer, because the value may be retained for a long time.
        return buffer.Length - length <= 1 ? buffer.AsMemory(0, length) : buffer.AsSpan(0, length).ToArray();
    }
}
