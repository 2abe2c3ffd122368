using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>
/// Writes every line, and counts the keys that had newer or possibly newer data. Each new version records the versions
/// that it supersedes, so the count is race-free and needs no extra read.
/// </summary>
internal sealed class OverwritingImport(ImportTarget target) : IImportMode
{
    private long _newerCount;
    private long _unknownCount;

    // Only dotted version vectors distinguish a write from the versions that it replaced.
    public ImportSummary AddCounts(ImportSummary summary) => target.Options.VersionMode == VersionMode.Dotted
        ? summary with { Replaced = new(_newerCount, _unknownCount) }
        : summary;

    public async Task<ImportOutcome> ImportLineAsync(ImportLine line)
    {
        var now = target.Now;
        var contents = line.GetContentsAt(now, isUndo: false);
        if (contents.Count == 0)
        {
            return ImportOutcome.Expired;
        }

        CountReplacement(
            line, target.IsDryRun ? await PreviewAsync(line.Key, contents, now) : await WriteAsync(line.Key, contents));
        return ImportOutcome.Imported;
    }

    // Returns the clock of the versions that the write would replace.
    private async Task<VectorClock?> PreviewAsync(Key key, List<WriteContent> contents, Instant now)
    {
        var stored = (await target.ReadAsync(key)).Versions;
        if (!UndoRules.HasSameValues(stored, contents, now))
        {
            target.ListChange(key, stored);
        }

        return stored.Context;
    }

    // The first write has no context. Later writes use an empty context, so that they become siblings of the first.
    private async Task<VectorClock?> WriteAsync(Key key, List<WriteContent> contents)
    {
        var first = await PutAsync(contents[0], context: null);
        foreach (var content in contents.Skip(1))
        {
            await PutAsync(content, new CausalContext(VectorClock.Empty, null));
        }

        return first?.NewVersion?.Past;

        Task<ClientResponse.Written?> PutAsync(WriteContent content, CausalContext? context) => target.PutAsync(
            new ClientRequest.Put(default, key, RequestOptions.None, content, context, OnlyIfAbsent: false));
    }

    private void CountReplacement(ImportLine line, VectorClock? replaced)
    {
        var exported = line.Context?.Clock;
        if (replaced is not null && (replaced.Entries.IsEmpty || exported?.Covers(replaced) == true))
        {
            return; // The key was absent or contained only versions from the export.
        }

        var isNewer = exported is { Count: > 0 } && replaced?.Covers(exported) == true;
        Interlocked.Increment(ref isNewer ? ref _newerCount : ref _unknownCount);
    }
}
