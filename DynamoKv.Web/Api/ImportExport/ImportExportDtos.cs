// The NDJSON lines of exports and import responses. Property names are serialized in snake_case.
using System.ComponentModel;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>One line of an export or import: a key and its live versions.</summary>
[Description(
    "The siblings field lists the key's live versions. There is more than one if the key has concurrent versions. "
    + "For each version, an import requires only the 'value' field, plus encoding and content_type if the value is "
    + "not UTF-8 text. expires_at is the expiration time of a value that has a time to live. An import uses context, "
    + "exported_at and dot to detect writes and deletes made since the export.")]
internal sealed record ExportedKey(string Key, IReadOnlyList<ExportedValue> Siblings)
{
    /// <summary>The key's vector clock, if it fits in a context, and the <see cref="ExportPosition"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Context { get; init; }

    /// <summary>The time at which the key was exported, in seconds on the cluster's clock.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? ExportedAt { get; init; }
}

/// <summary>A live version of an exported key.</summary>
internal sealed record ExportedValue(string Value, string Encoding, string ContentType, double Timestamp)
{
    /// <summary>Metadata stored with the value by the Riak-compatible routes. Omitted if there is none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Metadata { get; init; }

    /// <summary>The identifier of the write that created this version.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Dot { get; init; }

    /// <summary>
    /// The time at which the value expires, in seconds on the source cluster's clock. Omitted if the value has no time to live.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? ExpiresAt { get; init; }
}

/// <summary>The last line of an incomplete export.</summary>
[Description(
    "This line is sent if a member stops responding during the export. The server then aborts the connection. It is "
    + "also the only line of a partial export that found no keys.")]
internal sealed record ExportErrorLine(string Error)
{
    /// <summary>Parses an export error line. Returns null for any other line or a truncated line.</summary>
    public static ExportErrorLine? ParseOrNull(string? line) =>
        line is not null && line.StartsWith("{\"error\":", StringComparison.Ordinal) && line.EndsWith('}')
            ? JsonSerializer.Deserialize(line, ApiJson.Default.ExportErrorLine)
            : null;
}

/// <summary>A line that could not be imported, and the reason.</summary>
internal sealed record ImportProblem(long Line, string? Key, int Status, string Error);

/// <summary>A key that an import would change, as listed by a dry run.</summary>
[Description(
    "The 'state' field says what has happened to the key in the cluster: 'overwritten', 'deleted' (or expired), "
    + "'missing' if it has no tombstone either, or with overwrite=false, 'outdated' if the import would update it, or "
    + "'sibling' if the import would add a sibling. With source_deletes=apply, 'to_delete' marks a key that the "
    + "import would delete, and 'unrecorded' a copy whose delete the source may have reaped. "
    + "changed_at is the time of its latest version, in seconds on the cluster's clock.")]
internal sealed record ImportChange(string Key, string State, double? ChangedAt)
{
    public const string Overwritten = "overwritten";
    public const string Deleted = "deleted";
    public const string Missing = "missing";
    public const string Outdated = "outdated";
    public const string Sibling = "sibling";
    public const string ToDelete = "to_delete";
    public const string Unrecorded = "unrecorded";
}

/// <summary>A key that an import with changed_from and list_skipped did not restore.</summary>
[Description(
    "The 'skipped_because' field is 'before', 'after' or 'missing' as in the summary, 'expired' if the imported values "
    + "have expired, or 'failed' if the line had an error. A response lists up to 10,000 such keys.")]
internal sealed record ImportSkip(string Key, string SkippedBecause)
{
    public const string Before = "before";
    public const string After = "after";
    public const string Missing = "missing";
    public const string Expired = "expired";
    public const string Failed = "failed";
}

/// <summary>The summary line at the end of an import response.</summary>
[Description(
    "The 'expired' field is the number of lines that were skipped because all their versions had expired. "
    + "errors_left_out is the number of errors beyond the first 1,000, which are counted in 'failed' but not listed. "
    + "The 'skipped' field counts the lines that were not written because of overwrite=false.")]
internal sealed record ImportSummary(bool Done, long Lines, long Imported, long Expired, long Failed, long ErrorsLeftOut, double Timestamp)
{
    /// <summary>Counts of lines that overwrote newer or possibly newer data. Present only with overwrite=true.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImportReplacements? Replaced { get; init; }

    /// <summary>Counts of skipped lines, by reason. Present only with overwrite=false.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImportSkips? Skipped { get; init; }

    /// <summary>The part of <see cref="ImportSkips.Deleted"/> that has no tombstone.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [Description(
        "The number of exported keys that were not written because the cluster has no record of them, and has reaped "
        + "the tombstone of a later delete. They count in skipped.deleted, and make 'done' false. To write them, "
        + "specify deleted_keys_may_return=true.")]
    public long? Withheld { get; init; }

    /// <summary>Counts of the lines that the period did not select. Present only with changed_from.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImportUnselected? Unselected { get; init; }

    /// <summary>
    /// The number of imported keys that may have been deleted after the export was taken. Present only with
    /// overwrite=false or changed_from.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [Description(
        "The number of imported keys that may have been deleted since the export. If the cluster has reaped the "
        + "tombstone of a later delete, every imported key that it has no record of is counted.")]
    public long? MaybeDeleted { get; init; }

    /// <summary>
    /// The number of imported keys that also keep a value of the cluster as a sibling. Present only with overwrite=false.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Siblings { get; init; }

    /// <summary>Present only with source_deletes, and in a dry run without lines.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImportDeletes? SourceDeletes { get; init; }

    /// <summary>The number of imported keys whose expiry was shortened to the limit. Omitted if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Shortened { get; init; }

    /// <summary>True if lines of an export are missing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    [Description(
        "True if the request had only some of an export's lines, or a partial export. This makes 'done' false, unless "
        + $"the request has the {ImportPartHeader.Name} header. The field is omitted if it is false.")]
    public bool MissingLines { get; init; }

    /// <summary>True unless a real cluster is known to be empty. Present only in a dry run without lines.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? HasKeys { get; init; }

    /// <summary>True if nothing was written. Present only with dry_run=true.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? DryRun { get; init; }

    /// <summary>The number of keys beyond the first 10,000 that a dry run would change but does not list.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? ChangesLeftOut { get; init; }

    /// <summary>The identity of a real cluster, as in its backups. Present only with dry_run=true.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Cluster { get; init; }

    /// <summary>The time of the newest reaped delete, if there is one. Present only with dry_run=true.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? ReapedUntil { get; init; }
}

/// <summary>Counts of the cluster's live keys that the source has deleted or let expire.</summary>
[Description(
    "Both fields count keys that were live in this cluster, but deleted or expired in the source. 'applied' counts "
    + "those that the import deleted, and 'kept' the others.")]
internal sealed record ImportDeletes(long Applied, long Kept)
{
    /// <summary>Present only if the import had lines for keys that the source has no record of.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [Description(
        "The number of keys that stay as copies from an import, although the source may have reaped their deletes.")]
    public long? Unrecorded { get; init; }
}

/// <summary>Counts of lines that an import with changed_from did not write, by reason.</summary>
[Description(
    "'same' means that the cluster already has the values. 'before' means that the key has a version from before the "
    + "period. 'after' means that the key was written or deleted after the period. 'missing' means that the key has "
    + "neither a value nor a tombstone, so the time of its deletion is unknown.")]
internal sealed record ImportUnselected(long Same, long Before, long After, long Missing);

/// <summary>Counts of imported lines that overwrote data missing from the export.</summary>
[Description(
    "The 'newer' field counts keys that were written or deleted after the export. The 'unknown' field counts lines "
    + "that may be either older or newer than the stored data, because they have no context or a context from another "
    + "cluster.")]
internal sealed record ImportReplacements(long Newer, long Unknown);

/// <summary>Counts of lines that were not written, by reason.</summary>
[Description(
    "Each field counts the lines skipped for one reason. 'same' means that the cluster already has the values. "
    + "'newer' means that the cluster has a newer value. 'deleted' means that the key was deleted or expired after the "
    + "exported value was written. 'unknown' means that the key has a value or a tombstone, and the line does not "
    + "specify when its value was written, or is dated in the future.")]
internal sealed record ImportSkips(long Same, long Newer, long Deleted, long Unknown);
