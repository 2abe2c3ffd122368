using System.Buffers;
using System.Text.Json;
using System.Text.Unicode;

namespace DynamoKv.Web.Api;

/// <summary>Reads bodies that may be too large or malformed.</summary>
internal static class RequestBody
{
    /// <summary>The largest value, in bytes.</summary>
    public const int MaxValueBytes = 1024 * 1024;

    /// <summary>
    /// The largest body, in bytes: a value whose text is escaped in JSON needs more than its own size.
    /// </summary>
    public const int MaxBodyBytes = 4 * 1024 * 1024;

    /// <summary>How deep JSON may be nested.</summary>
    public const int MaxDepth = 16;

    public const string TooLargeSentence = "The request body exceeds the 4 MiB limit. A value can be at most 1 MiB.";

    // A length that is only declared gets no more room than this.
    private const int MostRoomAhead = 128 * 1024;

    private static readonly JsonDocumentOptions Strict = new() { MaxDepth = MaxDepth, AllowDuplicateProperties = false };

    /// <summary>True for application/json, with any parameters.</summary>
    public static bool IsJson(HttpRequest request) =>
        request.ContentType?.Split(';')[0].Trim().Equals("application/json", StringComparison.OrdinalIgnoreCase) == true;

    /// <summary>The raw bytes of a value, in no coding and in the charset that they were sent in.</summary>
    public static Task<ReadOnlyMemory<byte>> ReadValueAsync(HttpContext http) => ReadValueAsync(http, BodyDeclaration.Decoded(http.Request));

    /// <summary>The raw bytes of a value as they were sent, in whatever coding.</summary>
    public static Task<ReadOnlyMemory<byte>> ReadCodedValueAsync(HttpContext http) => ReadValueAsync(http, BodyDeclaration.Whole(http.Request));

    /// <summary>A JSON object with only the named properties.</summary>
    public static async Task<JsonElement> ReadObjectAsync(HttpContext http, params string[] allowed)
    {
        return Known(Parse(await ReadBytesAsync(http)), allowed);
    }

    /// <summary>The element, if it is an object with only the named properties.</summary>
    public static JsonElement Known(JsonElement element, params string[] allowed)
    {
        if (element.ValueKind != JsonValueKind.Object)
        {
            throw ApiException.BadRequest(
                $"The request body must be a JSON object. Allowed fields: {string.Join(", ", allowed)}.");
        }

        foreach (var property in element.EnumerateObject())
        {
            if (!allowed.Contains(property.Name))
            {
                throw ApiException.BadRequest(Shown.Unknown("field", property.Name, allowed));
            }
        }

        return element;
    }

    /// <summary>A text property; null when absent or null.</summary>
    public static string? Text(this JsonElement body, string name)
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

    public static void RefuseLargeValue(long bytes)
    {
        if (bytes > MaxValueBytes)
        {
            throw new ApiException(StatusCodes.Status413PayloadTooLarge,
                $"The value is {bytes:N0} bytes long. The limit is {MaxValueBytes:N0} bytes (1 MiB).");
        }
    }

    /// <summary>Parses JSON strictly: UTF-8, or what its byte order mark says.</summary>
    public static JsonElement Parse(ReadOnlyMemory<byte> bytes, string what = "The body", string example = """{"value":"..."}""")
    {
        var text = TextDecoding.ToUtf8(bytes);
        if (!Utf8.IsValid(text.Span))
        {
            throw JsonProblem.In(text.Span, what, example); // JSON is read without a look into its texts: a byte of another encoding would be found too late
        }

        try
        {
            using var document = JsonDocument.Parse(text, Strict);
            return document.RootElement.Clone();
        }
        catch (JsonException)
        {
            throw JsonProblem.In(text.Span, what, example);
        }
    }

    /// <summary>All bytes of a text.</summary>
    public static Task<ReadOnlyMemory<byte>> ReadBytesAsync(HttpContext http) => ReadBytesAsync(http, BodyDeclaration.Text(http.Request));

    private static async Task<ReadOnlyMemory<byte>> ReadValueAsync(HttpContext http, Stream from)
    {
        var bytes = await ReadBytesAsync(http, from);
        RefuseLargeValue(bytes.Length);
        return bytes;
    }

    private static async Task<ReadOnlyMemory<byte>> ReadBytesAsync(HttpContext http, Stream from)
    {
        if (http.Request.ContentLength > MaxBodyBytes)
        {
            throw new ApiException(StatusCodes.Status413PayloadTooLarge, TooLargeSentence);
        }

        // One byte more than is declared, so that the end is seen without growing.
        var body = new ArrayBufferWriter<byte>((int)Math.Min(http.Request.ContentLength ?? 1024, MostRoomAhead) + 1);
        while (await from.ReadAsync(body.GetMemory(), http.RequestAborted) is > 0 and var read)
        {
            body.Advance(read);
            if (body.WrittenCount > MaxBodyBytes)
            {
                throw new ApiException(StatusCodes.Status413PayloadTooLarge, TooLargeSentence);
            }
        }

        return body.FreeCapacity <= 1 ? body.WrittenMemory : body.WrittenSpan.ToArray(); // a value may be kept for long
    }
}
