namespace DynamoKv.Engine.Node.Handoff;

/// <summary>Limits the number and size of the unacknowledged hints sent to one target.</summary>
internal sealed class HandoffWindow(IHintPolicy policy)
{
    private readonly Dictionary<Key, InFlightHint> _inFlightHints = [];
    private long _inFlightBytes;
    private int _refillAtCount = int.MaxValue;

    public int Count => _inFlightHints.Count;

    public bool IsFull => Count >= policy.Window || _inFlightBytes >= policy.WindowBytes;

    /// <summary>True if enough hints have been acknowledged to read the next ones.</summary>
    public bool NeedsRefill => Count <= _refillAtCount;

    /// <summary>True if a retry is scheduled because hint delivery was throttled (Dynamo paper, section 6.5).</summary>
    public bool IsRetryScheduled { get; set; }

    /// <summary>True if a refill is scheduled for the end of a rest, which leaves time for clients.</summary>
    public bool IsResting { get; set; }

    /// <summary>Returns true if the latest hint for a key is already in flight.</summary>
    public bool IsInFlight(Key key) => _inFlightHints.TryGetValue(key, out var sent) && !sent.IsOutdated;

    public void Add(Hint hint)
    {
        Remove(hint.Key);
        var bytes = policy.GetSize(hint);
        _inFlightHints.Add(hint.Key, new InFlightHint(hint.Versions.Digest, bytes, IsOutdated: false));
        _inFlightBytes += bytes;
    }

    /// <summary>Called after hints were added. A refill reads a window of keys, so it should send many.</summary>
    public void EndRefill() => _refillAtCount = policy.DeliversInBatches ? Count / 2 : int.MaxValue;

    /// <summary>Marks the in-flight copy as outdated if the stored hint has changed.</summary>
    public void OnHintStored(Hint hint)
    {
        if (_inFlightHints.TryGetValue(hint.Key, out var sent))
        {
            _inFlightHints[hint.Key] = sent with { IsOutdated = sent.Digest != hint.Versions.Digest };
        }
    }

    public void Remove(Key key)
    {
        _inFlightBytes -= _inFlightHints.Remove(key, out var sent) ? sent.Bytes : 0;
        CoreInvariant.Assert(Count > 0 || _inFlightBytes == 0, "an empty window must have no bytes in flight", _inFlightBytes);
    }

    /// <summary>
    /// Removes the hints that have been missing from the target's queue for a grace period, so that they are sent
    /// again. Returns true if a missing hint is still within its grace period.
    /// </summary>
    /// <param name="isQueued">Reports whether the hint with the given key and digest is in the target's queue.</param>
    public bool RemoveLost(Func<Key, ulong, bool> isQueued, Instant now, TimeSpan grace)
    {
        var isWaiting = false;
        foreach (var (key, sent) in _inFlightHints.ToArray())
        {
            Instant? missingSince = isQueued(key, sent.Digest) ? null : sent.MissingSince ?? now;
            if (now - missingSince >= grace)
            {
                Remove(key);
            }
            else
            {
                _inFlightHints[key] = sent with { MissingSince = missingSince };
                isWaiting |= missingSince is not null;
            }
        }

        return isWaiting;
    }

    private readonly record struct InFlightHint(
        ulong Digest, long Bytes, bool IsOutdated, Instant? MissingSince = null);
}
