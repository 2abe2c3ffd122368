namespace DynamoKv.Web.UI.Views;

/// <summary>
/// A position in a run's event log. Short forward moves apply the events in between; other moves restart from a
/// snapshot.
/// </summary>
public sealed class LogCursor(IClusterLog session)
{
    public const int MaxCaptions = 120;

    /// <summary>The number of events before the cursor to replay after a jump, to rebuild the captions.</summary>
    public const int CaptionReplayEvents = 400;

    /// <summary>The maximum number of earlier events to search when recent events have no caption.</summary>
    public const int MaxCaptionSearchEvents = 64 * CaptionReplayEvents;

    private readonly List<Caption> _captions = [];
    private readonly List<LogEntry> _passedEvents = [];

    public ClusterSnapshot Snapshot { get; private set; } = session.SnapshotAt(0);

    /// <summary>The captions up to the cursor, oldest first. The list is replaced whenever the cursor moves.</summary>
    public IReadOnlyList<Caption> Captions { get; private set; } = [];

    /// <summary>The events that the last move passed over, oldest first. Empty after a jump.</summary>
    public IReadOnlyList<LogEntry> PassedEvents => _passedEvents;

    private bool HasOnlyBackgroundCaptions => _captions.TrueForAll(caption => caption.UndeliveredRoute is not null);

    /// <summary>Moves to the given event number, clamped to the available log.</summary>
    public void MoveTo(long target)
    {
        _passedEvents.Clear();
        var oldest = session.FirstEvent - 1;
        target = Math.Max(oldest, target);
        var distance = target - Snapshot.EventNumber;
        if (distance is < 0 or > CaptionReplayEvents || Snapshot.EventNumber < oldest)
        {
            JumpTo(target);
        }
        else if (distance > 0)
        {
            ApplyEventsUpTo(target);
            Captions = [.. _captions];
        }
    }

    private void JumpTo(long target)
    {
        _captions.Clear();
        Snapshot = session.SnapshotAt(Math.Max(0, target - CaptionReplayEvents));
        ApplyEventsUpTo(target);
        if (HasOnlyBackgroundCaptions)
        {
            FindEarlierCaptions(target);
        }

        _passedEvents.Clear();
        Captions = [.. _captions];
    }

    // An idle cluster logs only gossip, so search further back for the last event that has a caption.
    private void FindEarlierCaptions(long target)
    {
        var (current, recent) = (Snapshot, _captions.ToList());
        _captions.Clear();
        var (until, count) = (target - CaptionReplayEvents, CaptionReplayEvents);
        for (; HasOnlyBackgroundCaptions && until > 0 && target - until < MaxCaptionSearchEvents; until -= count, count *= 2)
        {
            _captions.Clear();
            Snapshot = session.SnapshotAt(Math.Max(0, until - count));
            ApplyEventsUpTo(until);
        }

        Snapshot = current;
        recent.ForEach(AddCaption);
    }

    // An unreachable node loses gossip all the time. Keep only the latest loss on each route, so that these captions do
    // not displace all others.
    private void AddCaption(Caption caption)
    {
        if (caption.UndeliveredRoute is { } route)
        {
            _captions.RemoveAll(earlier => earlier.UndeliveredRoute == route);
        }

        _captions.Add(caption);
    }

    private void ApplyEventsUpTo(long target)
    {
        var entries = session.ReadLog(Snapshot.EventNumber + 1, (int)(target - Snapshot.EventNumber));
        if (entries.Count > 0 && entries[0].Number > Snapshot.EventNumber + 1)
        {
            Snapshot = session.SnapshotAt(entries[0].Number - 1); // The events in between were just evicted.
        }

        foreach (var entry in entries)
        {
            // The log reports the loss of a response only after the response itself.
            if (entry.What is WorldEvent.ClientLeft { Operation: { } lost }
                && _captions.FindLastIndex(one => one.IsResponse && one.Operation == lost) is >= 0 and var response)
            {
                _captions[response] = ClientResponseNarration.MarkLost(_captions[response]);
            }

            if (Narration.Of(entry, Snapshot) is { } caption)
            {
                AddCaption(caption);
            }

            Snapshot = Snapshot.Apply(entry);
            _passedEvents.Add(entry);
        }

        if (_captions.Count > MaxCaptions)
        {
            _captions.RemoveRange(0, _captions.Count - MaxCaptions);
        }
    }
}
