using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Converts values to and from stored JSON.</summary>
/// <remarks>
/// A read only deserializes. An update applies a difference to the stored document. With the default options, a write
/// must read back as the same JSON.
/// </remarks>
internal readonly struct JsonValueCodec<T>
{
    private const string MediaType = "application/json";

    private readonly JsonTypeInfo<T> _type;

    public JsonValueCodec(JsonTypeInfo<T> jsonTypeInfo)
    {
        ArgumentNullException.ThrowIfNull(jsonTypeInfo);
        _type = jsonTypeInfo;
    }

    /// <param name="options">The application's options, or null for the default options.</param>
    public JsonValueCodec(JsonSerializerOptions? options)
    {
        if (options is { IsReadOnly: false })
        {
            options.MakeReadOnly(populateMissingResolver: true); // The serializer does the same on first use.
        }

        _type = (JsonTypeInfo<T>)(options ?? DynamoKvJson.DefaultOptions).GetTypeInfo(typeof(T));
    }

    private JsonDocumentOptions DocumentOptions => new()
    {
        AllowTrailingCommas = _type.Options.AllowTrailingCommas,
        CommentHandling = _type.Options.ReadCommentHandling,
        MaxDepth = _type.Options.MaxDepth,
    };

    public BinaryData Write(T value)
    {
        var json = Serialize(value);
        if (DefaultConverters.AreIn(_type.Options) && TryReadBack(json) is { } copy && !json.SequenceEqual(copy))
        {
            var differences = JsonDifferences.Find(Parse(json), Parse(Serialize(value)), Parse(copy), _type);
            if (differences.FirstOrDefault() is { } path)
            {
                throw new JsonDataLossException(
                    $"The value at {path} of {typeof(T).Name} would not be read back as it was written. Give its "
                    + "property a setter, which can be private, or a constructor parameter, and a type that can be "
                    + "deserialized. If it need not be stored, mark it with [JsonIgnore].");
            }
        }

        return new BinaryData(json, MediaType);
    }

    public T Read(BinaryData stored) => Deserialize(TrimByteOrderMark(stored));

    /// <summary>Reads one value per sibling, and writes their replacement with all that it leaves unchanged.</summary>
    public BinaryData Update(IReadOnlyList<BinaryData> siblings, Func<IReadOnlyList<T>, T> update, bool discardsUnknown)
    {
        var values = new T[siblings.Count];
        var versions = new (ReadOnlyMemory<byte> Stored, byte[] Baseline)[siblings.Count];
        var isReproduced = true;
        for (var index = 0; index < siblings.Count; index++)
        {
            var stored = TrimByteOrderMark(siblings[index]);
            values[index] = Deserialize(stored);

            // Serializing can fill a private cache, which the update would then leave outdated, so a copy is used.
            versions[index] = (stored, Serialize(Deserialize(stored)));
            isReproduced &= stored.Span.SequenceEqual(versions[index].Baseline);
        }

        var changed = Write(update(values));
        return isReproduced ? changed : KeepUnchanged(versions, changed, discardsUnknown);
    }

    private static ReadOnlyMemory<byte> TrimByteOrderMark(ReadOnlyMemory<byte> json) =>
        json.Span.StartsWith(Encoding.UTF8.Preamble) ? json[Encoding.UTF8.Preamble.Length..] : json;

    private byte[] Serialize(T value)
    {
        try
        {
            return JsonSerializer.SerializeToUtf8Bytes(value, _type);
        }
        catch (ArgumentException error) when (FindNonFiniteNumber(value) is { } path)
        {
            throw new JsonException(
                $"The value at {path} of {typeof(T).Name} is NaN or infinite, which JSON cannot represent. Store "
                + "null instead, or allow named floating-point literals with [JsonNumberHandling].", error);
        }
    }

    // The serializer's exception does not name the member.
    private string? FindNonFiniteNumber(T value)
    {
        var options = new JsonSerializerOptions(_type.Options)
        {
            NumberHandling = JsonNumberHandling.AllowNamedFloatingPointLiterals,
        };
        return JsonDifferences.Flatten(JsonSerializer.SerializeToElement(value, options.GetTypeInfo(typeof(T))))
            .FirstOrDefault(one => one.Value.ValueKind == JsonValueKind.String
                && one.Value.GetString() is "NaN" or "Infinity" or "-Infinity").Key;
    }

    private T Deserialize(ReadOnlyMemory<byte> json) => (T)TolerantReader.Read(json.Span, _type)!;

    // Returns null if the type cannot be deserialized at all. It is stored, and a read as this type fails visibly.
    private byte[]? TryReadBack(byte[] json)
    {
        try
        {
            return Serialize(Deserialize(json));
        }
        catch (Exception error) when (error is not (DroppedMemberGuard.AbstractTypeException or OutOfMemoryException))
        {
            return null;
        }
    }

    private JsonElement Parse(ReadOnlyMemory<byte> json) => JsonElement.Parse(json.Span, DocumentOptions);

    private BinaryData KeepUnchanged(
        (ReadOnlyMemory<byte> Stored, byte[] Baseline)[] versions, BinaryData changed, bool discardsUnknown)
    {
        var parsed = new List<StoredJson>();
        foreach (var (stored, baseline) in versions)
        {
            parsed.Add(new StoredJson(Parse(stored), Parse(baseline), Parse(Serialize(Deserialize(stored)))));
        }

        // Reference IDs are numbered across the whole document, so its parts cannot be combined.
        var type = _type.Options.ReferenceHandler == ReferenceHandler.Preserve ? null
            : Nullable.GetUnderlyingType(typeof(T)) is { } underlying ? JsonContracts.Find(_type.Options, underlying)
            : _type;
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer, new() { Encoder = _type.Options.Encoder }))
        {
            new UnchangedJsonWriter(writer, typeof(T).Name, discardsUnknown).Write(type, parsed, Parse(changed), "$");
        }

        return new BinaryData(buffer.WrittenMemory, MediaType);
    }
}
