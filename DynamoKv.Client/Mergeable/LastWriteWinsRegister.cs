using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using DynamoKv.Client.Json;

namespace DynamoKv.Client.Mergeable;

/// <summary>An immutable register whose merge keeps the write with the greatest timestamp, and then actor.</summary>
/// <remarks>To store a register in a key, use <see cref="SharedRegister{T}"/>.</remarks>
/// <typeparam name="T">The type of the value, which is stored as JSON.</typeparam>
public sealed class LastWriteWinsRegister<T> : IMergeableState<LastWriteWinsRegister<T>>
{
    private const string TypeTag = MergeableJson.RegisterTag;

    private readonly JsonSerializerOptions? _serializerOptions;
    private readonly long _timestamp;
    private readonly string? _actor;

    // The original text keeps fields that T lacks, and callers cannot mutate it.
    private readonly string _valueJson;

    /// <summary>Creates a register that has never been set.</summary>
    /// <param name="serializerOptions">The options for the value's JSON. Default: the client's default options.</param>
    public LastWriteWinsRegister(JsonSerializerOptions? serializerOptions = null)
        : this(serializerOptions, 0, null, "null")
    {
    }

    private LastWriteWinsRegister(JsonSerializerOptions? options, long timestamp, string? actor, string valueJson) =>
        (_serializerOptions, _timestamp, _actor, _valueJson) = (options, timestamp, actor, valueJson);

    /// <summary>True if the register has been set, even to null.</summary>
    public bool HasValue => _actor is not null;

    /// <summary>A copy of the value, or the default value of its type if the register has never been set.</summary>
    /// <exception cref="JsonException">The stored value cannot be read as this type.</exception>
    public T? Value => HasValue ? new JsonValueCodec<T>(_serializerOptions).Read(new(_valueJson)) : default;

    /// <summary>Parses the JSON that <see cref="ToJson"/> returns.</summary>
    /// <exception cref="InvalidDataException">The data is not a register with a value of this type.</exception>
    [SuppressMessage("Design", "CA1000", Justification = "The caller must name the value's type in any case.")]
    public static LastWriteWinsRegister<T> FromJson(BinaryData json, JsonSerializerOptions? serializerOptions = null) =>
        MergeableJson.Read(
            json,
            TypeTag,
            ["timestamp", "actor", "value"],
            root => Read(root, serializerOptions));

    /// <summary>Returns a register with a new value, which supersedes this one even if the clock is behind.</summary>
    /// <param name="actor">The writer's ID.</param>
    /// <param name="value">The new value.</param>
    /// <param name="now">The current time on the writer's clock.</param>
    /// <exception cref="ArgumentException">The value cannot be read back from its JSON.</exception>
    /// <exception cref="JsonException">Part of the value would be lost.</exception>
    public LastWriteWinsRegister<T> Set(string actor, T value, DateTimeOffset now)
    {
        ActorIds.Validate(actor);
        var json = new JsonValueCodec<T>(_serializerOptions).Write(value).ToString();
        var microseconds = (now - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;
        var written = new LastWriteWinsRegister<T>(_serializerOptions, Math.Max(microseconds, 1), actor, json);
        try
        {
            // Storing an unreadable value would make every later read and write of the key fail.
            return FromJson(written.ToJson(), _serializerOptions).MovePast(this);
        }
        catch (InvalidDataException error)
        {
            throw new ArgumentException("The value cannot be read back from its JSON.", nameof(value), error);
        }
    }

    /// <summary>Returns the register with the later write.</summary>
    public LastWriteWinsRegister<T> Merge(LastWriteWinsRegister<T> other)
    {
        ArgumentNullException.ThrowIfNull(other);
        var order = _timestamp.CompareTo(other._timestamp);
        order = order != 0 ? order : string.CompareOrdinal(_actor, other._actor);

        // Only a reused actor ID can tie. Comparing the values keeps the merge commutative even then.
        order = order != 0 ? order : string.CompareOrdinal(_valueJson, other._valueJson);
        return order >= 0 ? this : other;
    }

    /// <summary>Returns the register in its stored format.</summary>
    public BinaryData ToJson() => MergeableJson.Write(TypeTag, writer =>
    {
        MergeableJson.WriteNumber(writer, "timestamp", _timestamp);
        writer.WriteString("actor", _actor);
        writer.WritePropertyName("value");
        writer.WriteRawValue(_valueJson, skipInputValidation: true);
    });

    bool IMergeableState<LastWriteWinsRegister<T>>.SharesHistoryWith(LastWriteWinsRegister<T> other) =>
        HasValue && _timestamp >= other._timestamp;

    bool IMergeableState<LastWriteWinsRegister<T>>.IsAheadOf(LastWriteWinsRegister<T> other, string actor) => false;

    /// <summary>Makes this write as an actor. It supersedes the observed write and the actor's own writes.</summary>
    internal LastWriteWinsRegister<T> ApplyTo(
        LastWriteWinsRegister<T> current, string actor, LastWriteWinsRegister<T> observed) => current.Merge(
            new LastWriteWinsRegister<T>(_serializerOptions, _timestamp, actor, _valueJson)
                .MovePast(current._actor == actor ? current : observed));

    /// <summary>Returns this write with a timestamp that is greater than that of an observed write.</summary>
    private LastWriteWinsRegister<T> MovePast(LastWriteWinsRegister<T> observed) =>
        new(_serializerOptions, Math.Max(_timestamp, checked(observed._timestamp + 1)), _actor, _valueJson);

    private static LastWriteWinsRegister<T> Read(JsonElement root, JsonSerializerOptions? options)
    {
        var timestamp = MergeableJson.ReadNumber(root.GetProperty("timestamp"));
        var actor = root.GetProperty("actor").GetString();
        var value = root.GetProperty("value");
        if (timestamp == 0)
        {
            MergeableJson.Require(
                actor is null && value.ValueKind == JsonValueKind.Null,
                "If the timestamp is 0, the actor and the value must be null.");
            return new(options);
        }

        var register =
            new LastWriteWinsRegister<T>(options, timestamp, MergeableJson.CheckActor(actor), value.GetRawText());
        try
        {
            _ = register.Value;
        }
        catch (JsonDataLossException)
        {
            // The register keeps its stored text, and can still be merged or set. Only reading its value fails.
        }

        return register;
    }
}
