using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>Applies <see cref="SourceDeleteRules"/> to the lines that have no unexpired value.</summary>
/// <param name="values">Imports the other lines.</param>
internal sealed class SourceDeleteImport(ImportTarget target, IImportMode values, SourceDeleteRules rules) : IImportMode
{
    private long _appliedCount;
    private long _keptCount;
    private long _unrecordedCount;
    private volatile bool _hasUnrecordedLines;

    public ImportSummary AddCounts(ImportSummary summary) => values.AddCounts(summary) with
    {
        SourceDeletes = new(_appliedCount, _keptCount) { Unrecorded = _hasUnrecordedLines ? _unrecordedCount : null },
    };

    public async Task<ImportOutcome> ImportLineAsync(ImportLine line)
    {
        var outcome = line.Versions.Count == 0 ? ImportOutcome.Skipped : await values.ImportLineAsync(line);
        if (line.Versions.Count > 0 && outcome != ImportOutcome.Expired)
        {
            return outcome;
        }

        var read = await target.ReadAsync(line.Key, isSloppy: rules.MayDelete ? false : null);
        var decision = rules.Decide(line, read.Versions);
        if (decision == SourceDeleteDecision.Delete && await TryDeleteAsync(line, read))
        {
            Interlocked.Increment(ref _appliedCount);
            return ImportOutcome.Skipped;
        }

        if (SourceDeleteRules.IsUnrecorded(line))
        {
            RecordUnrecorded(line.Key, read.Versions, isCopy: decision == SourceDeleteDecision.KeepUnrecorded);
        }

        Interlocked.Add(ref _keptCount, decision == SourceDeleteDecision.Absent ? 0 : 1);
        return outcome;
    }

    private void RecordUnrecorded(Key key, SiblingSet stored, bool isCopy)
    {
        _hasUnrecordedLines = true;
        Interlocked.Add(ref _unrecordedCount, isCopy ? 1 : 0);
        if (isCopy && target.IsDryRun)
        {
            target.ListChange(key, stored, ImportChange.Unrecorded);
        }
    }

    private async Task<bool> TryDeleteAsync(ImportLine line, ClientResponse.Read read)
    {
        if (!target.IsDryRun)
        {
            return await target.TryDeleteAsync(SourceDeleteRules.CreateDelete(line, read.Versions, read.Context));
        }

        target.ListChange(line.Key, read.Versions, ImportChange.ToDelete);
        return true;
    }
}
