using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>
/// Follows the recent requests for one key through the event log. Playback reads only the new events. Not thread-safe;
/// one page owns each instance, and shares it among its views.
/// </summary>
internal sealed class KeyRequestTracker
{
    /// <summary>How far back to read after a jump, so that selecting a key in a long run stays fast.</summary>
    private const int MaxLookBack = 40_000;
    private const int BatchSize = 4_096;
    private const int MaxRequests = 64;
    private const int MaxLifecycleEvents = 256;

    private readonly List<TracedRequest> _requests = [];
    private readonly List<TracedRequest> _writes = []; // Kept separately, so that many reads do not evict them.
    private readonly List<LogEntry> _asks = [];
    private readonly List<LogEntry> _earlyDepartures = []; // Of clients that left before their request arrived.
    private readonly List<LogEntry> _lifecycle = [];
    private readonly List<(long Number, WorldEvent.FaultInjected Fault)> _cuts = [];
    private readonly List<TracedHint> _storedHints = [];
    private readonly Dictionary<long, List<TracedRequest>> _requestsByMessage = [];
    private readonly Dictionary<NodeId, NodeId> _lastSenders = []; // Of the key's background messages, by receiver.
    private readonly LastResult<RingRequests> _result = new();
    private (IClusterLog Log, Key Key)? _subject;
    private long _readThrough;
    private long _lastChange;
    private TracedRequest? _shown;
    private ReplicaCopy? _lastCopy;

    /// <summary>A request to keep, however many requests follow it.</summary>
    public OperationId? Retained { get; set; }

    /// <summary>Returns the requests as of an event. Returns the same instance until they change.</summary>
    /// <param name="operation">The request to show instead of the latest one.</param>
    /// <param name="message">A message whose request is shown in preference to any other.</param>
    public RingRequests GetAt(
        IClusterSession session, long cursor, Key? key, RingClientNames names, OperationId? operation = null,
        long? message = null)
    {
        if (key is not { } selected || Read(session, cursor, selected) is not [.., var latest])
        {
            return RingRequests.None;
        }

        var shown = _shown = (message is { } number ? _requests.Find(one => one.HasMessage(number)) : null)
            ?? (operation is { } id ? Find(id) : null) ?? latest;
        var now = session.ReadLog(cursor, 1) is [var current] ? current.At : latest.Entries[^1].At;
        return _result.Get((shown, _lastChange, names, _requests.Sum(one => one.CountExpirations(now))), () =>
        {
            var clients = ClientMarkBuilder.Build(
                _requests[..(_requests.IndexOf(shown) + 1)], names, WriteNumberIndex.Get(session, selected), now,
                read => FindMissedWrite(read, session));
            var (client, arrival) = (clients.First(one => one.IsLatest), shown.Entries[0].Number);
            var replicas = RequestReplicas.Find(shown, session);
            var meter = QuorumMeterBuilder.Build(shown, replicas, client.IsStale, session, now);
            return new RingRequests(clients, meter, [.. shown.LostMessages])
            {
                ArrivalEvent = arrival,
                LostHints = [.. shown.Hints.Where(hint => hint.IsLost).Select(hint => (hint.Holder, hint.Target))],
                LastCopy = _lastCopy,
                Flow = RequestFlowBuilder.Build(
                    shown, client, meter, replicas, _lifecycle.FindAll(entry => entry.Number > arrival), session, now),
                LaterCuts = [.. _cuts.Where(cut => cut.Number > arrival).SelectMany(cut => cut.Fault.Barriers)],
                LastWrite = _requests.FindLast(
                    one => !one.IsReading && one.Answers.Exists(ack => ack.IsSuccess))?.Request,
            };
        });
    }

    /// <summary>Returns the key's recent requests as of an event, oldest first.</summary>
    public IReadOnlyList<TracedRequest> Read(IClusterSession session, long cursor, Key key)
    {
        if (_subject != (session, key) || cursor < _lastChange || cursor - _readThrough > MaxLookBack)
        {
            _requests.Clear();
            _writes.Clear();
            _asks.Clear();
            _earlyDepartures.Clear();
            _lifecycle.Clear();
            _cuts.Clear();
            _storedHints.Clear();
            _requestsByMessage.Clear();
            _lastSenders.Clear();
            (_subject, _lastChange, _lastCopy) = ((session, key), 0, null);
            _readThrough = Math.Max(0, cursor - MaxLookBack);
        }

        ReadThrough(session, cursor, key);
        return _requests;
    }

    private static void AddBounded<T>(List<T> list, T item, int limit)
    {
        list.Add(item);
        list.RemoveRange(0, Math.Max(0, list.Count - limit));
    }

    private ClientRequest? FindMissedWrite(TracedRequest read, IClusterSession session)
    {
        if (read is { Response: ClientResponse.Read, Missed.IsChecked: false })
        {
            var mode = session.OptionsAt(read.CoordinatedAt).VersionMode;
            read.Missed = (true, StaleReadFinder.FindMissedWrite(read, _writes, mode));
        }

        return read.Missed.Write;
    }

    private void ReadThrough(IClusterSession log, long cursor, Key key)
    {
        var timeout = log.OptionsAt(cursor).RequestTimeout;
        _readThrough = Math.Max(_readThrough, log.FirstEvent - 1);
        while (_readThrough < cursor
            && log.ReadLog(_readThrough + 1, (int)Math.Min(BatchSize, cursor - _readThrough)) is [.., var last] entries)
        {
            foreach (var entry in entries)
            {
                var hasExpired = _requests is [.., var latest] && latest.TryExpire(entry.At, timeout);
                var hasChangedHint = ApplyToHints(entry);
                var hasCopied = ApplyToCopies(entry, key);
                if (Apply(entry, key) || hasExpired || hasChangedHint || hasCopied)
                {
                    _lastChange = entry.Number;
                }
            }

            _readThrough = last.Number;
        }
    }

    private bool ApplyToHints(LogEntry entry)
    {
        var hasChanged = false;
        foreach (var hint in _storedHints)
        {
            hasChanged |= hint.Removal is null && hint.Apply(entry);
        }

        return hasChanged;
    }

    private bool ApplyToCopies(LogEntry entry, Key key)
    {
        if (entry.What is WorldEvent.MessageSent { Message.About: null } sent && MessageSubject.Names(sent.Message, key))
        {
            _lastSenders[sent.Receiver] = sent.Sender;
        }
        else if (entry is { Node: { } target, What: TraceEvent.VersionsStored stored } && stored.Key == key
            && stored.Reason is StoreReason.HandedOff or StoreReason.Exchanged
            && _lastSenders.TryGetValue(target, out var source))
        {
            _lastCopy = new ReplicaCopy(entry.Number, source, target, stored.Versions);
            return true;
        }

        return false;
    }

    /// <summary>Returns true if the event may have changed a request.</summary>
    private bool Apply(LogEntry entry, Key key)
    {
        switch (entry.What)
        {
            case WorldEvent.ClientAsked asked when asked.Key == key:
                AddBounded(_asks, entry, MaxRequests);
                Find(asked.Operation)?.Client = asked.Client;
                return true;
            case WorldEvent.ClientLeft { Operation: { } left } when Find(left) is null && FindAsk(left) is not null:
                AddBounded(_earlyDepartures, entry, MaxRequests);
                return true;
            case TraceEvent.RequestEntered { Request: var request } when request.Key == key:
                Add(request, entry);
                return true;
            case WorldEvent.MessageSent sent:
                return StartMessage(sent, entry);
            case WorldEvent.MessageDropped dropped:
                return EndMessage(dropped.Number, entry);
            case WorldEvent.MessageDelivered delivered:
                return EndMessage(delivered.Number, entry);
            case WorldEvent.MessageDelayed delayed when _requestsByMessage.TryGetValue(delayed.Number, out var owners):
                owners.ForEach(owner => owner.Apply(entry));
                return true;
            case WorldEvent.NodeCrashed crashed:
                _requests.FindAll(one => one.Request.Operation.Entry == crashed.Node).ForEach(one => one.Abandon());
                return AddLifecycleEvent(entry, crashed.Node);
            case WorldEvent.NodePaused paused:
                return AddLifecycleEvent(entry, paused.Node);
            case WorldEvent.NodeRestarted restarted:
                _requests.ForEach(one => one.LostMessages.Clear());
                return AddLifecycleEvent(entry, restarted.Node);
            case WorldEvent.NodeResumed resumed:
                _requests.ForEach(one => one.LostMessages.Clear());
                return AddLifecycleEvent(entry, resumed.Node);
            case WorldEvent.FaultInjected { Barriers.IsEmpty: false } cut:
                _cuts.Add((entry.Number, cut));
                return true;
            case WorldEvent.FaultHealed healed:
                _cuts.RemoveAll(one => one.Fault.Fault == healed.Fault);
                _requests.ForEach(one => one.LostMessages.Clear());
                return true;
            default:
                var traced = TracedRequest.GetOperation(entry.What) is { } operation ? Find(operation) : null;
                traced?.Apply(entry);
                if (traced is not null && entry.What is TraceEvent.HintKept)
                {
                    _storedHints.Clear();
                    _storedHints.AddRange(_requests.SelectMany(one => one.Hints).Where(hint => hint.Removal is null));
                }

                return traced is not null;
        }
    }

    private void Add(ClientRequest request, LogEntry arrival)
    {
        var asked = FindAsk(request.Operation);
        var client = (asked?.What as WorldEvent.ClientAsked)?.Client;
        var traced = new TracedRequest(request) { Asked = asked, Client = client, Entries = { arrival } };
        _earlyDepartures.FindAll(left => TracedRequest.GetOperation(left.What) == request.Operation)
            .ForEach(traced.Apply);
        _requests.Add(traced);
        if (_requests.Count > MaxRequests)
        {
            _requests.RemoveAt(_requests.FindIndex(one => one != _shown && one.Request.Operation != Retained));
        }

        if (request is not ClientRequest.Get)
        {
            AddBounded(_writes, traced, MaxRequests);
        }
    }

    private bool AddLifecycleEvent(LogEntry entry, NodeId node)
    {
        AddBounded(_lifecycle, entry with { Node = node }, MaxLifecycleEvents);
        return true;
    }

    // Several requests can share a message.
    private bool StartMessage(WorldEvent.MessageSent sent, LogEntry entry)
    {
        var owners = MessageSubject.OperationsOf(sent.Message).Select(Find).OfType<TracedRequest>().ToList();
        if (owners.Count > 0)
        {
            owners.ForEach(owner => owner.Apply(entry));
            _requestsByMessage[sent.Number] = owners;
        }

        return owners.Count > 0;
    }

    private bool EndMessage(long number, LogEntry entry)
    {
        _requestsByMessage.Remove(number, out var owners);
        owners?.ForEach(owner => owner.Apply(entry));
        return owners is not null;
    }

    private LogEntry? FindAsk(OperationId operation) =>
        _asks.FindLast(one => ((WorldEvent.ClientAsked)one.What).Operation == operation);

    private TracedRequest? Find(OperationId operation) => _requests.FindLast(one => one.Request.Operation == operation);
}
