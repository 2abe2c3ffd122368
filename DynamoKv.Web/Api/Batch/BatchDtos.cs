// The JSON types for batch requests and responses. Property names are serialized in snake_case.
using System.ComponentModel;
using System.Text.Json.Serialization;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Http.Bodies;

namespace DynamoKv.Web.Api.Batch;

/// <summary>A line of a batch request as the client sent it, before validation.</summary>
internal sealed record BatchLineRequest(
    string? Op, string? Key, string? Value, string? Context, string? Encoding, string? ContentType, long? TtlSeconds, string? IfMatch, string? IfNoneMatch);

/// <summary>The result of one operation in a batch.</summary>
[Description(
    "Results are in request order. The status field is the HTTP status that the operation would return as a single "
    + "request. Fields that do not apply are omitted. A get that finds one value returns value, encoding, "
    + "content_type, content_encoding, timestamp, expires_at and etag. A get that finds several (status 300) returns "
    + "siblings. A put returns new_etag, unless the key has siblings. A failed operation returns error. A put that "
    + "stored an empty value with a TTL returns a warning in message.")]
internal sealed record BatchAnswer(
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Op,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Key,
    int Status)
{
    public string? Value { get; init; }

    public string? Encoding { get; init; }

    public string? ContentType { get; init; }

    public string? ContentEncoding { get; init; }

    public double? Timestamp { get; init; }

    public double? ExpiresAt { get; init; }

    public string? Context { get; init; }

    public IReadOnlyList<SiblingInfo>? Siblings { get; init; }

    /// <summary>The ETag returned by a get, for use with if_match.</summary>
    public string? Etag { get; init; }

    /// <summary>The ETag returned by a put, for use with if_match.</summary>
    public string? NewEtag { get; init; }

    public string? Error { get; init; }

    /// <summary>A warning about a likely mistake in a successful put.</summary>
    public string? Message { get; init; }

    /// <summary>
    /// "no" if a write that failed with a 5xx status was not applied and never will be. Otherwise, the field is
    /// omitted, and the outcome of such a write is unknown.
    /// </summary>
    public string? Applied { get; init; }
}

/// <summary>Source-generated JSON serialization for batch lines.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    AllowDuplicateProperties = false,
    MaxDepth = RequestBody.MaxDepth)]
[JsonSerializable(typeof(BatchLineRequest))]
[JsonSerializable(typeof(BatchAnswer))]
internal sealed partial class BatchJson : JsonSerializerContext;
