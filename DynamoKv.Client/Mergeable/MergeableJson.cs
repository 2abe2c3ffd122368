using System.Buffers;
using System.Text.Json;

namespace DynamoKv.Client.Mergeable;

/// <summary>Reads and writes the parts of the JSON format that all mergeable types share.</summary>
internal static class MergeableJson
{
    public const string CounterTag = "pn-counter/1";
    public const string SetTag = "or-set/1";
    public const string RegisterTag = "lww-register/1";

    private const int MaxDepth = 128;

    // Each name omits its version, so that it also matches a later format, or a tag whose slash is escaped.
    private static readonly (byte[] Name, string Handle)[] Types =
    [
        ("pn-counter"u8.ToArray(), nameof(SharedCounter)),
        ("or-set"u8.ToArray(), nameof(SharedSet)),
        ("lww-register"u8.ToArray(), "SharedRegister<T>"),
    ];

    private static readonly JsonDocumentOptions Strict =
        new() { AllowDuplicateProperties = false, MaxDepth = MaxDepth };

    public static BinaryData Write(string type, Action<Utf8JsonWriter> writeFields)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer))
        {
            writer.WriteStartObject();
            writer.WriteString("type", type);
            writeFields(writer);
            writer.WriteEndObject();
        }

        return new BinaryData(buffer.WrittenMemory, "application/json");
    }

    /// <summary>Parses an object with exactly these fields. Writing it back would lose any other field.</summary>
    public static T Read<T>(BinaryData json, string type, string[] fields, Func<JsonElement, T> read)
    {
        ArgumentNullException.ThrowIfNull(json);
        try
        {
            using var document = JsonDocument.Parse(json.ToMemory(), Strict);
            var root = document.RootElement;
            Require(
                root.ValueKind == JsonValueKind.Object
                    && root.TryGetProperty("type", out var tag)
                    && tag.ValueKind == JsonValueKind.String
                    && tag.ValueEquals(type),
                $"Expected a JSON object whose 'type' is '{type}'.");
            Require(
                root.GetPropertyCount() == fields.Length + 1 && fields.All(name => root.TryGetProperty(name, out _)),
                $"Expected exactly these fields: type, {string.Join(", ", fields)}.");
            return read(root);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            // JsonElement throws InvalidOperationException for a value of the wrong kind and for invalid Unicode.
            throw new InvalidDataException($"The value is not a valid {type}. {error.Message}", error);
        }
    }

    /// <summary>Refuses to treat a mergeable type as an ordinary document, whose update would destroy it.</summary>
    public static void ThrowIfMergeable(BinaryData json)
    {
        foreach (var (name, handle) in Types)
        {
            // Searching the bytes first spares an ordinary document from being parsed again.
            if (json.ToMemory().Span.IndexOf(name) >= 0 && ReadTypeTag(json) is { } tag
                && tag.StartsWith($"{Encoding.UTF8.GetString(name)}/", StringComparison.Ordinal))
            {
                throw new JsonException(
                    $"The key holds a mergeable type, which an update would overwrite. Change it through a {handle}.");
            }
        }
    }

    /// <summary>Writes a number as a string, because many JSON parsers round numbers above 2^53.</summary>
    public static void WriteNumber(Utf8JsonWriter writer, string name, long number) =>
        writer.WriteString(name, number.ToString(CultureInfo.InvariantCulture));

    public static long ReadNumber(JsonElement json) =>
        json.ValueKind == JsonValueKind.String
            && long.TryParse(json.GetString(), NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw new JsonException("A number must be a string of decimal digits, from 0 to 2^63 - 1.");

    public static string CheckActor(string? actor) =>
        actor is not null && ActorIds.IsValid(actor) ? actor : throw new JsonException(ActorIds.Rule);

    public static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new JsonException(message);
        }
    }

    private static string? ReadTypeTag(BinaryData json)
    {
        try
        {
            var root = JsonElement.Parse(json.ToMemory().Span, new() { MaxDepth = MaxDepth });
            return root.ValueKind == JsonValueKind.Object && root.TryGetProperty("type", out var tag)
                ? tag.ToString()
                : null;
        }
        catch (JsonException)
        {
            return null; // A mergeable type is always strict JSON.
        }
    }
}
