// An import that keeps what a cluster has written or deleted since the export.

namespace DynamoKv.Web.Api;

/// <summary>What became of a line.</summary>
internal enum ImportOutcome
{
    /// <summary>At least one of its versions was written.</summary>
    Imported,

    /// <summary>The time of all its versions is over.</summary>
    Expired,

    /// <summary>The cluster keeps what it has.</summary>
    Skipped,
}

/// <summary>
/// Reads each key before it writes, with a quorum that meets every write's, and writes only what is news. What clients
/// write between the two is never superseded: the put covers exactly what was read, or gives way to a value where there
/// was none.
/// </summary>
internal sealed class CarefulImport(ApiCall call)
{
    private static readonly CausalContext SeenNothing = new(VectorClock.Empty, null);

    private readonly long[] _skipped = new long[Enum.GetValues<ImportJudgement>().Length];
    private long _maybeDeleted;

    /// <summary>See <see cref="ImportSummary.MaybeDeleted"/>.</summary>
    public long MaybeDeleted => _maybeDeleted;

    /// <summary>The lines of which nothing was written.</summary>
    public ImportSkips Skips => new(
        Count(ImportJudgement.Same), Count(ImportJudgement.Older), Count(ImportJudgement.Deleted), Count(ImportJudgement.Unknown));

    /// <summary>Takes a line, while those of other keys may be under way.</summary>
    /// <exception cref="ApiException">When the cluster did not do it.</exception>
    public async Task<ImportOutcome> TakeAsync(ImportLine line)
    {
        var living = line.Versions.Where(version => version.At(call.Session.Now) is not null).ToList();
        if (living.Count == 0)
        {
            return ImportOutcome.Expired;
        }

        var read = await ReadAsync(line.Key);
        var judged = living.ConvertAll(version => (Version: version, Is: ImportComparison.Judge(line, version, read.Versions)));
        var news = judged.FindAll(one => one.Is is ImportJudgement.Newer or ImportJudgement.Unseen);
        if (news.Count == 0)
        {
            return Skip(judged.Max(one => one.Is)); // the same, unless there is more to say about another version
        }

        var context = news[0].Is == ImportJudgement.Newer ? read.Context : SeenNothing;
        if (!await PutAsync(line.Key, news[0].Version, context, onlyIfAbsent: !read.Versions.HasLiveValue))
        {
            return Skip(ImportJudgement.Older); // somebody was faster
        }

        foreach (var (version, _) in news.Skip(1))
        {
            await PutAsync(line.Key, version, SeenNothing, onlyIfAbsent: false);
        }

        Interlocked.Add(ref _maybeDeleted, read.Versions.IsEmpty && IsBeyondMemory(line) ? 1 : 0);
        return ImportOutcome.Imported;
    }

    private async Task<ClientResponse.Read> ReadAsync(Key key)
    {
        var quorum = call.Session.Options.Quorum;
        var meeting = Math.Min(quorum.N - quorum.W + 1, call.Client.Ring.Members.Length);
        var options = meeting > quorum.R ? RequestOptions.None with { Read = meeting } : RequestOptions.None;
        var response = await call.Client.SubmitAsync(new ClientRequest.Get(default, key, options), call.Cancellation);
        return response as ClientResponse.Read ?? throw Failed(response);
    }

    // False: the key was to be absent and is not.
    private async Task<bool> PutAsync(Key key, ImportedVersion version, CausalContext context, bool onlyIfAbsent)
    {
        if (version.At(call.Session.Now) is not { } content)
        {
            return true; // its time ended a moment ago
        }

        var seen = onlyIfAbsent ? null : context;
        var response = await call.Client.SubmitAsync(new ClientRequest.Put(default, key, RequestOptions.None, content, seen, onlyIfAbsent), call.Cancellation);
        return response switch
        {
            ClientResponse.Written => true,
            ClientResponse.AlreadyExists => false,
            _ => throw Failed(response),
        };
    }

    private bool IsBeyondMemory(ImportLine line) => call.Session.Options.Reaping is { } reaping
        && (line.ExportedAt is not { } exportedAt || Shapes.Seconds(call.Session.Now) - exportedAt >= reaping.Grace.TotalSeconds);

    private ImportOutcome Skip(ImportJudgement reason)
    {
        Interlocked.Increment(ref _skipped[(int)reason]);
        return ImportOutcome.Skipped;
    }

    private long Count(ImportJudgement reason) => _skipped[(int)reason];

    private static ApiException Failed(ClientResponse response)
    {
        var (status, error) = DataAnswers.Failure(response);
        return new ApiException(status, error);
    }
}
