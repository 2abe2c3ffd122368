using System.Text.Json;

namespace DynamoKv.Client;

/// <summary>One live version of a key.</summary>
/// <param name="Value">The value. Its <see cref="BinaryData.MediaType"/> is the stored content type.</param>
public sealed record StoredSibling(BinaryData Value)
{
    /// <summary>The time of the write on its coordinator's clock.</summary>
    public DateTimeOffset? WrittenAt { get; init; }

    /// <summary>The time at which the value expires, or null if it has no TTL.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }

    /// <summary>The JSON options of the client that read this version, or null for the default options.</summary>
    internal JsonSerializerOptions? SerializerOptions { get; init; }
}
