// The JSON lines of an export and of an import's answer. Names become snake_case.
using System.ComponentModel;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace DynamoKv.Web.Api;

/// <summary>A line of an export, and of an import.</summary>
[Description("siblings are the live versions; several when they are concurrent. An import needs of each only value, and encoding and content_type where they are not utf8 and text; "
    + "expires_at is when the value counts as deleted, where ttl_seconds was given. "
    + "context, exported_at and dot let an import tell what a cluster has written or deleted since.")]
internal sealed record ExportedKey(string Key, IReadOnlyList<ExportedValue> Siblings)
{
    /// <summary>Everything that the versions have seen; left out where it is too long for a context.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Context { get; init; }

    /// <summary>When the key was read, in seconds of the cluster.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? ExportedAt { get; init; }
}

/// <summary>A live version.</summary>
internal sealed record ExportedValue(string Value, string Encoding, string ContentType, double Timestamp)
{
    /// <summary>What the Riak-compatible routes keep beside the value; left out where there is none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Metadata { get; init; }

    /// <summary>The name of the write that made it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Dot { get; init; }

    /// <summary>When it counts as deleted, in seconds of the cluster that wrote it; left out where it stays.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? ExpiresAt { get; init; }
}

/// <summary>The last line of an export that is not whole.</summary>
[Description("The last line where a member stopped answering on the way; the connection is broken after it.")]
internal sealed record ExportBreak(string Error)
{
    /// <summary>Reads such a line; null: it is another, or cut off.</summary>
    public static ExportBreak? Of(string? line) =>
        line is not null && line.StartsWith("{\"error\":", StringComparison.Ordinal) && line.EndsWith('}')
            ? JsonSerializer.Deserialize(line, ApiJson.Default.ExportBreak)
            : null;
}

/// <summary>A line that was not imported.</summary>
internal sealed record ImportProblem(long Line, string? Key, int Status, string Error);

/// <summary>The last line of an import's answer.</summary>
[Description("expired: lines whose every version had outlived its time and was left out. errors_left_out: problems beyond the first 1,000, which are counted in failed but not listed. "
    + "skipped: with overwrite=false, the lines of which nothing was written.")]
internal sealed record ImportSummary(bool Done, long Lines, long Imported, long Expired, long Failed, long ErrorsLeftOut, double Timestamp)
{
    /// <summary>Left out with overwrite=false, which replaces nothing newer.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImportReplacements? Replaced { get; init; }

    /// <summary>Left out where everything is written.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImportSkips? Skipped { get; init; }

    /// <summary>Left out where everything is written.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [Description("Of the imported lines, those of whose keys the cluster knew nothing, where the export is older than its memory "
        + "of deletes or does not say how old it is: what was deleted since is back.")]
    public long? MaybeDeleted { get; init; }
}

/// <summary>Imported lines that took the place of something which their export does not have.</summary>
[Description("newer: it was written or deleted after the export. "
    + "unknown: nobody can tell, as the line has no context, or one of another cluster.")]
internal sealed record ImportReplacements(long Newer, long Unknown);

/// <summary>Lines of which nothing was written, by reason.</summary>
[Description("same: the cluster holds these values already. newer: it holds something written later. "
    + "deleted: the key was deleted later. "
    + "unknown: it holds something, and the line does not say when its value was written.")]
internal sealed record ImportSkips(long Same, long Newer, long Deleted, long Unknown);
