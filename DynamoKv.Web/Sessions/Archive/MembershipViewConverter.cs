using System.Text.Json;
using System.Text.Json.Serialization;

namespace DynamoKv.Web.Sessions.Archive;

/// <summary>Serializes a membership view as its canonical member records plus the latest heartbeats.</summary>
internal sealed class MembershipViewConverter : JsonConverter<MembershipView>
{
    public override MembershipView Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var dto = JsonSerializer.Deserialize<MembershipViewDto>(ref reader, options) ?? throw new JsonException("The membership view is missing.");
        try
        {
            var known = MembershipView.Of(MembershipFormat.Decode(dto.Records)).With(dto.Numbers is null ? null : QuorumFormat.Decode(dto.Numbers));
            return dto.Beats.Aggregate(known, (view, heartbeat) => view.With(heartbeat.Node, heartbeat.Pulse));
        }
        catch (FormatException malformed)
        {
            throw new JsonException(malformed.Message, malformed);
        }
    }

    public override void Write(Utf8JsonWriter writer, MembershipView value, JsonSerializerOptions options) => JsonSerializer.Serialize(
        writer, new MembershipViewDto(MembershipFormat.Encode(value), [.. value.Members.Where(member => member.Pulse != default).Select(member => new HeartbeatDto(member.Record.Id, member.Pulse))])
        {
            Numbers = value.Numbers is { Step: > 0 } numbers ? QuorumFormat.Encode(numbers) : null,
        },
        options);

    private sealed record MembershipViewDto(byte[] Records, IReadOnlyList<HeartbeatDto> Beats)
    {
        /// <summary>The encoded N, R and W, or null if they have not changed since the cluster was created.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public byte[]? Numbers { get; init; }
    }

    private sealed record HeartbeatDto(NodeId Node, MemberHeartbeat Pulse);
}
