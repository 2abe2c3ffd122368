using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>Defines the query parameters of an import, and selects its mode from them.</summary>
internal static class ImportParameters
{
    public const string CountDeletes = "count";
    public const string ApplyDeletes = "apply";

    public static readonly QueryParameter Overwrite = new(
        "overwrite", ApiValueKind.Flag,
        "Whether the import overwrites keys that have been updated or deleted since the export. Default: false, "
        + "or true with changed_from.");
    public static readonly QueryParameter DryRun = new(
        "dry_run", ApiValueKind.Flag,
        "If true, the import writes nothing. It lists the keys that it would change, and returns the same counts.");
    public static readonly QueryParameter ChangedFrom = new(
        "changed_from", ApiValueKind.Decimal,
        "Imports only the keys whose current versions, including tombstones, were all written from this time until "
        + "changed_until. The time is in seconds on the cluster's clock.");
    public static readonly QueryParameter ChangedUntil = new(
        "changed_until", ApiValueKind.Decimal,
        "The end of the period, in seconds on the cluster's clock. Default and maximum: the start of the request.");
    public static readonly QueryParameter DeletedKeysMayReturn = new(
        "deleted_keys_may_return", ApiValueKind.Flag,
        "Also imports the keys that have neither a value nor a tombstone, and may have been deleted since the export.");
    public static readonly QueryParameter ListSkipped = new(
        "list_skipped", ApiValueKind.Flag,
        "With changed_from, lists the keys that were not restored and do not already have the imported values.");
    public static readonly QueryParameter SourceDeletes = new(
        "source_deletes", ApiValueKind.Text,
        "Accepts lines with a context and no siblings, for the keys that the source has deleted. 'count' counts such "
        + "keys, and those with only expired values, if they are live in this cluster. 'apply' also deletes those "
        + "whose values are unchanged imports that the line supersedes. Use it only for another cluster's data. "
        + "A line with exported_at, but neither siblings nor a context, stands for a key that the source has no record "
        + "of, and states the time of the source's latest reaped delete. Such a line deletes nothing.");

    public static IImportMode SelectMode(IQueryCollection query, ImportTarget target)
    {
        var values = SelectModeForValues(query, target);
        return query.GetText(SourceDeletes.Name) switch
        {
            null => values,
            ApplyDeletes when values is UndoImport => throw ApiException.BadRequest(
                $"An import with '{ChangedFrom.Name}' deletes nothing, so omit '{SourceDeletes.Name}={ApplyDeletes}'."),
            CountDeletes => new SourceDeleteImport(target, values, new SourceDeleteRules(MayDelete: false)),
            ApplyDeletes => new SourceDeleteImport(target, values, new SourceDeleteRules(MayDelete: true)),
            var text => throw ApiException.BadRequest(
                $"The query parameter '{SourceDeletes.Name}' must be '{CountDeletes}' or '{ApplyDeletes}', not "
                + $"'{InputExcerpt.Truncate(text)}'."),
        };
    }

    private static IImportMode SelectModeForValues(IQueryCollection query, ImportTarget target)
    {
        var overwrites = query.GetOptionalFlag(Overwrite.Name);
        var restoresMissingKeys = query.GetFlag(DeletedKeysMayReturn.Name);
        var until = GetTime(query, ChangedUntil, target.Now);
        if (GetTime(query, ChangedFrom, target.Now) is not { } from)
        {
            var dependent = until is not null ? ChangedUntil : target.ListsSkippedKeys ? ListSkipped : null;
            return dependent is not null
                ? throw ApiException.BadRequest($"The query parameter '{dependent.Name}' requires '{ChangedFrom.Name}'.")
                : overwrites == true ? new OverwritingImport(target)
                : new ConditionalImport(target, restoresMissingKeys);
        }

        if (overwrites == false)
        {
            throw ApiException.BadRequest(
                $"The query parameter '{ChangedFrom.Name}' replaces newer values, so omit '{Overwrite.Name}=false'.");
        }

        return from > until
            ? throw ApiException.BadRequest($"'{ChangedFrom.Name}' must not be later than '{ChangedUntil.Name}'.")
            : new UndoImport(target, new UndoRules(from, until ?? target.Now, restoresMissingKeys));
    }

    // A period that reached into the future would select the writes that clients make during the import.
    private static Instant? GetTime(IQueryCollection query, QueryParameter parameter, Instant now)
    {
        if (query.GetText(parameter.Name) is not { } text)
        {
            return null;
        }

        var latest = ApiDtoMapper.ToSeconds(now);
        return double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds)
            && seconds >= 0 && seconds <= latest
                ? ApiDtoMapper.FromSeconds(seconds)
                : throw ApiException.BadRequest(string.Create(
                    CultureInfo.InvariantCulture,
                    $"The query parameter '{parameter.Name}' must be a number of seconds from 0 to the cluster's "
                    + $"current time ({latest}), not '{InputExcerpt.Truncate(text)}'."));
    }
}
