// A parsed import line and the versions that it contains.
using System.Text.Json;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Http.Bodies;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>A parsed import line: a key and its live versions.</summary>
internal sealed record ImportLine(Key Key, IReadOnlyList<ImportedVersion> Versions)
{
    /// <summary>The key's causal context at the time of the export, or null if the line has none.</summary>
    public CausalContext? Context { get; init; }

    /// <summary>The export time in seconds on the source cluster's clock, or null if not specified.</summary>
    public double? ExportedAt { get; init; }

    /// <summary>True if the line comes from an export or a backup, and false if it is handwritten.</summary>
    public bool IsExported => ExportedAt is not null || Versions.Any(version => version.Dot is not null);

    public const int MaxSiblings = 100;

    /// <summary>The maximum size of a line, which must hold all siblings of a key.</summary>
    public const int MaxBytes = 16 * 1024 * 1024;

    public const string TooLongMessage =
        "The line exceeds the 16 MiB limit. Remove the line from the file, and write each of the key's values in a "
        + "separate request.";

    private static readonly string[] VersionFields = ["value", "encoding", "content_type", "metadata", "timestamp", "dot", "expires_at", "ttl_seconds"];
    private static readonly string[] LineFields = ["key", "context", "exported_at"];

    /// <summary>Parses a line that has either a "siblings" array or a single top-level "value".</summary>
    public static ImportLine Parse(ReadOnlyMemory<byte> bytes)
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
        return Create(key, ReadVersions(siblings), line);
    }

    /// <summary>Returns the latest write time that is not in the future, and so did not come from a wrong clock.</summary>
    public double? GetLatestWriteTime(Instant now) =>
        Versions.Max(version => version.WrittenAt <= ApiDtoMapper.ToSeconds(now) ? version.WrittenAt : null);

    /// <summary>Returns true if the line is not known to be newer than every delete that has been reaped.</summary>
    /// <param name="reapedUntil">The time of the newest reaped delete in seconds, or null if there is none.</param>
    public bool MayPredateReapedDelete(double? reapedUntil) => reapedUntil is not null && !(ExportedAt > reapedUntil);

    /// <summary>Returns the unexpired versions, each with its origin and its remaining time to live.</summary>
    public List<WriteContent> GetContentsAt(Instant now) =>
        [.. Versions.Select(version => version.GetContentAt(now)).OfType<WriteContent>()];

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
        if (siblings.ValueKind != JsonValueKind.Array || siblings.GetArrayLength() is 0 or > MaxSiblings)
        {
            throw ApiException.BadRequest(
                $"The field 'siblings' must be an array of 1 to {MaxSiblings} objects, each with a 'value' field.");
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
        return seconds >= ApiDtoMapper.MaxSeconds
            ? throw ApiException.BadRequest(
                $"The field '{name}' is 10^11 or more, so it is probably in milliseconds. Specify Unix seconds.")
            : seconds;
    }

    private static double? ReadTimeOrUndated(JsonElement json, string name) =>
        ReadSeconds(json, name) is < ApiDtoMapper.MaxSeconds and var seconds ? seconds : null;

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

/// <summary>One version of a key in an import line.</summary>
/// <param name="ExpiresAt">The expiration time in seconds, or null to use the content's time to live.</param>
internal readonly record struct ImportedVersion(WriteContent Content, double? ExpiresAt)
{
    /// <summary>The write time in seconds on the source cluster's clock, or null if not specified.</summary>
    public double? WrittenAt { get; init; }

    /// <summary>The dot of the write that created the version, or null if not specified.</summary>
    public Dot? Dot { get; init; }

    /// <summary>The latest write or export time in the version's line, or null if the line has none.</summary>
    public double? CurrentAt { get; init; }

    /// <summary>Returns true if the expiry is later than the longest time to live allows.</summary>
    public bool IsShortenedAt(Instant now) => ExpiresAt > ApiDtoMapper.ToSeconds(now + WriteContent.MaxTimeToLive);

    public bool IsExpiredAt(Instant now) => ExpiresAt <= ApiDtoMapper.ToSeconds(now);

    /// <summary>Returns the content with its origin and remaining time to live, or null if it has expired.</summary>
    public WriteContent? GetContentAt(Instant now)
    {
        var content = WrittenAt is { } writtenAt
            ? new ImportOrigin(writtenAt, CurrentAt ?? writtenAt, Dot).AddTo(Content)
            : Content;
        if (ExpiresAt is not { } due)
        {
            return content;
        }

        var seconds = Math.Min(due - ApiDtoMapper.ToSeconds(now), WriteContent.MaxTimeToLive.TotalSeconds);
        return IsExpiredAt(now) ? null : content with { TimeToLive = TimeSpan.FromSeconds(seconds) };
    }
}
