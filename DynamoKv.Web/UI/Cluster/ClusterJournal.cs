using DynamoKv.Web.UI.Player.Health;

namespace DynamoKv.Web.UI.Cluster;

/// <summary>Collects the outages and the events that matter to an operator. Reads each log entry once.</summary>
/// <param name="maxBacklog">The most entries that one update reads. It skips older ones.</param>
internal sealed class ClusterJournal(IClusterLog log, int maxBacklog = 200_000)
{
    private const int MaxItems = 30;
    private const int BatchSize = 8_192;

    private static readonly TimeSpan GroupingTime = TimeSpan.FromSeconds(10);

    private readonly List<Item> _items = [];
    private readonly List<Outage> _outages = [];
    private readonly HashSet<(NodeId Observer, NodeId Peer)> _markedDown = [];
    private readonly List<CutPeriod> _cuts = [];
    private readonly MembershipNewsFilter _membershipNews = new();
    private readonly Dictionary<string, string> _faults = [];
    private readonly Dictionary<NodeId, long> _incarnations = [];
    private long _readThrough = -1;

    /// <summary>The latest events, newest first.</summary>
    public IReadOnlyList<Item> Items => _items;

    /// <summary>The ongoing outages, and those that ended within the time that the charts show.</summary>
    public IReadOnlyList<Outage> Outages => _outages;

    /// <summary>The partitions and other cut links, for the same time as the outages.</summary>
    public IReadOnlyList<CutPeriod> Cuts => _cuts;

    public void Update(ClusterSnapshot head)
    {
        var earliest = Math.Max(log.FirstEvent - 1, head.EventNumber - maxBacklog);
        if (_readThrough < earliest)
        {
            SkipTo(earliest);
        }

        while (_readThrough < head.EventNumber)
        {
            var count = (int)Math.Min(BatchSize, head.EventNumber - _readThrough);
            foreach (var entry in log.ReadLog(_readThrough + 1, count))
            {
                ApplyHostEvent(entry);
                ApplyNodeEvent(entry);
            }

            _readThrough += count;
        }

        _outages.RemoveAll(outage => outage.Until is { } end && head.Now - end > TrafficPlots.Window);
        _cuts.RemoveAll(cut => cut.Until is { } end && head.Now - end > TrafficPlots.Window);
    }

    /// <summary>Records whether a slow link explains a member's ongoing silence, which the log does not say.</summary>
    public void ClassifySilence(NodeId node, bool isOnSlowLink, Instant now)
    {
        if (isOnSlowLink)
        {
            ExplainSilence(node, HealthText.StateSlowLink);
        }
        else
        {
            BeginOutage(new(node, HealthText.StateSilent, now) { IsConfirmed = false });
        }
    }

    private void ExplainSilence(NodeId node, string state)
    {
        var index = _outages.FindIndex(outage => outage.Node == node && outage is { Until: null, IsConfirmed: false });
        if (index >= 0)
        {
            _outages[index] = _outages[index] with { State = state };
        }
    }

    private void RecordSilence(LogEntry entry, WorldEvent.MemberSilent silent)
    {
        bool IsOpen(Outage outage) => outage.Node == silent.Node && outage.Until is null;
        if (!_outages.Exists(IsOpen))
        {
            Add(entry, DashboardText.EventSilent, silent.Node);
        }

        BeginOutage(new(silent.Node, HealthText.StateSilent, entry.At) { IsConfirmed = false });
        var index = _outages.FindIndex(IsOpen);
        _outages[index] = _outages[index] with { IsConfirmed = _outages[index].IsConfirmed || silent.CountsAsDown };
    }

    // If the same process responds again, and its heartbeats never stopped, only its status reports were late.
    private void RecordResponse(LogEntry entry, WorldEvent.MemberTold told)
    {
        if (_cuts is [] && _incarnations.TryGetValue(told.Node, out var before) && before == told.Incarnation)
        {
            ExplainSilence(told.Node, DashboardText.StateSlow);
        }

        _incarnations[told.Node] = told.Incarnation;
        if (EndOutage(told.Node, entry.At))
        {
            Add(entry, DashboardText.EventResponding, told.Node);
        }
    }

    private void SkipTo(long eventNumber)
    {
        var snapshot = log.SnapshotAt(_readThrough = eventNumber);
        _membershipNews.ResumeFrom(log.PlacementAt(eventNumber));
        _cuts.RemoveAll(cut => cut.Until is null);
        _cuts.AddRange(snapshot.Faults.Values.Where(fault => !fault.Barriers.IsEmpty)
            .Select(fault => new CutPeriod(fault.Id, fault.Barriers, fault.Since)));
        foreach (var node in snapshot.Nodes.Values)
        {
            if (node.Condition is NodeCondition.Up or NodeCondition.Unknown)
            {
                EndOutage(node.Id, snapshot.Now);
            }
            else
            {
                BeginOutage(new(node.Id, MemberHealth.Of(node, null, true).Words, snapshot.Now, IsStartKnown: false)
                {
                    IsConfirmed = node.Condition != NodeCondition.Silent,
                });
            }
        }
    }

    private void ApplyHostEvent(LogEntry entry)
    {
        switch (entry.What)
        {
            case WorldEvent.NodeCrashed crashed:
                BeginOutage(new(crashed.Node, HealthText.StateDown, entry.At));
                var hasLostDisk = crashed is { Loss: CrashLoss.Disk, IsRollback: false };
                Add(entry, hasLostDisk ? DashboardText.EventLostDisk : DashboardText.EventCrashed, crashed.Node);
                break;
            case WorldEvent.NodePaused paused:
                BeginOutage(new(paused.Node, HealthText.StatePaused, entry.At));
                Add(entry, DashboardText.EventPaused, paused.Node);
                break;
            case WorldEvent.MemberSilent silent:
                RecordSilence(entry, silent);
                break;
            case WorldEvent.NodeRestarted restarted when EndOutage(restarted.Node, entry.At):
                Add(entry, DashboardText.EventRestarted, restarted.Node);
                break;
            case WorldEvent.NodeResumed resumed when EndOutage(resumed.Node, entry.At):
                Add(entry, DashboardText.EventResponding, resumed.Node);
                break;
            case WorldEvent.MemberTold told:
                RecordResponse(entry, told);
                break;
            case WorldEvent.MemberGone gone:
                EndOutage(gone.Node, entry.At);
                _incarnations.Remove(gone.Node);
                break;
            case WorldEvent.MemberFound or WorldEvent.RowsShown: // A real member's trace starts or resumes.
                _membershipNews.ResumeFrom(log.PlacementAt(entry.Number));
                break;
            case WorldEvent.FaultInjected { Barriers.IsEmpty: false } cut:
                _cuts.Add(new(cut.Fault, cut.Barriers, entry.At));
                Add(entry, DashboardText.EventFault, null, CutLinkFormatter.Format(cut.Barriers, isOngoing: true));
                break;
            case WorldEvent.FaultHealed healed when EndCut(healed.Fault, entry.At) is { } ended:
                Add(entry, DashboardText.EventHealed, null, ended.Text);
                break;
            case WorldEvent.FaultInjected fault:
                _faults[fault.Fault] = fault.Description.TrimEnd('.');
                Add(entry, DashboardText.EventFault, null, _faults[fault.Fault]);
                break;
            case WorldEvent.FaultHealed healed:
                _faults.Remove(healed.Fault, out var description);
                Add(entry, DashboardText.EventHealed, null, description ?? healed.Fault);
                break;
        }
    }

    private void ApplyNodeEvent(LogEntry entry)
    {
        if (entry.Node is not { } node)
        {
            return;
        }

        switch (entry.What)
        {
            case TraceEvent.Started when entry.At == Instant.Zero:
                Add(entry, DashboardText.EventStarted, node);
                break;
            case TraceEvent.PeerStatusChanged { Status: PeerStatus.Down } change:
                _markedDown.Add((node, change.Peer));
                Add(entry, DashboardText.EventMarkedDown, node, change.Peer.Value);
                break;
            case TraceEvent.PeerStatusChanged { Status: PeerStatus.Up } change
                when _markedDown.Remove((node, change.Peer)):
                Add(entry, DashboardText.EventMarkedUp, node, change.Peer.Value);
                break;
            case TraceEvent.PeerStatusChanged { Status: PeerStatus.Suspect } change:
                Add(entry, DashboardText.EventSuspected, node, change.Peer.Value);
                break;
            case TraceEvent.HintDelivered delivered:
                Add(entry, DashboardText.EventHints, node, delivered.Target.Value);
                break;
            case TraceEvent.MemberChanged change when _membershipNews.Record(change):
                Add(entry, GetTemplate(change.Phase), change.Member);
                break;
        }
    }

    private static string GetTemplate(MemberPhase phase) => phase switch
    {
        MemberPhase.Joining => DashboardText.EventJoining,
        MemberPhase.Joined => DashboardText.EventJoined,
        MemberPhase.Leaving => DashboardText.EventLeaving,
        _ => DashboardText.EventLeft,
    };

    private CutPeriod? EndCut(string fault, Instant at)
    {
        var index = _cuts.FindIndex(cut => cut.Fault == fault && cut.Until is null);
        if (index < 0)
        {
            return null;
        }

        _cuts[index] = _cuts[index] with { Until = at };
        return _cuts[index];
    }

    private void BeginOutage(Outage outage)
    {
        if (_outages.Exists(open => open.Node == outage.Node && open.Until is null && open.State == outage.State))
        {
            return;
        }

        EndOutage(outage.Node, outage.From);
        _outages.Add(outage);
    }

    private bool EndOutage(NodeId node, Instant at)
    {
        var index = _outages.FindIndex(outage => outage.Node == node && outage.Until is null);
        if (index >= 0)
        {
            _outages[index] = _outages[index] with { Until = at };
        }

        return index >= 0;
    }

    /// <summary>Adds an event. Nodes that react to the same subject, or act at the same time, share a row.</summary>
    private void Add(LogEntry entry, string template, NodeId? actor, string? subject = null)
    {
        var maxGap = actor is null || subject is null ? TimeSpan.Zero : GroupingTime;
        var item = new Item(entry.At, template, subject, actor is { } node ? [node] : [], 1);
        var same = _items.Find(old => old.Template == template && old.Subject == subject);
        if (same is not null && entry.At - same.At <= maxGap)
        {
            _items.Remove(same);
            item = item with { Actors = same.Actors.Union(item.Actors), Count = same.Count + 1 };
        }

        _items.Insert(0, item);
        if (_items.Count > MaxItems)
        {
            _items.RemoveAt(MaxItems);
        }
    }

    /// <summary>One or more similar events, with the time of the latest.</summary>
    internal sealed record Item(
        Instant At, string Template, string? Subject, ImmutableHashSet<NodeId> Actors, int Count)
    {
        public string Text =>
            TextTemplate.Format(Template, NodeNameList.Format(Actors), Subject, CountedNoun.Format(Count, "hint"));
    }

    /// <summary>A period in which a node did not work. It has no end while it lasts.</summary>
    internal sealed record Outage(
        NodeId Node, string State, Instant From, bool IsStartKnown = true, Instant? Until = null)
    {
        /// <summary>False if only a status request has failed, and the failure detector has not agreed.</summary>
        public bool IsConfirmed { get; init; } = true;
    }

    /// <summary>A period in which a fault cut network links. It has no end while it lasts.</summary>
    internal sealed record CutPeriod(
        string Fault, ImmutableArray<LinkBarrier> Barriers, Instant From, Instant? Until = null)
    {
        public string Text => CutLinkFormatter.Format(Barriers, isOngoing: Until is null);
    }
}
