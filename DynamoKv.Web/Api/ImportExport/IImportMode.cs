// The rule that decides which lines of an import are written, and its result for one line.
using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>The result of importing one line.</summary>
internal enum ImportOutcome
{
    /// <summary>At least one version in the line was written.</summary>
    Imported,

    /// <summary>All versions in the line have expired.</summary>
    Expired,

    /// <summary>No version was written, for a reason that the mode counts.</summary>
    Skipped,
}

/// <summary>Decides which lines of an import are written, and counts the reasons.</summary>
internal interface IImportMode
{
    /// <summary>Imports one line. Lines for other keys may be imported concurrently.</summary>
    Task<ImportOutcome> ImportLineAsync(ImportLine line);

    ImportSummary AddCounts(ImportSummary summary);
}
