using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Listings;
using DynamoKv.Web.Live.Faults;
using DynamoKv.Web.Live.Overload;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Live.Members;

/// <summary>The client for the member in this process. Queries run briefly on the node's event loop.</summary>
/// <param name="faults">The fault injector, or null if fault injection is disabled.</param>
internal sealed class LocalMemberClient(
    INodeHost host, WorkLimiter limiter, LiveOptions options, TimeProvider time, INodeFaultInjector? faults = null,
    IOperationObserver? watch = null, IPeerHealth? peers = null, IEnumerable<IResourceMonitor>? resources = null,
    IDiskMeter? disk = null, ISecretsMonitor? secrets = null)
    : IMemberClient
{
    private const int MaxBytesForMergedClock = 16 << 20;

    private static readonly TimeSpan ClockCacheDuration = TimeSpan.FromSeconds(2);
    private readonly TraceFeed _traceFeed = new(host, options.MaxQueuedTraceEvents, options.MaxTraceSubscribers);
    private readonly ProcessMeter _processMeter = new(time);
    private volatile CachedClock? _cachedClock;

    public NodeId Node => host.Id;

    public TimeSpan RowTimeout => Timeout.InfiniteTimeSpan;

    public LocalNodeClient Data { get; } = new(host, limiter, watch);

    public bool AllowsFaults => faults is not null;

    public async Task<MemberReport> GetReportAsync(CancellationToken cancellation)
    {
        var snapshot = await host.LookAsync(node => node.Snapshot(), cancellation);
        snapshot = snapshot with { WarningKinds = LocalWarningKinds.Find(limiter, peers, resources) };
        return MemberReport.FromSnapshot(snapshot, LiveTime.Now(time), host.Trouble) with
        {
            Address = options.Address,
            Tokens = options.Tokens,
            Rack = options.Rack,
            Build = options.Build,
            Load = _processMeter.Sample(),
            Disk = disk?.Usage,
            Answers = watch?.Counts,
            Latencies = watch?.LatencyCounts,
            Warnings =
            [
                .. (peers?.GetWarnings() ?? []).Append(CorruptRowText.Describe(Node, snapshot.CorruptRows))
                    .Append(NodeHealthSummary.FormatRecoveryWarning(snapshot)).OfType<string>(),
            ],
            DuplicateWarnings = peers?.DuplicateWarnings,
            ResourceWarnings = [.. GetOverloadWarnings(snapshot), .. GetShortageWarnings(snapshot)],
            SeedWarning = peers?.SeedWarning,
            Secrets = secrets?.GetStatus(),
            BlockedPeers = [.. peers?.Links.Where(link => link.IsReceiveBlocked).Select(link => link.Peer) ?? []],
            BrokenLinks = [.. peers?.Links.Where(link => link.IsBroken).Select(link => link.Peer) ?? []],
            SlowLinks =
            [
                .. from link in peers?.Links ?? []
                   where link.Delay > host.Options.RequestTimeout
                   select new SlowLink(Node, link.Peer, link.Delay),
            ],
            Faults = [.. faults?.ActiveFaults ?? []],
        };
    }

    public Task<HostReport> GetHostReportAsync(CancellationToken cancellation) =>
        Task.FromResult(new HostReport(IsStopped: host.Trouble is not null, IsDiskFull: disk?.IsFull == true));

    public async Task<RowPage> ReadRowsAsync(RowQuery query, CancellationToken cancellation)
    {
        var scan = new RowPageScan(query, ListingBudget.Bounded);
        while (scan.Page is null)
        {
            scan.Add(await host.LookAsync(node => scan.Read(node), cancellation)
                ?? throw new NodeBusyException($"{Node} is checking its data after a disk rollback or a rejoin."));
        }

        return scan.Page;
    }

    public Task<NodeKeyState> GetKeyStateAsync(Key key, CancellationToken cancellation) => host.LookAsync(
        node => new NodeKeyState(node.Disk.Read(key), [.. node.Disk.HintsOf(key).Select(hint => new HintedVersions(hint.Target, hint.Versions))])
        {
            IsCorrupt = node.Disk.IsCorrupt(key),
        },
        cancellation);

    public Task<IReadOnlyList<TracedStep>> GetKeyEventsAsync(Key key, CancellationToken cancellation) =>
        host.EventsOfAsync(key, cancellation);

    public Task<IReadOnlyList<TargetHintSummary>> GetHintsAsync(CancellationToken cancellation) => host.LookAsync<IReadOnlyList<TargetHintSummary>>(
        node => [.. node.Disk.HintTargets.Select(kept => new TargetHintSummary(
            kept.Target, kept.Count, kept.Oldest, [.. node.Disk.HintKeysFor(kept.Target, TargetHintSummary.MaxKeys)]))],
        cancellation);

    public async Task<NodeStorageInfo> GetStorageInfoAsync(CancellationToken cancellation)
    {
        var (counts, hints, corrupt, corruptKeys) = await host.LookAsync(
            node => (node.Disk.Statistics, node.Disk.HintTargets.Sum(kept => kept.Count), node.Disk.CorruptRowCount,
                node.Disk.CorruptKeys),
            cancellation);
        var clock = counts is { Keys: <= NodeStorageInfo.MaxRowsForMergedClock, Bytes: <= MaxBytesForMergedClock }
            ? await GetMergedClockAsync(cancellation)
            : null;
        return new NodeStorageInfo(counts.Keys - counts.Tombstones, counts.Tombstones, counts.Bytes, hints, clock)
        {
            Path = options.DataPath,
            CorruptRows = corrupt,
            CorruptKeys = [.. corruptKeys.Take(NodeStorageInfo.MaxCorruptKeys)],
        };
    }

    public Task<MerkleNode?> GetMerkleTreeAsync(RingPosition position, int levels, CancellationToken cancellation) =>
        host.LookAsync(node => node.MerkleTree(position, levels), cancellation);

    public Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation) =>
        Data.SubmitAsync(request, cancellation);

    public Task<CommandAnswer> SendCommandAsync(NodeCommand command, CancellationToken cancellation) =>
        host.SendCommandAsync(command, cancellation);

    public Task<PeerFaultResponse> ApplyFaultAsync(PeerFaultRequest request, CancellationToken cancellation) => faults is { } injector
        ? Task.FromResult(request.Apply(injector))
        : Task.FromException<PeerFaultResponse>(new FaultRejectedException($"Fault injection is disabled on {host.Id} because it was not started with --enable-chaos."));

    public IAsyncEnumerable<TraceBatch> StreamTraceAsync(CancellationToken cancellation) => _traceFeed.SubscribeAsync(cancellation);

    private string[] GetOverloadWarnings(NodeSnapshot snapshot) => limiter.Status.IsRefusing
        ? [$"{Node} is overloaded, and is refusing requests that it cannot start in time. "
            + (snapshot.Placement?.Next is null ? "Reduce the load or add members." : "Reduce the load.")]
        : [];

    // The disk monitor advises deleting any keys, so its warning is replaced while the node refuses some deletes.
    private IEnumerable<string> GetShortageWarnings(NodeSnapshot snapshot)
    {
        var monitors = resources ?? [];
        return FullDiskText.FormatOwnWarning(snapshot) is { } warning
            ? monitors.Where(one => one.Kind != NodeWarningKinds.LowDiskSpace).SelectMany(one => one.GetWarnings())
                .Append(warning)
            : monitors.SelectMany(one => one.GetWarnings());
    }

    private async Task<VectorClock> GetMergedClockAsync(CancellationToken cancellation)
    {
        if (_cachedClock is { } known && time.GetElapsedTime(known.Timestamp) < ClockCacheDuration)
        {
            return known.Clock;
        }

        var clock = VectorClock.Empty;
        RowPage page;
        Key? after = null;
        do
        {
            page = await ReadRowsAsync(new RowQuery(after, "", NodeStorageInfo.MaxRowsForMergedClock), cancellation);
            clock = page.Rows.Aggregate(clock, (seen, row) => seen.Merge(row.Versions.Context));
            after = page.Rows.IsEmpty ? null : page.Rows[^1].Key;
        }
        while (!page.IsLast && after is not null);
        _cachedClock = new CachedClock(clock, time.GetTimestamp());
        return clock;
    }

    private sealed record CachedClock(VectorClock Clock, long Timestamp);
}
