using System.Text.Json;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Http.Bodies;

namespace DynamoKv.Web.Api.Batch;

/// <summary>Reads the JSON of a batch line, and names what is wrong with a line that does not fit.</summary>
internal static class BatchLineParser
{
    private const string Example = """{"op":"put","key":"...","value":"..."}""";

    private static readonly string[] Fields =
        [.. BatchJson.Default.BatchLineRequest.Properties.Select(property => property.Name)];

    /// <summary>Returns the fields of a line, which <see cref="BatchLine"/> then validates.</summary>
    /// <exception cref="ApiException">The line is malformed, or has a field of an unknown name or type.</exception>
    public static BatchLineRequest Parse(ReadOnlyMemory<byte> bytes)
    {
        try
        {
            return JsonSerializer.Deserialize(bytes.Span, BatchJson.Default.BatchLineRequest) ?? ParseByField(bytes);
        }
        catch (Exception problem) when (problem is JsonException or InvalidOperationException)
        {
            // InvalidOperationException indicates an unpaired surrogate in a string.
            return ParseByField(bytes);
        }
    }

    // The serializer is faster, but its errors describe .NET types. These are the checks of an import line.
    private static BatchLineRequest ParseByField(ReadOnlyMemory<byte> bytes)
    {
        var line = RequestBody.Parse(bytes, JsonErrorDiagnoser.LineSubject, Example);
        if (line.ValueKind != JsonValueKind.Object)
        {
            throw ApiException.BadRequest($"The line must be a JSON object such as {Example}.");
        }

        line.RejectUnknownFields(Fields);
        return new BatchLineRequest(
            Op: line.GetOptionalString("op"),
            Key: line.GetOptionalString("key"),
            Value: line.GetOptionalString("value"),
            Context: line.GetOptionalString("context"),
            Encoding: line.GetOptionalString("encoding"),
            ContentType: line.GetOptionalString("content_type"),
            TtlSeconds: (long?)DataEndpoints.ParseTimeToLive(line)?.TotalSeconds,
            IfMatch: line.GetOptionalString("if_match"),
            IfNoneMatch: line.GetOptionalString("if_none_match"));
    }
}
