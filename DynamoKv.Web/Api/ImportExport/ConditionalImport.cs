// An import mode that preserves the writes and deletes made in the cluster since the export.
using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>The result of importing one line.</summary>
internal enum ImportOutcome
{
    /// <summary>At least one version in the line was written.</summary>
    Imported,

    /// <summary>All versions in the line have expired.</summary>
    Expired,

    /// <summary>The line was not written, and the cluster keeps its current data.</summary>
    Skipped,
}

/// <summary>
/// Imports only versions that are new to the cluster or newer than the stored versions. Each key is first read with a
/// quorum that overlaps every write quorum. A concurrent client write is never superseded, because the put either uses
/// the context from that read or requires the key to be absent.
/// </summary>
internal sealed class ConditionalImport(ApiRequestContext call)
{
    private static readonly CausalContext EmptyContext = new(VectorClock.Empty, null);

    private readonly long[] _skipCounts = new long[Enum.GetValues<ImportComparisonResult>().Length];
    private long _maybeDeletedCount;

    public long MaybeDeletedCount => _maybeDeletedCount;

    public ImportSkips SkipCounts => new(
        GetSkipCount(ImportComparisonResult.Same), GetSkipCount(ImportComparisonResult.Older), GetSkipCount(ImportComparisonResult.Deleted), GetSkipCount(ImportComparisonResult.Unknown));

    /// <summary>Imports one line. Lines for other keys may be imported concurrently.</summary>
    public async Task<ImportOutcome> ImportLineAsync(ImportLine line)
    {
        var unexpired = line.Versions.Where(version => version.GetContentAt(call.Session.Now) is not null).ToList();
        if (unexpired.Count == 0)
        {
            return ImportOutcome.Expired;
        }

        var read = await ReadAsync(line.Key);
        var compared = unexpired.ConvertAll(version => (Version: version, Is: ImportComparison.Compare(line, version, read.Versions)));
        var toWrite = compared.FindAll(one => one.Is is ImportComparisonResult.Newer or ImportComparisonResult.Unseen);
        if (toWrite.Count == 0)
        {
            return RecordSkip(compared.Max(one => one.Is)); // Report Same only if no version has a more specific reason.
        }

        var context = toWrite[0].Is == ImportComparisonResult.Newer ? read.Context : EmptyContext;
        if (!await PutAsync(line.Key, toWrite[0].Version, context, onlyIfAbsent: !read.Versions.HasLiveValue))
        {
            return RecordSkip(ImportComparisonResult.Older); // A client created the key after the read.
        }

        foreach (var (version, _) in toWrite.Skip(1))
        {
            await PutAsync(line.Key, version, EmptyContext, onlyIfAbsent: false);
        }

        Interlocked.Add(ref _maybeDeletedCount, read.Versions.IsEmpty && MayPredateReapedTombstones(line) ? 1 : 0);
        return ImportOutcome.Imported;
    }

    private async Task<ClientResponse.Read> ReadAsync(Key key)
    {
        var quorum = call.Session.Options.Quorum;
        var overlappingQuorum = Math.Min(quorum.N - quorum.W + 1, call.Client.Ring.Members.Length);
        var options = overlappingQuorum > quorum.R ? RequestOptions.None with { Read = overlappingQuorum } : RequestOptions.None;
        var response = await call.StreamClient.SubmitAsync(
            new ClientRequest.Get(default, key, options), call.CancellationToken);
        return response as ClientResponse.Read ?? throw CreateError(response);
    }

    // Returns false if onlyIfAbsent is set and the key exists.
    private async Task<bool> PutAsync(Key key, ImportedVersion version, CausalContext context, bool onlyIfAbsent)
    {
        if (version.GetContentAt(call.Session.Now) is not { } content)
        {
            return true; // The version expired after the initial check.
        }

        var seen = onlyIfAbsent ? null : context;
        var response = await call.StreamClient.SubmitAsync(
            new ClientRequest.Put(default, key, RequestOptions.None, content, seen, onlyIfAbsent), call.CancellationToken);
        return response switch
        {
            ClientResponse.Written => true,
            ClientResponse.AlreadyExists => false,
            _ => throw CreateError(response),
        };
    }

    private bool MayPredateReapedTombstones(ImportLine line) => call.Session.Options.Reaping is { } reaping
        && (line.ExportedAt is not { } exportedAt || ApiDtoMapper.ToSeconds(call.Session.Now) - exportedAt >= reaping.Grace.TotalSeconds);

    private ImportOutcome RecordSkip(ImportComparisonResult reason)
    {
        Interlocked.Increment(ref _skipCounts[(int)reason]);
        return ImportOutcome.Skipped;
    }

    private long GetSkipCount(ImportComparisonResult reason) => _skipCounts[(int)reason];

    private static ApiException CreateError(ClientResponse response)
    {
        var (status, error) = FailedResponses.Describe(response);
        return new ApiException(status, error);
    }
}
