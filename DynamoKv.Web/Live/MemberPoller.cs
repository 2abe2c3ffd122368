using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Live.Faults;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Live.Tracing;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Live;

/// <summary>
/// Polls the members of a live cluster, logs status changes, and keeps the member directory in sync with the local
/// node's view. The asynchronous methods take the session's lock. Callers of the other methods must already hold the
/// lock.
/// </summary>
internal sealed class MemberPoller(
    Lock gate, MemberDirectory members, LiveEventPublisher events, TraceCollector traces, MemberRowLoader rows,
    Placement initialPlacement, LiveOptions options, TimeProvider time)
{
    private readonly RingCache _ringCache = new();
    private Task _refreshTask = Task.CompletedTask;
    private long? _refreshedAt;
    private IReadOnlyList<NodeId> _blockedPeers = [];

    public PlacementHistory PlacementHistory { get; } = new(initialPlacement);

    public ClusterFaultTracker FaultTracker { get; } = new();

    public TrafficHistory Traffic { get; } = new();

    private Instant Now => LiveTime.Now(time);

    /// <summary>Polls all members unless the results are still fresh. Concurrent callers share one round.</summary>
    public Task RefreshAsync(CancellationToken cancellation)
    {
        Task refresh;
        lock (gate)
        {
            var isFresh = _refreshedAt is { } at && time.GetElapsedTime(at) < options.SnapshotMaxAge;
            if (_refreshTask.IsCompleted && !isFresh && !events.IsClosed)
            {
                _refreshTask = PollAllAsync();
            }

            refresh = _refreshTask;
        }

        return refresh.WaitAsync(cancellation);
    }

    /// <summary>Polls one member immediately, so that the next status query reflects a command's effect.</summary>
    public Task RefreshMemberAsync(NodeId node) => members.Read(node, PollAsync) ?? Task.CompletedTask;

    /// <summary>Returns a status that the member produced after this call, or null if it does not respond.</summary>
    public async Task<NodeSnapshot?> QueryStatusAsync(NodeId node)
    {
        var client = members.Read(node, member => member.Client);
        var start = time.GetTimestamp();
        var report = client is null ? null : (await RequestReportAsync(client.GetReportAsync)).Report;
        if (report is not null)
        {
            lock (gate)
            {
                members.Find(node)?.RecordSlowLinks(report, start);
            }
        }

        return ToStatus(node, report);
    }

    /// <summary>Returns the status in a member's report, or null if the member's replica traffic is blocked.</summary>
    public NodeSnapshot? ToStatus(NodeId node, MemberReport? report)
    {
        lock (gate)
        {
            return _blockedPeers.Contains(node) ? null : report?.ToSnapshot(_ringCache);
        }
    }

    /// <summary>Polls the local member to get the member list, and then polls the others in parallel.</summary>
    private async Task PollAllAsync()
    {
        await Task.Yield(); // Continue outside the caller's lock.
        await PollAsync(members.Self);
        List<Task> awaitedBriefly = [], awaitedFully = [];
        lock (gate)
        {
            foreach (var member in members.Others)
            {
                // Allow only one poll per member at a time. After a member restarts, start a new poll, because the old
                // one may never complete.
                if (member.PollTask is null or { IsCompleted: true } || HasRestarted(member))
                {
                    member.PollTask = PollAsync(member);
                }

                if (member.ShouldAwaitResponse)
                {
                    awaitedBriefly.Add(member.PollTask);
                }

                if (IsExpectedToRespond(member) || HasRestarted(member))
                {
                    awaitedFully.Add(member.PollTask);
                }
            }
        }

        if (awaitedBriefly.Count > 0)
        {
            using var stopDelay = new CancellationTokenSource();
            await Task.WhenAny(Task.WhenAll(awaitedBriefly), Task.Delay(options.MemberWaitTimeout, time, stopDelay.Token));
            await stopDelay.CancelAsync();
        }

        await Task.WhenAll(awaitedFully);
        lock (gate)
        {
            foreach (var member in members.Others.Where(HasStaleStatus))
            {
                RecordNoResponse(member);
            }

            Traffic.Record(Now, members.All.ToDictionary(member => member.Node, member => member.Counters));
            events.Publish();
            _refreshedAt = time.GetTimestamp();
        }
    }

    /// <summary>
    /// Returns true if gossip reports the member as up and no poll has failed recently. Such a member must not be
    /// reported as unresponsive before its poll completes.
    /// </summary>
    private bool IsExpectedToRespond(LiveMember member) =>
        member.Snapshot is null
        && members.GetGossipState(member.Node) is { Status: PeerStatus.Up, LastHeard: { } lastHeard }
        && (member.LastFailedPollAt is not { } failedAt || (lastHeard > failedAt && Now - failedAt >= options.UnresponsiveSkipTime));

    /// <summary>Returns true if gossip reports a newer incarnation of the member than the last poll saw.</summary>
    private bool HasRestarted(LiveMember member) =>
        members.GetGossipState(member.Node) is { Status: PeerStatus.Up } gossip && gossip.Life > member.PolledIncarnation;

    /// <summary>True if a member has a cached status, but gossip reports it down and a poll is pending.</summary>
    private bool HasStaleStatus(LiveMember member) =>
        member is { Snapshot: not null, PollTask.IsCompleted: false } && IsDown(member);

    private bool IsDown(LiveMember member) => members.GetGossipState(member.Node)?.Status == PeerStatus.Down;

    private async Task PollAsync(LiveMember member)
    {
        var (poll, incarnation) = (++member.PollCount, members.GetGossipState(member.Node)?.Life);
        await Task.Yield();
        var (sentAt, start) = (Now, time.GetTimestamp());
        var (response, isRefused) = await RequestReportAsync(member.Client.GetReportAsync);

        // A process that refuses the request is still running, so it can tell whether its disk is full.
        var host = isRefused ? (await RequestReportAsync(member.Client.GetHostReportAsync)).Report : null;
        lock (gate)
        {
            if (events.IsClosed || member.PollCount != poll || members.Find(member.Node) != member)
            {
                return;
            }

            member.IsStopped = host is { IsStopped: true };
            member.WasDiskFull = host is { IsStopped: true } ? host.IsDiskFull : member.WasDiskFull;
            if (response is null || _blockedPeers.Contains(member.Node))
            {
                member.PolledIncarnation = incarnation;
                RecordNoResponse(member);
            }
            else
            {
                member.RecordSlowLinks(response, start);
                RecordResponse(member, response, sentAt, time.GetElapsedTime(start));
            }

            events.Publish();
        }
    }

    private async Task<(T? Report, bool IsRefused)> RequestReportAsync<T>(Func<CancellationToken, Task<T>> request)
        where T : class
    {
        try
        {
            using var timeout = new CancellationTokenSource(options.RequestTimeout, time);
            return (await request(timeout.Token), false);
        }
        catch (Exception error) when (MemberDirectory.IsNoResponseError(error))
        {
            return (null, error is NodeBusyException or NodeStoppedException);
        }
    }

    private void RecordResponse(LiveMember member, MemberReport response, Instant sentAt, TimeSpan roundTrip)
    {
        events.AppendClusterEvents(FaultTracker.ApplyReport(member.Node, response.Faults));
        (member.Address, member.Build, member.ProcessLoad) = (response.Address, response.Build, response.Load);
        (member.Disk, member.WasDiskFull) = (response.Disk, response.Said.IsDiskFull == true);
        var status = response.ToSnapshot(_ringCache);
        member.Counters = new MemberCounters(
            Now, status.StartedAt, response.Answers, response.Latencies,
                status.Handoff.Targets.Sum(target => (long)target.Count));
        (member.Snapshot, member.LastResponseAt, member.PolledIncarnation) = (status, Now, status.Incarnation);
        var (isSelf, clockOffset) = (member == members.Self, response.SaidAt - (sentAt + (roundTrip / 2)));
        member.RoundTripTime = isSelf ? null : roundTrip;
        member.ClockEstimate = isSelf ? ClockOffsetEstimate.Local : ClockOffsetEstimate.FromRoundTrip(clockOffset, roundTrip);
        rows.LoadFirstPageIfNeeded(member);
        var hints = status.Handoff.Targets.Select(target => new HintBacklog(target.Target, target.Count, target.Oldest));
        AppendIfChanged(member, new WorldEvent.MemberTold(
            member.Node, status.Incarnation, status.StartedAt, status.Store.Keys, [.. hints], status.Suspects)
        {
            Tombstones = status.Store.Tombstones,
            Peers = [.. status.Membership.Members.Select(
                peer => new PeerAssessment(peer.Record.Id, peer.Status, peer.Record.Phase))],
        });
        if (status.Placement is { } placement)
        {
            // Without gossip, a report has no quorum settings, and they cannot change.
            var quorum = status.Membership.Members.IsEmpty ? PlacementHistory.Latest.Quorum : placement.Quorum;
            PlacementHistory.Record(events.Log.Last, placement with { Quorum = quorum });
        }

        if (isSelf)
        {
            UpdateMembership(status);

            // A response to a poll proves only one direction.
            _blockedPeers = response.BlockedPeers ?? [];
            members.Others.Where(peer => _blockedPeers.Contains(peer.Node)).ToList().ForEach(RecordNoResponse);
        }
    }

    /// <summary>Logs a missing response. Only the failure detector decides whether the member is down.</summary>
    private void RecordNoResponse(LiveMember member)
    {
        (member.Snapshot, member.Build, member.ProcessLoad, member.LastFailedPollAt) = (null, null, null, Now);
        (member.Counters, member.Disk) = (null, null);
        events.AppendClusterEvents(FaultTracker.ExpireFaults(member.Node, time.GetUtcNow()));
        AppendIfChanged(member, new WorldEvent.MemberSilent(member.Node, members.Self.Node, IsDown(member)));
    }

    private void AppendIfChanged(LiveMember member, WorldEvent.OfLive status)
    {
        if (!status.Equals(member.LastStatusEvent))
        {
            member.LastStatusEvent = status;
            events.Append(status);
        }
    }

    private void UpdateMembership(NodeSnapshot local)
    {
        var addresses = local.Membership.Members.IsEmpty
            ? local.Placement?.Current.Members.ToDictionary(founder => founder.Id, _ => "") ?? []
            : local.Membership.Members.Where(view => view.Record.Phase != MemberPhase.Removed)
                .ToDictionary(view => view.Record.Id, view => view.Record.Address);
        foreach (var removed in members.Others.Where(member => !addresses.ContainsKey(member.Node)).ToList())
        {
            members.Remove(removed.Node);
            events.AppendClusterEvents(FaultTracker.RemoveMember(removed.Node));
            traces.DiscardEvents(removed);
            events.Append(new WorldEvent.MemberGone(removed.Node));
        }

        foreach (var added in addresses.Keys.Where(node => members.Find(node) is null).Order())
        {
            members.Add(added);
            events.Append(new WorldEvent.MemberFound(added, addresses[added]));
        }

        traces.UpdateStreams();
    }
}
