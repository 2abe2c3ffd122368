// JSON converters for versions, vector clocks, causal contexts and written values.
using System.Text.Json;
using System.Text.Json.Serialization;

namespace DynamoKv.Web.Sessions.Serialization;

/// <summary>Serializes a sibling set as its canonical binary encoding in Base64.</summary>
internal sealed class SiblingSetConverter : JsonConverter<SiblingSet>
{
    public override SiblingSet Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        try
        {
            return SiblingSet.Decode(reader.GetBytesFromBase64());
        }
        catch (FormatException malformed)
        {
            throw new JsonException(malformed.Message, malformed);
        }
    }

    public override void Write(Utf8JsonWriter writer, SiblingSet value, JsonSerializerOptions options) =>
        writer.WriteBase64StringValue(value.Encode());
}

/// <summary>Serializes a vector clock as an array of its entries.</summary>
internal sealed class VectorClockConverter : JsonConverter<VectorClock>
{
    public override VectorClock Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        try
        {
            return VectorClock.Of(JsonSerializer.Deserialize<List<ClockEntry>>(ref reader, options) ?? []);
        }
        catch (ArgumentException malformed)
        {
            throw new JsonException(malformed.Message, malformed);
        }
    }

    public override void Write(Utf8JsonWriter writer, VectorClock value, JsonSerializerOptions options) =>
        JsonSerializer.Serialize(writer, value.Entries.ToList(), options);
}

/// <summary>Serializes a causal context field by field, because its text form has a size limit.</summary>
internal sealed class CausalContextConverter : JsonConverter<CausalContext>
{
    public override CausalContext Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var dto = JsonSerializer.Deserialize<CausalContextDto>(ref reader, options);
        return dto is { Clock: not null } ? new CausalContext(dto.Clock, dto.Fastest) : throw new JsonException("The causal context has no vector clock.");
    }

    public override void Write(Utf8JsonWriter writer, CausalContext value, JsonSerializerOptions options) =>
        JsonSerializer.Serialize(writer, new CausalContextDto(value.Clock, value.FastestReplica), options);

    private sealed record CausalContextDto(VectorClock Clock, NodeId? Fastest);
}

/// <summary>Serializes the value, content type, TTL and metadata of a write.</summary>
internal sealed class WriteContentConverter : JsonConverter<WriteContent>
{
    public override WriteContent Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var dto = JsonSerializer.Deserialize<WriteContentDto>(ref reader, options);
        try
        {
            return dto is { Type: not null }
                ? new WriteContent(dto.Value, dto.Type) { TimeToLive = dto.Life, Metadata = dto.Metadata ?? "" }
                : throw new JsonException("The value has no content type.");
        }
        catch (ArgumentException malformed)
        {
            throw new JsonException(malformed.Message, malformed);
        }
    }

    public override void Write(Utf8JsonWriter writer, WriteContent value, JsonSerializerOptions options) =>
        JsonSerializer.Serialize(writer, new WriteContentDto(value.Value, value.ContentType, value.TimeToLive, value.Metadata), options);

    private sealed record WriteContentDto(ReadOnlyMemory<byte> Value, string Type, TimeSpan? Life, string? Metadata);
}
