using System.Text.Json;
using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Http.Bodies;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>Parses and validates the JSON of an import line.</summary>
internal static class ImportLineParser
{
    public const string TooLongMessage =
        "The line exceeds the 16 MiB limit. Remove the line from the file, and write each of the key's values in a "
        + "separate request.";

    private static readonly string[] VersionFields = ["value", "encoding", "content_type", "metadata", "timestamp", "dot", "expires_at", "ttl_seconds"];
    private static readonly string[] LineFields = ["key", "context", "exported_at"];

    /// <summary>Parses a line that has either a "siblings" array or a single top-level "value".</summary>
    /// <param name="acceptsDeletes">True to accept an empty array of siblings, which stands for a deleted key.</param>
    public static ImportLine Parse(ReadOnlyMemory<byte> bytes, bool acceptsDeletes = false)
    {
        var line = RequestBody.Parse(bytes, JsonErrorDiagnoser.LineSubject, """{"key":"...","value":"..."}""");
        if (line.ValueKind != JsonValueKind.Object || line.GetOptionalString("key") is not { } name)
        {
            throw ApiException.BadRequest(line.ValueKind == JsonValueKind.Object && line.TryGetProperty("error", out _)
                ? "The export was interrupted at this line, so keys are missing. Create a new export, or delete this "
                    + "line to import the lines before it."
                : "The line must be a JSON object with 'key' and either 'siblings' or 'value'.");
        }

        if (!Key.TryCreate(name, out var key, out var error))
        {
            throw ApiException.BadRequest(error);
        }

        if (!line.TryGetProperty("siblings", out var siblings))
        {
            line.RejectUnknownFields([.. LineFields, .. VersionFields]);
            return Create(key, [ReadVersion(line)], line);
        }

        line.RejectUnknownFields([.. LineFields, "siblings"]);
        var isDelete = acceptsDeletes && siblings.ValueKind == JsonValueKind.Array && siblings.GetArrayLength() == 0;
        return Create(key, isDelete ? [] : ReadVersions(siblings), line);
    }

    private static ImportLine Create(Key key, IReadOnlyList<ImportedVersion> versions, JsonElement line)
    {
        var (context, exportedAt) = (ReadContext(key, line), ReadTimeOrUndated(line, "exported_at"));
        var currentAt = versions.Select(version => version.WrittenAt).Append(exportedAt).Max();
        return new(key, [.. versions.Select(version => version with { CurrentAt = currentAt })])
        {
            Context = context,
            ExportedAt = exportedAt,
        };
    }

    private static CausalContext? ReadContext(Key key, JsonElement line) =>
        line.GetOptionalString("context") is not { } text ? null
        : CausalContext.TryDecodeFor(key, text, out var context, out _) ? context
        : throw ApiException.BadRequest(
            "The field 'context' is invalid for this key. Send the line as it was exported, or omit the context.");

    private static List<ImportedVersion> ReadVersions(JsonElement siblings)
    {
        if (siblings.ValueKind != JsonValueKind.Array || siblings.GetArrayLength() is 0 or > ImportLine.MaxSiblings)
        {
            throw ApiException.BadRequest(
                $"The field 'siblings' must be an array of 1 to {ImportLine.MaxSiblings} objects, each with a "
                + "'value' field.");
        }

        foreach (var sibling in siblings.EnumerateArray().Where(sibling => sibling.ValueKind == JsonValueKind.Object))
        {
            sibling.RejectUnknownFields(VersionFields);
        }

        return [.. siblings.EnumerateArray().Select(ReadVersion)];
    }

    private static ImportedVersion ReadVersion(JsonElement sibling)
    {
        var version = new ImportedVersion(ReadContent(sibling), ReadTime(sibling, "expires_at"))
        {
            Dot = sibling.GetOptionalString("dot") is not { } text ? null
                : Dot.TryParse(text, out var dot) ? dot
                : throw ApiException.BadRequest(
                    $"Invalid dot '{InputExcerpt.Truncate(text)}'. Use the export's format, node/incarnation:counter."),
        };

        // Older releases accepted milliseconds, so backups and exports, whose versions have dots, can contain them.
        return version with
        {
            WrittenAt = version.Dot is null ? ReadTime(sibling, "timestamp") : ReadTimeOrUndated(sibling, "timestamp"),
        };
    }

    private static double? ReadTime(JsonElement json, string name)
    {
        var seconds = ReadSeconds(json, name);
        return seconds >= Instant.MaxSeconds
            ? throw ApiException.BadRequest(
                $"The field '{name}' is 10^11 or more, so it is probably in milliseconds. Specify Unix seconds.")
            : seconds;
    }

    private static double? ReadTimeOrUndated(JsonElement json, string name) =>
        ReadSeconds(json, name) is < Instant.MaxSeconds and var seconds ? seconds : null;

    private static WriteContent ReadContent(JsonElement sibling)
    {
        if (sibling.ValueKind != JsonValueKind.Object || sibling.GetOptionalString("value") is not { } value)
        {
            throw ApiException.BadRequest("Each version requires the field 'value'.");
        }

        var bytes = LineValue.Decode(value, sibling.GetOptionalString("encoding"));
        return new WriteContent(bytes, DataEndpoints.ValidateContentType(sibling.GetOptionalString("content_type") ?? WriteContent.TextContentType))
        {
            // A released node exports the origin along with the other metadata.
            Metadata = ImportOrigin.RemoveFrom(ValidateMetadata(sibling.GetOptionalString("metadata") ?? "")),
            TimeToLive = ReadSeconds(sibling, "ttl_seconds") is { } ttlSeconds ? DataEndpoints.ValidateTimeToLive(ttlSeconds is > 0 and < long.MaxValue ? (long)ttlSeconds : 0) : null,
        };
    }

    private static double? ReadSeconds(JsonElement sibling, string name) => !sibling.TryGetProperty(name, out var number) || number.ValueKind == JsonValueKind.Null ? null
        : number.ValueKind == JsonValueKind.Number && number.TryGetDouble(out var seconds) ? seconds
        : throw ApiException.BadRequest($"The field '{name}' must be a number of seconds.");

    private static string ValidateMetadata(string text) => WriteContent.IsMetadata(text)
        ? text
        : throw ApiException.BadRequest($"The field 'metadata' exceeds the limit of {WriteContent.MaxMetadataBytes:N0} bytes.");
}
