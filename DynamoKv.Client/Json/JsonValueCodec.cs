using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Converts values to and from stored JSON.</summary>
/// <remarks>
/// A read only deserializes. With the default options, a write must read back as the same JSON. An update applies a
/// difference to the stored document, which must then read back as the application's result, with any options.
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

        _type = (options ?? DynamoKvJson.DefaultOptions).GetTypeInfo<T>();
    }

    private JsonDocumentOptions DocumentOptions => new()
    {
        AllowTrailingCommas = _type.Options.AllowTrailingCommas,
        CommentHandling = _type.Options.ReadCommentHandling,
        MaxDepth = _type.Options.MaxDepth,
    };

    private bool ChecksWrites => DefaultConverters.AreIn(_type.Options);

    // Reference IDs are numbered across the whole document, so its parts cannot be combined.
    private JsonTypeInfo? MergedType => _type.Options.ReferenceHandler == ReferenceHandler.Preserve ? null
        : Nullable.GetUnderlyingType(typeof(T)) is { } underlying ? JsonContracts.Find(_type.Options, underlying)
        : _type;

    public BinaryData Write(T value)
    {
        var json = Serialize(value);
        if (ChecksWrites && TryReadBack(json) is { } copy)
        {
            RequireSameJson(value, json, copy);
        }

        return new BinaryData(json, MediaType);
    }

    public T Read(BinaryData stored) => Deserialize(TrimByteOrderMark(stored));

    /// <summary>Reads one value per sibling, and writes their replacement with all that it leaves unchanged.</summary>
    /// <param name="siblings">The stored values, or none for a new key.</param>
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

        // The function can change the values, so their instances are recorded first.
        var tracedType = isReproduced || discardsUnknown ? null : MergedType;
        var read = new List<ValuePart>();
        for (var index = 0; tracedType is not null && index < values.Length; index++)
        {
            read.Add(new ValuePart(tracedType, Parse(versions[index].Baseline), values[index]));
        }

        var result = update(values);
        var changed = Serialize(result);
        var expected = TryReadBack(changed);
        if (expected is null && siblings.Count == 0 && UnreadableTypes.AreIn(_type))
        {
            return new BinaryData(changed, MediaType); // As for a put, a type that can never be read is not checked.
        }

        expected ??= ReadBack(changed); // Reports why the value cannot be read.
        if (ChecksWrites)
        {
            RequireSameJson(result, changed, expected);
        }

        if (isReproduced)
        {
            return new BinaryData(changed, MediaType);
        }

        var parsed = new List<StoredJson>();
        foreach (var (stored, baseline) in versions)
        {
            parsed.Add(new StoredJson(Parse(stored), Parse(baseline), Parse(Serialize(Deserialize(stored)))));
        }

        var origins = ObjectOrigins.Find(read, parsed, Parse(changed), result);
        var chosen = FindChosenSibling(values, result);
        return new BinaryData(KeepUnchanged(parsed, origins, chosen, changed, expected, discardsUnknown), MediaType);
    }

    // A converter can return one shared instance for several siblings, which then identifies none of them.
    private static int? FindChosenSibling(T[] siblings, T result) =>
        siblings.Length > 1 && !typeof(T).IsValueType
        && siblings.Index().Where(one => ReferenceEquals(one.Item, result)).ToList() is [var only]
            ? only.Index
            : null;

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
        return JsonDifferences.Flatten(JsonSerializer.SerializeToElement(value, options.GetTypeInfo<T>()))
            .FirstOrDefault(one => one.Value.ValueKind == JsonValueKind.String
                && one.Value.GetString() is "NaN" or "Infinity" or "-Infinity").Key;
    }

    private T Deserialize(ReadOnlyMemory<byte> json) => (T)TolerantReader.Read(json.Span, _type)!;

    // Returns null if the JSON cannot be deserialized. A put stores it, and a read as this type fails visibly.
    private byte[]? TryReadBack(ReadOnlyMemory<byte> json)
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

    private byte[] ReadBack(ReadOnlyMemory<byte> json)
    {
        try
        {
            return Serialize(Deserialize(json));
        }
        catch (Exception error) when (JsonReadBack.IsReadFailure(error))
        {
            throw new JsonDataLossException(
                $"The update was refused, because {typeof(T).Name} could not read the value at "
                + $"{(error as JsonException)?.Path ?? "$"} afterward. Return a value that its constructor, setters "
                + $"and converters accept. The error was: {error.Message}", error);
        }
    }

    private void RequireSameJson(T value, byte[] json, byte[] copy)
    {
        var differences = json.SequenceEqual(copy)
            ? []
            : JsonDifferences.Find(Parse(json), Parse(Serialize(value)), Parse(copy), _type);
        if (differences.FirstOrDefault() is { } path)
        {
            throw new JsonDataLossException(
                $"The value at {path} of {typeof(T).Name} would not be read back as it was written. Give its "
                + "property a setter, which can be private, or a constructor parameter, and a type that can be "
                + "deserialized. If it need not be stored, mark it with [JsonIgnore].");
        }
    }

    private JsonElement Parse(ReadOnlyMemory<byte> json) => JsonElement.Parse(json.Span, DocumentOptions);

    /// <param name="chosen">The sibling whose own instance the function returned, if any.</param>
    /// <param name="expected">How the changed JSON reads back on its own, as it would with the plain serializer.</param>
    private ReadOnlyMemory<byte> KeepUnchanged(
        List<StoredJson> versions,
        ObjectOrigins? origins,
        int? chosen,
        byte[] changed,
        byte[] expected,
        bool discardsUnknown)
    {
        var merged = Merge(versions, origins, changed, discardsUnknown, readsAlone: false);
        var isCertain = FindUncertainValue(versions, changed, discardsUnknown, readsAlone: false) is null;
        if (isCertain && TryReadBack(merged) is { } copy && FindDifference(changed, expected, copy) is null)
        {
            return merged;
        }

        if (!isCertain && chosen is { } index && versions[index].IsUnchangedIn(Parse(changed)))
        {
            return KeepUnchanged([versions[index]], origins, null, changed, expected, discardsUnknown);
        }

        // If the type migrates what it reads, the stored form of an unchanged value gives the others another meaning.
        // The next attempt writes the new form, so the origin of a migrated value no longer matters.
        if (FindUncertainValue(versions, changed, discardsUnknown, readsAlone: true) is { } uncertain)
        {
            throw new JsonDataLossException(
                $"The update was refused, because different stored values at {uncertain.Path} are read "
                + "as the same value, and the client cannot tell which sibling or list element the result came from. "
                + "Make the property keep the stored value, for example as a string. Otherwise, return one sibling "
                + "unchanged from the merge function, and edit one list element per update without moving it.");
        }

        merged = Merge(versions, origins, changed, discardsUnknown, readsAlone: true);
        return FindDifference(changed, expected, ReadBack(merged)) is { } path
            ? throw new JsonDataLossException(
                $"The update was refused, because the value at {path} of {typeof(T).Name} would not be read back as "
                + "the function returned it. The type reads it differently beside the stored properties that it "
                + "does not write. Set UpdateOptions.DiscardUnknownProperties, or replace the value with PutJsonAsync.")
            : merged;
    }

    private string? FindDifference(byte[] changed, byte[] expected, byte[] actual) => expected.SequenceEqual(actual)
        ? null
        : JsonDifferences.Find(Parse(expected), Parse(ReadBack(changed)), Parse(actual)).FirstOrDefault();

    private StoredLeaf? FindUncertainValue(
        List<StoredJson> versions, byte[] changed, bool discardsUnknown, bool readsAlone)
    {
        var type = MergedType;
        return UncertainOrigins.Find(
            versions.ConvertAll(version => new StoredPart(version, type, "$", discardsUnknown, readsAlone)),
            Parse(changed));
    }

    private ReadOnlyMemory<byte> Merge(
        List<StoredJson> versions, ObjectOrigins? origins, byte[] changed, bool discardsUnknown, bool readsAlone)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer, new() { Encoder = _type.Options.Encoder }))
        {
            new UnchangedJsonWriter(writer, typeof(T).Name, origins, discardsUnknown, readsAlone)
                .WriteDocument(MergedType, versions, origins?.Result ?? Parse(changed));
        }

        return buffer.WrittenMemory;
    }
}
