using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>The cluster that an import reads and writes. A dry run lists the changes instead of writing them.</summary>
internal sealed class ImportTarget(ApiRequestContext call)
{
    /// <summary>The maximum number of changes that a dry run lists. Further changes are only counted.</summary>
    public const int MaxListedChanges = 10_000;

    private static readonly TimeSpan MaxWatermarkAge = TimeSpan.FromSeconds(1);

    private readonly List<ImportChange> _changes = [];
    private readonly List<ImportSkip> _skips = [];
    private readonly Lock _watermarkLock = new();
    private (Instant AskedAt, Task<Instant?> Result)? _watermark;

    public bool IsDryRun { get; } = call.Query.GetFlag(ImportParameters.DryRun.Name);

    public bool ListsSkippedKeys { get; } = call.Query.GetFlag(ImportParameters.ListSkipped.Name);

    public Instant Now => call.Session.Now;

    public ImportClock Clock => new(call.Session.Mode == SessionMode.Live ? Now : null);

    public NodeOptions Options => call.Session.Options;

    public IEnumerable<ImportChange> Changes => _changes.OrderBy(change => Key.Of(change.Key), Utf8KeyOrder.Instance);

    public long ChangesLeftOut { get; private set; }

    public IReadOnlyList<ImportSkip> Skips => _skips;

    /// <summary>Returns the time of the newest delete that the cluster has reaped, if any. Thread-safe.</summary>
    public Task<Instant?> GetReapedUntilAsync()
    {
        lock (_watermarkLock)
        {
            _watermark = Now - _watermark?.AskedAt < MaxWatermarkAge ? _watermark : (Now, QueryReapedUntilAsync());
            return _watermark!.Value.Result;
        }
    }

    /// <summary>Returns true if a member stores values, or if too few respond to rule that out.</summary>
    public async Task<bool> HasKeysAsync()
    {
        await call.Session.RefreshAsync(call.CancellationToken);
        var coverage = new ScanCoverage(call.Session, call.LatestSnapshot);
        var statuses = await Task.WhenAll(
            coverage.Members.Select(member => call.Session.QueryNodeStatusAsync(member, call.CancellationToken)));
        foreach (var member in coverage.Members.Where((_, index) => statuses[index] is null))
        {
            coverage.Remove(member);
        }

        return !coverage.IsComplete || Array.Exists(statuses, status => status?.Store.Keys > status?.Store.Tombstones);
    }

    /// <summary>Reads a key with a quorum that overlaps every write quorum.</summary>
    /// <param name="isSloppy">Whether fallback nodes may respond, or null for the cluster's setting.</param>
    public async Task<ClientResponse.Read> ReadAsync(Key key, bool? isSloppy = null)
    {
        var options = new RequestOptions(Read: GetLargerReadQuorum(), IsSloppy: isSloppy);
        var response = await call.StreamClient.SubmitAsync(
            new ClientRequest.Get(default, key, options), call.CancellationToken);
        return response as ClientResponse.Read ?? throw CreateError(response);
    }

    /// <summary>
    /// Writes a key if a read like <see cref="ReadAsync"/> finds neither a value nor a tombstone. Returns false, and
    /// writes nothing, if the key is not new or this server cannot coordinate such a write.
    /// </summary>
    public async Task<bool> TryCreateAsync(Key key, WriteContent content)
    {
        if (IsDryRun || call.StreamNode is not { } node
            || !node.Ring.PreferenceListOf(key, Options.Quorum.N).Contains(node.Host.Id))
        {
            return false;
        }

        var options = GetLargerReadQuorum() is { } read ? new RequestOptions(Read: read) : RequestOptions.None;
        var put = new ClientRequest.Put(default, key, options, content, null, OnlyIfAbsent: true) { OnlyIfNew = true };
        return await call.StreamClient.SubmitAsync(put, call.CancellationToken) switch
        {
            ClientResponse.Written => true,
            ClientResponse.AlreadyExists or ClientResponse.Refused => false,
            var failure => throw CreateError(failure),
        };
    }

    /// <summary>Sends a write. Returns null if the key does not satisfy the write's condition.</summary>
    public async Task<ClientResponse.Written?> PutAsync(ClientRequest.Put put)
    {
        CoreInvariant.Assert(!IsDryRun, "a dry run must not write", put.Key);
        return await call.StreamClient.SubmitAsync(put, call.CancellationToken) switch
        {
            ClientResponse.Written written => written,
            ClientResponse.AlreadyExists or ClientResponse.Changed => null,
            var failure => throw CreateError(failure),
        };
    }

    /// <summary>Sends a conditional delete. Returns false if the key has changed.</summary>
    public async Task<bool> TryDeleteAsync(ClientRequest.Delete delete)
    {
        CoreInvariant.Assert(!IsDryRun, "a dry run must not delete", delete.Key);
        return await call.StreamClient.SubmitAsync(delete, call.CancellationToken) switch
        {
            ClientResponse.Deleted => true,
            ClientResponse.Changed => false,
            var failure => throw CreateError(failure),
        };
    }

    /// <summary>Records a key that the import would change. Thread-safe.</summary>
    /// <param name="liveState">The state to report if the key has a live value.</param>
    public void ListChange(Key key, SiblingSet stored, string liveState = ImportChange.Overwritten)
    {
        var change = stored.IsEmpty
            ? new ImportChange(key.Text, ImportChange.Missing, null)
            : new ImportChange(
                key.Text, stored.HasLiveValue ? liveState : ImportChange.Deleted,
                ApiDtoMapper.ToSeconds(stored.Siblings.Max(version => version.WrittenAt)));
        lock (_changes)
        {
            if (_changes.Count < MaxListedChanges)
            {
                _changes.Add(change);
            }
            else
            {
                ChangesLeftOut++;
            }
        }
    }

    /// <summary>Records a key that an undo did not restore, if the request asked for those keys. Thread-safe.</summary>
    public void ListSkip(Key key, string reason)
    {
        lock (_skips)
        {
            if (ListsSkippedKeys && _skips.Count < MaxListedChanges)
            {
                _skips.Add(new ImportSkip(key.Text, reason));
            }
        }
    }

    // Returns null if the cluster's R already overlaps every write quorum.
    private int? GetLargerReadQuorum()
    {
        var quorum = Options.Quorum;
        var overlapping = Math.Min(quorum.N - quorum.W + 1, call.Client.Ring.Members.Length);
        return overlapping > quorum.R ? overlapping : null;
    }

    // An import does not refresh the cached statuses, but a real node learns its peers' watermarks by gossip.
    private async Task<Instant?> QueryReapedUntilAsync()
    {
        var own = await call.Session.QueryNodeStatusAsync(call.GetReportingNode(), call.CancellationToken);
        return new[] { own?.Retention?.ReapedUntil, UndoHorizon.Read(call.Session).ReapedUntil }.Max();
    }

    private static ApiException CreateError(ClientResponse response)
    {
        var (status, error) = FailedResponses.Describe(response);
        return new ApiException(status, error);
    }
}
