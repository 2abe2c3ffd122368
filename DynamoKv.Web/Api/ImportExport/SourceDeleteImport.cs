using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>Applies <see cref="SourceDeleteRules"/> to the lines that have no unexpired value.</summary>
/// <param name="values">Imports the other lines.</param>
internal sealed class SourceDeleteImport(ImportTarget target, IImportMode values, SourceDeleteRules rules) : IImportMode
{
    private long _appliedCount;
    private long _keptCount;

    public ImportSummary AddCounts(ImportSummary summary) =>
        values.AddCounts(summary) with { SourceDeletes = new(_appliedCount, _keptCount) };

    public async Task<ImportOutcome> ImportLineAsync(ImportLine line)
    {
        var outcome = line.Versions.Count == 0 ? ImportOutcome.Skipped : await values.ImportLineAsync(line);
        if (line.Versions.Count > 0 && outcome != ImportOutcome.Expired)
        {
            return outcome;
        }

        var read = await target.ReadAsync(line.Key, isSloppy: rules.MayDelete ? false : null);
        var decision = rules.Decide(line, read.Versions);
        if (decision == SourceDeleteDecision.Delete && await TryDeleteAsync(line.Key, read))
        {
            Interlocked.Increment(ref _appliedCount);
            return ImportOutcome.Skipped;
        }

        Interlocked.Add(ref _keptCount, decision == SourceDeleteDecision.Absent ? 0 : 1);
        return outcome;
    }

    private async Task<bool> TryDeleteAsync(Key key, ClientResponse.Read read)
    {
        if (!target.IsDryRun)
        {
            return await target.TryDeleteAsync(SourceDeleteRules.CreateDelete(key, read.Context));
        }

        target.ListChange(key, read.Versions, ImportChange.ToDelete);
        return true;
    }
}
