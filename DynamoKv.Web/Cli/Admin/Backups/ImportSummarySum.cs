using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Adds the summaries of requests that had the same options, and therefore have the same fields.</summary>
internal static class ImportSummarySum
{
    public static ImportSummary Add(ImportSummary first, ImportSummary second) => second with
    {
        Done = first.Done && second.Done,
        Lines = first.Lines + second.Lines,
        Imported = first.Imported + second.Imported,
        Expired = first.Expired + second.Expired,
        Failed = first.Failed + second.Failed,
        ErrorsLeftOut = first.ErrorsLeftOut + second.ErrorsLeftOut,
        MaybeDeleted = first.MaybeDeleted + second.MaybeDeleted,
        Withheld = first.Withheld + second.Withheld,
        Siblings = first.Siblings + second.Siblings,
        Shortened = first.Shortened + second.Shortened,
        Replaced = Add(first.Replaced, second.Replaced),
        Skipped = Add(first.Skipped, second.Skipped),
        Unselected = Add(first.Unselected, second.Unselected),
        SourceDeletes = Add(first.SourceDeletes, second.SourceDeletes),
    };

    private static ImportDeletes? Add(ImportDeletes? a, ImportDeletes? b) =>
        a is null || b is null ? null : new(a.Applied + b.Applied, a.Kept + b.Kept);

    private static ImportReplacements? Add(ImportReplacements? a, ImportReplacements? b) =>
        a is null || b is null ? null : new(a.Newer + b.Newer, a.Unknown + b.Unknown);

    private static ImportSkips? Add(ImportSkips? a, ImportSkips? b) => a is null || b is null
        ? null
        : new(a.Same + b.Same, a.Newer + b.Newer, a.Deleted + b.Deleted, a.Unknown + b.Unknown);

    private static ImportUnselected? Add(ImportUnselected? a, ImportUnselected? b) => a is null || b is null
        ? null
        : new(a.Same + b.Same, a.Before + b.Before, a.After + b.After, a.Missing + b.Missing);
}
