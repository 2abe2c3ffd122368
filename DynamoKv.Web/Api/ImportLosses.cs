namespace DynamoKv.Web.Api;

/// <summary>
/// Counts what an import that writes every line has replaced. Each new version names what it supersedes, so nothing has
/// to be read for it, and nothing can come in between.
/// </summary>
internal sealed class ImportLosses
{
    private long _newer;
    private long _unknown;

    /// <summary>What was replaced so far.</summary>
    public ImportReplacements Replaced => new(_newer, _unknown);

    /// <summary>A line was written; lines end side by side.</summary>
    /// <param name="line">The line, which may say what its export had seen of the key.</param>
    /// <param name="put">The put that has superseded what was there.</param>
    public void Add(ImportLine line, ClientResponse.Written put)
    {
        if (put.NewVersion is not { } version)
        {
            Interlocked.Increment(ref _unknown);
            return;
        }

        var exported = line.Context?.Clock;
        if (version.Past.Entries.IsEmpty || exported?.Covers(version.Past) == true)
        {
            return; // nothing was there, or nothing but what the export has
        }

        var isNewer = exported is not null && version.Past.Covers(exported);
        Interlocked.Increment(ref isNewer ? ref _newer : ref _unknown);
    }
}
