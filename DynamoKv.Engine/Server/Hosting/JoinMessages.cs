// The messages that a joining node exchanges with a seed node.
using System.Text.Json;
using System.Text.Json.Serialization;

namespace DynamoKv.Engine.Hosting;

/// <summary>A node's request to join the cluster.</summary>
/// <param name="Node">The joining node's ID, which must match the authenticated sender.</param>
/// <param name="Tokens">The number of tokens that the node will own.</param>
/// <param name="Rack">The node's failure domain, or null if unknown.</param>
internal sealed record JoinRequest(string Node, string Address, int Tokens, string? Rack = null)
{
    /// <summary>The subject that routes a peer request to the join handler.</summary>
    public const string Subject = "join";

    /// <summary>Serializes the request as JSON, so that later versions can add fields.</summary>
    public byte[] Encode() => JsonSerializer.SerializeToUtf8Bytes(this, JoinJsonContext.Default.JoinRequest);

    /// <summary>Parses a join request. Returns null if it is malformed or has an invalid node ID.</summary>
    public static JoinRequest? Decode(ReadOnlySpan<byte> bytes) =>
        JoinJsonContext.DeserializeOrNull(bytes, JoinJsonContext.Default.JoinRequest) is { Address: not null } question && NodeId.TryParse(question.Node, out _)
            ? question
            : null;
}

/// <summary>A seed node's decision on a join request.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<JoinOutcome>))]
internal enum JoinOutcome
{
    /// <summary>The join was committed. The node learns the new membership through gossip.</summary>
    Accepted,

    /// <summary>The join is not possible yet. The node should retry.</summary>
    Wait,

    /// <summary>The join was rejected and cannot succeed until an administrator intervenes.</summary>
    Refused,
}

/// <summary>A seed node's response to a join request, with a human-readable explanation.</summary>
internal sealed record JoinResponse(JoinOutcome Outcome, string Sentence)
{
    public byte[] Encode() => JsonSerializer.SerializeToUtf8Bytes(this, JoinJsonContext.Default.JoinResponse);

    /// <summary>Parses a join response. Returns null if it is malformed.</summary>
    public static JoinResponse? Decode(ReadOnlySpan<byte> bytes) => JoinJsonContext.DeserializeOrNull(bytes, JoinJsonContext.Default.JoinResponse);
}

/// <summary>Source-generated JSON serialization for join requests and responses.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(JoinRequest))]
[JsonSerializable(typeof(JoinResponse))]
internal sealed partial class JoinJsonContext : JsonSerializerContext
{
    public static T? DeserializeOrNull<T>(ReadOnlySpan<byte> bytes, System.Text.Json.Serialization.Metadata.JsonTypeInfo<T> type)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize(bytes, type);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
