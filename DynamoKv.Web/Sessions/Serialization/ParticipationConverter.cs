// Converts the lists of replicas that took part in an operation to and from JSON.
using System.Text.Json;
using System.Text.Json.Serialization;

namespace DynamoKv.Web.Sessions.Serialization;

internal sealed class ParticipationConverter : JsonConverter<Participation>
{
    public override Participation Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var dto = JsonSerializer.Deserialize<ParticipationDto>(ref reader, options) ?? throw new JsonException("The list of participating replicas is missing.");
        return new Participation(EmptyIfDefault(dto.Asked), EmptyIfDefault(dto.Succeeded), EmptyIfDefault(dto.Failed), EmptyIfDefault(dto.Silent), dto.Required).WithHinted(EmptyIfDefault(dto.Hinted));
    }

    public override void Write(Utf8JsonWriter writer, Participation value, JsonSerializerOptions options) => JsonSerializer.Serialize(
        writer, new ParticipationDto(value.Asked, value.Succeeded, value.Failed, value.Silent, value.Required, value.Hinted), options);

    private static ImmutableArray<T> EmptyIfDefault<T>(ImmutableArray<T> items) => items.IsDefault ? [] : items;

    private sealed record ParticipationDto(
        ImmutableArray<NodeId> Asked, ImmutableArray<NodeId> Succeeded, ImmutableArray<NodeId> Failed, ImmutableArray<NodeId> Silent, int Required,
        ImmutableArray<FallbackReplica> Hinted);
}
