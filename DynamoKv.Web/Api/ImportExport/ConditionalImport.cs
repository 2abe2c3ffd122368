using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>
/// Imports only versions that are new to the cluster or newer than the stored versions. Each key is first read with a
/// quorum that overlaps every write quorum. A concurrent client write is never superseded, because the put either uses
/// the context from that read or requires the key to be absent.
/// </summary>
/// <param name="restoresMissingKeys">True to also write exported keys whose tombstones may have been reaped.</param>
internal sealed class ConditionalImport(ImportTarget target, bool restoresMissingKeys) : IImportMode
{
    private static readonly CausalContext EmptyContext = new(VectorClock.Empty, null);

    private readonly long[] _skipCounts = new long[Enum.GetValues<ImportComparisonResult>().Length];
    private long _maybeDeletedCount;
    private long _siblingCount;
    private long _withheldCount;
    private volatile bool _expectsNewKeys; // True if the latest key that was read had no version.

    public ImportSummary AddCounts(ImportSummary summary) => summary with
    {
        Done = summary.Done && _withheldCount == 0,
        Withheld = _withheldCount,
        Skipped = new(
            GetSkipCount(ImportComparisonResult.Same), GetSkipCount(ImportComparisonResult.Older),
            GetSkipCount(ImportComparisonResult.Deleted), GetSkipCount(ImportComparisonResult.Unknown)),
        MaybeDeleted = _maybeDeletedCount,
        Siblings = _siblingCount,
    };

    public async Task<ImportOutcome> ImportLineAsync(ImportLine line)
    {
        var unexpired = line.Versions.Where(version => !version.IsExpiredAt(target.Now)).ToList();
        if (unexpired.Count == 0)
        {
            return ImportOutcome.Expired;
        }

        // The coordinator of a conditional put reads the key anyway, so a new key needs no separate read.
        if (_expectsNewKeys && unexpired is [var only] && !await MayPredateReapedDeleteAsync(line)
            && only.GetContentAt(target.Now, isUndo: false) is { } content
            && await target.TryCreateAsync(line.Key, content))
        {
            return ImportOutcome.Imported;
        }

        var read = await target.ReadAsync(line.Key);
        _expectsNewKeys = read.Versions.IsEmpty;
        var clock = target.Clock;
        var compared = unexpired.ConvertAll(
            version => (Version: version, Is: ImportComparison.Compare(line, version, read.Versions, clock)));
        var toWrite = compared.FindAll(one => one.Is is ImportComparisonResult.Newer or ImportComparisonResult.Unseen);
        if (toWrite.Count == 0)
        {
            return RecordSkip(compared.Max(one => one.Is)); // Report Same only if no version has a more specific reason.
        }

        var mayBeDeleted = read.Versions.IsEmpty && await MayPredateReapedDeleteAsync(line);
        if (mayBeDeleted && line.IsExported && !restoresMissingKeys)
        {
            Interlocked.Increment(ref _withheldCount);
            return RecordSkip(ImportComparisonResult.Deleted);
        }

        var replaces = toWrite[0].Is == ImportComparisonResult.Newer;
        var context = replaces ? read.Context : EmptyContext;
        var addsSibling = !replaces && ImportComparison.HasOtherValue(line, read.Versions);
        if (target.IsDryRun)
        {
            target.ListChange(line.Key, read.Versions, addsSibling ? ImportChange.Sibling : ImportChange.Outdated);
        }
        else if (await PutAsync(line.Key, toWrite[0].Version, context, onlyIfAbsent: !read.Versions.HasLiveValue))
        {
            foreach (var (version, _) in toWrite.Skip(1))
            {
                await PutAsync(line.Key, version, EmptyContext, onlyIfAbsent: false);
            }
        }
        else
        {
            return RecordSkip(ImportComparisonResult.Older); // A client created the key after the read.
        }

        Interlocked.Add(ref _maybeDeletedCount, mayBeDeleted ? 1 : 0);
        Interlocked.Add(ref _siblingCount, addsSibling ? 1 : 0);
        return ImportOutcome.Imported;
    }

    private async ValueTask<bool> MayPredateReapedDeleteAsync(ImportLine line) =>
        line.MayPredateReapedDelete(ApiDtoMapper.ToSecondsOrNull(await target.GetReapedUntilAsync()), target.Clock);

    // Returns false if onlyIfAbsent is set and the key exists.
    private async Task<bool> PutAsync(Key key, ImportedVersion version, CausalContext context, bool onlyIfAbsent)
    {
        if (version.GetContentAt(target.Now, isUndo: false) is not { } content)
        {
            return true; // The version expired after the initial check.
        }

        var seen = onlyIfAbsent ? null : context;
        var put = new ClientRequest.Put(default, key, RequestOptions.None, content, seen, onlyIfAbsent);
        return await target.PutAsync(put) is not null;
    }

    private ImportOutcome RecordSkip(ImportComparisonResult reason)
    {
        Interlocked.Increment(ref _skipCounts[(int)reason]);
        return ImportOutcome.Skipped;
    }

    private long GetSkipCount(ImportComparisonResult reason) => _skipCounts[(int)reason];
}
