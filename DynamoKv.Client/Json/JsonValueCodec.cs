using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Converts values to and from stored JSON, and throws instead of losing part of one.</summary>
internal readonly struct JsonValueCodec<T>
{
    private const string MediaType = "application/json";

    private readonly JsonTypeInfo<T> _type;

    // Explicit options are used as given, so only the default options are checked for hidden state.
    private readonly bool _isDefault;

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

        _isDefault = options is null;
        _type = (JsonTypeInfo<T>)(options ?? DefaultJsonOptions.Instance).GetTypeInfo(typeof(T));
    }

    private bool MayHideState => _isDefault && HiddenStateCheck.Applies(_type);

    private JsonDocumentOptions DocumentOptions => new()
    {
        AllowTrailingCommas = _type.Options.AllowTrailingCommas,
        CommentHandling = _type.Options.ReadCommentHandling,
        MaxDepth = _type.Options.MaxDepth,
    };

    public BinaryData Write(T value)
    {
        var json = Serialize(value);
        try
        {
            VerifyRestorable(json);
        }
        catch (Exception error) when (error is NotSupportedException or InvalidOperationException)
        {
            // The type cannot be deserialized at all. Its data is stored, and a read as this type fails visibly.
        }

        return new BinaryData(json, MediaType);
    }

    public T Read(BinaryData stored)
    {
        var json = TrimByteOrderMark(stored);
        VerifyRestorable(json);
        return Deserialize(json);
    }

    /// <summary>Reads one value per sibling, and writes their replacement with all that it leaves unchanged.</summary>
    public BinaryData Update(IReadOnlyList<BinaryData> siblings, Func<IReadOnlyList<T>, T> update, bool discardsUnknown)
    {
        var values = new T[siblings.Count];
        var versions = new (ReadOnlyMemory<byte> Stored, byte[] Baseline)[siblings.Count];
        var isReproduced = true;
        for (var index = 0; index < siblings.Count; index++)
        {
            var stored = TrimByteOrderMark(siblings[index]);
            values[index] = Read(siblings[index]);

            // Serializing can fill a private cache, which the update would then leave outdated.
            versions[index] = (stored, Serialize(_isDefault && !MayHideState ? values[index] : Deserialize(stored)));
            isReproduced &= stored.Span.SequenceEqual(versions[index].Baseline);
        }

        var changed = Write(update(values));
        return isReproduced ? changed : KeepUnchanged(versions, changed, discardsUnknown);
    }

    private static ReadOnlyMemory<byte> TrimByteOrderMark(ReadOnlyMemory<byte> json) =>
        json.Span.StartsWith(Encoding.UTF8.Preamble) ? json[Encoding.UTF8.Preamble.Length..] : json;

    private byte[] Serialize(T value) => JsonSerializer.SerializeToUtf8Bytes(value, _type);

    private T Deserialize(ReadOnlyMemory<byte> json) => JsonSerializer.Deserialize(json.Span, _type)!;

    private JsonElement Parse(ReadOnlyMemory<byte> json) => JsonElement.Parse(json.Span, DocumentOptions);

    private void VerifyRestorable(ReadOnlyMemory<byte> json)
    {
        if (MayHideState)
        {
            HiddenStateCheck.Verify(JsonContracts.Find(_type, typeof(T)), Parse(json));
        }
    }

    private BinaryData KeepUnchanged(
        (ReadOnlyMemory<byte> Stored, byte[] Baseline)[] versions, BinaryData changed, bool discardsUnknown)
    {
        var parsed = new List<StoredJson>();
        foreach (var (stored, baseline) in versions)
        {
            parsed.Add(new StoredJson(Parse(stored), Parse(baseline)));
        }

        // Reference IDs are numbered across the whole document, so its parts cannot be combined.
        var type = _type.Options.ReferenceHandler == ReferenceHandler.Preserve
            ? null
            : Nullable.GetUnderlyingType(typeof(T)) is { } underlying ? JsonContracts.Find(_type, underlying) : _type;
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer, new() { Encoder = _type.Options.Encoder }))
        {
            new UnchangedJsonWriter(writer, typeof(T).Name, discardsUnknown).Write(type, parsed, Parse(changed), "$");
        }

        return new BinaryData(buffer.WrittenMemory, MediaType);
    }
}
