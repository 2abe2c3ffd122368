using DynamoKv.Web.Live.Members;

namespace DynamoKv.Web.Live.Tracing;

/// <summary>
/// Streams every member's events and merges them into the log. Missed events are logged as gaps. The
/// <see cref="IMemberTraceListener"/> methods take the session's lock. Callers of the other methods must already hold
/// the lock.
/// </summary>
internal sealed class TraceCollector(
    Lock gate, MemberDirectory members, LiveEventPublisher events, MemberRowLoader rows, LiveOptions options,
    TimeProvider time) : IMemberTraceListener
{
    private const string NoViewersMessage =
        "Events were not collected because no one was watching the cluster through this server.";

    private readonly SortedDictionary<NodeId, MemberTraceSubscription> _subscriptions = [];
    private readonly TraceReorderBuffer _reorderBuffer = new(options.MaxLogEntries);
    private readonly FlowTracer _flowTracer = new(events.Log.Add);
    private bool _isStarted;

    public void Start()
    {
        _isStarted = true;
        UpdateStreams();
    }

    public void Stop()
    {
        _isStarted = false;
        UpdateStreams();
        AppendGaps(_reorderBuffer.Clear());
        foreach (var member in members.All.Where(member => member.IsTraceConnected))
        {
            member.IsTraceConnected = false;
            events.Append(new WorldEvent.TraceMissing(member.Node, null, NoViewersMessage) { IsUnwatched = true });
        }
    }

    /// <summary>Keeps one stream open per member while running, and closes all streams otherwise.</summary>
    public void UpdateStreams()
    {
        foreach (var (node, stream) in _subscriptions.Where(pair => !_isStarted || members.Find(pair.Key) is null).ToList())
        {
            _subscriptions.Remove(node);
            stream.Dispose();
        }

        foreach (var member in members.All.Where(member => _isStarted && !_subscriptions.ContainsKey(member.Node)))
        {
            _subscriptions.Add(member.Node, new MemberTraceSubscription(member.Client, this, time));
        }
    }

    public List<NodeId> GetUnfollowedMembers() =>
        [.. members.All.Where(member => !member.IsTraceConnected).Select(member => member.Node)];

    /// <summary>Appends the events whose order is final. Must be called once per tick.</summary>
    public void Flush()
    {
        var (steps, gaps) = _reorderBuffer.TakeReadyEvents();
        foreach (var step in steps)
        {
            _flowTracer.Add(step);
            members.Find(step.Node)?.LogEntryCount += 1;
        }

        AppendGaps(gaps);
    }

    /// <summary>Discards a removed member's buffered events so that it does not reappear in the snapshot.</summary>
    public void DiscardEvents(LiveMember removed)
    {
        if (removed.IsTraceConnected)
        {
            _reorderBuffer.RecordStreamEnd(removed.Node, "The node has left the cluster.");
        }

        AppendGaps(_reorderBuffer.RemoveMember(removed.Node));
    }

    public void OnTraceConnected(NodeId node)
    {
        lock (gate)
        {
            if (FindStreamingMember(node) is { } member)
            {
                (member.IsTraceConnected, member.IsTraceLost, member.HasLoggedRows) = (true, false, false);
                rows.LoadFirstPageIfNeeded(member);
            }
        }
    }

    public void OnTraceBatch(NodeId node, TraceBatch batch)
    {
        lock (gate)
        {
            if (FindStreamingMember(node) is { } member)
            {
                _reorderBuffer.Add(node, batch, member.ClockOffset);
            }
        }
    }

    public void OnTraceLost(NodeId node, string reason)
    {
        lock (gate)
        {
            if (FindStreamingMember(node) is { IsTraceLost: false } member)
            {
                (member.IsTraceConnected, member.IsTraceLost) = (false, true);
                _reorderBuffer.RecordStreamEnd(node, reason);
            }
        }
    }

    private LiveMember? FindStreamingMember(NodeId node) => _subscriptions.ContainsKey(node) ? members.Find(node) : null;

    private void AppendGaps(IEnumerable<WorldEvent.TraceMissing> gaps)
    {
        foreach (var gap in gaps)
        {
            events.Append(gap);
            members.Find(gap.Node)?.HasLoggedRows = false; // The missed events may have changed the member's rows.
        }
    }
}
