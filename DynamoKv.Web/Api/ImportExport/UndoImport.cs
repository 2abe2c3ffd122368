using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>Imports only the keys that were changed in a period, as selected by <see cref="UndoRules"/>.</summary>
internal sealed class UndoImport(ImportTarget target, UndoRules rules) : IImportMode
{
    // A failed condition usually means a later write, which the next read shows. It can also mean that the coordinator
    // has a version from the period that the read missed.
    private const int MaxAttempts = 3;

    private readonly long[] _skipCounts = new long[Enum.GetValues<UndoDecision>().Length];
    private long _missingRestoredCount;

    public ImportSummary AddCounts(ImportSummary summary) => summary with
    {
        Unselected = new(
            _skipCounts[(int)UndoDecision.Same], _skipCounts[(int)UndoDecision.BeforePeriod],
            _skipCounts[(int)UndoDecision.AfterPeriod], _skipCounts[(int)UndoDecision.Missing]),
        MaybeDeleted = _missingRestoredCount,
    };

    public async Task<ImportOutcome> ImportLineAsync(ImportLine line)
    {
        try
        {
            EnsureExportedEarlier(line);
            return await ImportWithRetriesAsync(line);
        }
        catch (ApiException)
        {
            target.ListSkip(line.Key, ImportSkip.Failed);
            throw;
        }
    }

    private void EnsureExportedEarlier(ImportLine line)
    {
        var from = ApiDtoMapper.ToSeconds(rules.From);
        if ((line.ExportedAt ?? line.GetLatestWriteTime(target.Now)) >= from)
        {
            throw ApiException.BadRequest(
                "The line was exported after the period began, so it may contain the mistake. Use an earlier export.");
        }

        // The time of a backup is its start, so it can contain later writes.
        if (line.GetLatestWriteTime(rules.Until) >= from)
        {
            throw ApiException.BadRequest(
                "The key was skipped, because its saved value is dated in the period. Either it was saved after the "
                + "mistake, or it was written under a wrong clock. Check the key's value.");
        }
    }

    private async Task<ImportOutcome> ImportWithRetriesAsync(ImportLine line)
    {
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            if (await TryImportAsync(line) is { } outcome)
            {
                return outcome;
            }
        }

        throw new ApiException(
            StatusCodes.Status409Conflict,
            "The key was not fully restored, because its replicas disagree. Run the import again with the same period "
            + "when every member has caught up.");
    }

    // Returns null if the key changed after the read.
    private async Task<ImportOutcome?> TryImportAsync(ImportLine line)
    {
        var read = await target.ReadAsync(line.Key, isSloppy: false);
        var now = target.Now;
        var contents = line.GetContentsAt(now, isUndo: true);
        if (contents.Count == 0)
        {
            target.ListSkip(line.Key, ImportSkip.Expired);
            return ImportOutcome.Expired;
        }

        if (rules.Decide(read.Versions, contents, now) is not UndoDecision.Restore and var reason)
        {
            RecordSkip(line.Key, reason);
            return ImportOutcome.Skipped;
        }

        if (target.IsDryRun)
        {
            target.ListChange(line.Key, read.Versions);
        }
        else if (!await WriteAllAsync(UndoRules.CreateWrites(line.Key, contents, read.Context)))
        {
            return null;
        }

        Interlocked.Add(ref _missingRestoredCount, read.Versions.IsEmpty ? 1 : 0);
        return ImportOutcome.Imported;
    }

    private void RecordSkip(Key key, UndoDecision decision)
    {
        Interlocked.Increment(ref _skipCounts[(int)decision]);
        if (decision != UndoDecision.Same)
        {
            target.ListSkip(key, decision switch
            {
                UndoDecision.BeforePeriod => ImportSkip.Before,
                UndoDecision.AfterPeriod => ImportSkip.After,
                _ => ImportSkip.Missing,
            });
        }
    }

    private async Task<bool> WriteAllAsync(IEnumerable<ClientRequest.Put> writes)
    {
        foreach (var write in writes)
        {
            if (await target.PutAsync(write) is null)
            {
                return false;
            }
        }

        return true;
    }
}
