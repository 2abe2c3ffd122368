namespace DynamoKv.Web.Api.ImportExport;

/// <summary>
/// Counts the keys for which an unconditional import overwrote newer or possibly newer data. Each new version records
/// the versions that it supersedes, so the count is race-free and needs no extra read.
/// </summary>
internal sealed class ImportOverwriteCounter
{
    private long _newerCount;
    private long _unknownCount;

    public ImportReplacements Counts => new(_newerCount, _unknownCount);

    /// <summary>Updates the counts after a line has been written. Thread-safe.</summary>
    public void RecordWrite(ImportLine line, ClientResponse.Written put)
    {
        if (put.NewVersion is not { } version)
        {
            Interlocked.Increment(ref _unknownCount);
            return;
        }

        var exported = line.Context?.Clock;
        if (version.Past.Entries.IsEmpty || exported?.Covers(version.Past) == true)
        {
            return; // The key was absent or contained only versions from the export.
        }

        var isNewer = exported is { Count: > 0 } && version.Past.Covers(exported);
        Interlocked.Increment(ref isNewer ? ref _newerCount : ref _unknownCount);
    }
}
