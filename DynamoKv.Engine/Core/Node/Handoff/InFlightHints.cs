using DynamoKv.Engine.Node.Background;

namespace DynamoKv.Engine.Node.Handoff;

/// <summary>Tracks the unacknowledged hints for one target, and decides when they count as lost.</summary>
/// <remarks>A lost hint stays on the disk, so it is sent again.</remarks>
internal sealed class InFlightHints(NodeScope scope, IHintPolicy policy, NodeId target)
{
    private readonly RecoveryWindow _window = new(scope, target, scope.Options.RequestTimeout);
    private readonly Dictionary<Key, SentHint> _sentHints = [];
    private int _refillAtCount = int.MaxValue;
    private NodeTimer.HintsUnanswered? _timer;

    public int Count => _sentHints.Count;

    public bool IsFull => Count >= policy.Window || _window.BytesInFlight >= scope.ScanThrottle.PageBytes
        || !_window.HasCapacity(policy.Window);

    /// <summary>True if a retry is scheduled because hint delivery was throttled (Dynamo paper, section 6.5).</summary>
    public bool IsRetryScheduled { get; set; }

    /// <summary>Returns true if the latest hint for a key is already in flight.</summary>
    public bool Contains(Key key) => _sentHints.TryGetValue(key, out var sent) && !sent.IsOutdated;

    public void Add(Hint hint)
    {
        // The acknowledgement of an outdated copy releases the new one too, so the two share one place.
        var earlier = _sentHints.TryGetValue(hint.Key, out var sent) ? sent.Copy : null;
        var copy = earlier ?? _window.RecordSent(policy.GetSize(hint));
        _sentHints[hint.Key] = new SentHint(hint.Versions.Digest, copy, IsOutdated: false);
    }

    /// <summary>Called after hints were added. A refill reads a window of keys, so it should send many.</summary>
    public void EndRefill()
    {
        var inFlight = _window.MessagesInFlight;
        _refillAtCount = policy.DeliversInBatches ? inFlight / 2 : int.MaxValue;
        if (scope.RecoveryPolicy.AdaptsToLinks && _timer is null && inFlight > 0)
        {
            ScheduleTimeout(_window.Timeout);
        }
    }

    /// <summary>Returns false if a refill must wait for more acknowledgements, or for the end of a rest.</summary>
    public bool TryBeginRefill() =>
        _window.MessagesInFlight <= _refillAtCount && !_window.TryRest(new NodeTimer.HintsMayFlow(target));

    public void Resume()
    {
        IsRetryScheduled = false;
        _window.EndRest();
    }

    /// <summary>Marks the copy in flight as outdated if the stored hint has changed.</summary>
    public void OnHintStored(Hint hint)
    {
        if (_sentHints.TryGetValue(hint.Key, out var sent))
        {
            _sentHints[hint.Key] = sent with { IsOutdated = sent.Digest != hint.Versions.Digest };
        }
    }

    public void RecordAcknowledgement(Key key)
    {
        if (_sentHints.Remove(key, out var sent) && sent.Copy is { } copy)
        {
            _window.RecordResponse(copy);
        }
        else
        {
            _window.RecordLateResponse();
        }
    }

    /// <summary>Keeps a refused hint from being sent again before the next interval.</summary>
    public void RecordRefusal(Key key)
    {
        if (_sentHints.TryGetValue(key, out var sent) && sent.Copy is { } copy)
        {
            _window.RecordResponse(copy);
            _sentHints[key] = sent with { Copy = null };
        }
    }

    /// <summary>Called at each delivery interval, which is the only timeout of the plain protocol.</summary>
    public void OnIntervalEnded()
    {
        if (!scope.RecoveryPolicy.AdaptsToLinks || _window.MessagesInFlight == 0)
        {
            Clear();
        }

        foreach (var (key, sent) in _sentHints)
        {
            if (sent.Copy is null)
            {
                _sentHints.Remove(key);
            }
        }
    }

    /// <summary>Assumes that the hints were lost while the target was unreachable, unless they are arriving.</summary>
    public void OnTargetRecovered()
    {
        if (!_window.IsDelivering)
        {
            Clear();
        }
    }

    /// <summary>Returns true if the hints in flight have timed out, so that the caller must deliver again.</summary>
    public bool Handle(NodeTimer.HintsUnanswered timer)
    {
        if (timer != _timer)
        {
            return false;
        }

        _timer = null;
        if (_window.GetTimeLeft() is var left && left > TimeSpan.Zero)
        {
            ScheduleTimeout(left);
            return false;
        }

        if (_window.MessagesInFlight == 0)
        {
            return false;
        }

        _window.RecordTimeout();
        _sentHints.Clear();
        return true;
    }

    /// <summary>Counts every hint in flight as lost.</summary>
    public void Clear()
    {
        _window.Clear();
        _sentHints.Clear();
        (_refillAtCount, IsRetryScheduled, _timer) = (int.MaxValue, false, null);
    }

    private void ScheduleTimeout(TimeSpan delay)
    {
        _timer = new NodeTimer.HintsUnanswered(target, scope.Now + delay);
        scope.Outbox.Schedule(delay, _timer);
    }

    /// <param name="Copy">Null if the target has refused the hint.</param>
    private readonly record struct SentHint(ulong Digest, SentCopy? Copy, bool IsOutdated);
}
