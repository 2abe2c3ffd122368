namespace DynamoKv.Client.Retries;

/// <summary>Chooses nodes in round-robin order, and avoids the nodes that failed recently or are silent.</summary>
/// <remarks>
/// <para>
/// A node is silent if it has answered nothing for <see cref="SilenceLimit"/>, not even a follow-up request, while
/// another node promptly answers newer requests. The follow-up distinguishes a frozen node from one that is busy with
/// a large request. The comparison distinguishes it from a cluster in which every node is slow.
/// </para>
/// <para>
/// For each attempt, call <see cref="MarkSent"/>, and then <see cref="MarkHealthy"/> or <see cref="MarkFailed"/>.
/// An attempt that the caller cancels stays unanswered, so short deadlines do not hide a frozen node.
/// </para>
/// </remarks>
/// <param name="addresses">The addresses. A node is identified by its index in this array.</param>
/// <param name="time">The clock.</param>
/// <param name="start">A random fraction that selects the first node, so that short-lived clients spread out.</param>
internal sealed class NodeRotation(Uri[] addresses, TimeProvider time, double start)
{
    public static readonly TimeSpan AvoidancePeriod = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan MaxAvoidancePeriod = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan SilenceLimit = TimeSpan.FromSeconds(1);

    // Requests that start together are often equally large, so they say no more than the first of them.
    private static readonly TimeSpan FollowUpGap = SilenceLimit / 2;

    private readonly Lock _gate = new();
    private readonly long _createdAt = time.GetTimestamp();
    private readonly NodeRecord[] _records = [.. addresses.Select(_ => new NodeRecord())];
    private int _next = (int)(start * addresses.Length);

    public int Count => addresses.Length;

    private TimeSpan Now => time.GetElapsedTime(_createdAt);

    public Uri this[int node] => addresses[node];

    /// <summary>Returns the node whose address is this very instance. Comparing addresses by value is slow.</summary>
    public int IndexOf(Uri address) => addresses.AsSpan().IndexOf<Uri>(address, ReferenceEqualityComparer.Instance);

    /// <summary>
    /// Returns the next eligible node, or -1 if none is eligible. If all eligible nodes are being avoided, returns the
    /// one whose avoidance ends first, or a silent one as a last resort, so that a single address is always used.
    /// </summary>
    public int Choose(Func<int, bool>? isEligible = null)
    {
        lock (_gate)
        {
            var now = Now;
            var (chosen, earliestEnd) = (-1, TimeSpan.MaxValue);
            for (var offset = 0; offset < Count; offset++)
            {
                var node = (_next + offset) % Count;
                if (isEligible?.Invoke(node) == false)
                {
                    continue;
                }

                var record = _records[node];
                var isSilent = IsSilent(record, now);
                if (TryAdmit(record, isSilent, now))
                {
                    chosen = node;
                    break;
                }

                var end = isSilent ? TimeSpan.MaxValue : record.AvoidedUntil.GetValueOrDefault();
                if (chosen < 0 || end < earliestEnd)
                {
                    (chosen, earliestEnd) = (node, end);
                }
            }

            _next = chosen < 0 ? _next : (chosen + 1) % Count;
            return chosen;
        }
    }

    /// <summary>
    /// Returns false if the node's last attempt failed, or if it has answered nothing for so long that the next attempt
    /// would be a follow-up.
    /// </summary>
    public bool IsResponsive(int node)
    {
        lock (_gate)
        {
            return _records[node] is { AvoidedUntil: null, WaitingSince: var since }
                && (since is null || Now - since < FollowUpGap);
        }
    }

    /// <summary>Records the start of an attempt. Returns the time to pass back with the attempt's outcome.</summary>
    public TimeSpan MarkSent(int node)
    {
        lock (_gate)
        {
            var (record, now) = (_records[node], Now);
            record.WaitingSince ??= now;
            if (now - record.WaitingSince >= FollowUpGap)
            {
                record.FollowUpSentAt ??= now;
            }

            return now;
        }
    }

    public void MarkHealthy(int node, TimeSpan sentAt) => EndAttempt(node, sentAt, isAnswered: true, avoidance: null);

    public void MarkFailed(int node, TimeSpan sentAt, DynamoKvException error)
    {
        var period = Math.Clamp(error.RetryAfter?.Ticks ?? 0, AvoidancePeriod.Ticks, MaxAvoidancePeriod.Ticks);
        EndAttempt(node, sentAt, isAnswered: error.Status is not null, TimeSpan.FromTicks(period));
    }

    // A failed or silent node gets one request per period until it responds, so a node that hangs stalls few requests.
    private static bool TryAdmit(NodeRecord record, bool isSilent, TimeSpan now)
    {
        if (now < record.AvoidedUntil || (isSilent && now < record.AdmittedAt + AvoidancePeriod))
        {
            return false;
        }

        record.AvoidedUntil = record.AvoidedUntil is null ? null : now + AvoidancePeriod;
        record.AdmittedAt = now;
        return true;
    }

    private static bool IsOverdue(NodeRecord record, TimeSpan now) => now - record.WaitingSince >= SilenceLimit;

    private bool IsSilent(NodeRecord record, TimeSpan now)
    {
        if (!IsOverdue(record, now))
        {
            return false;
        }

        foreach (var other in _records)
        {
            if (!IsOverdue(other, now) && other.PromptlyAnsweredSentAt >= record.FollowUpSentAt)
            {
                return true;
            }
        }

        return false;
    }

    private void EndAttempt(int node, TimeSpan sentAt, bool isAnswered, TimeSpan? avoidance)
    {
        lock (_gate)
        {
            var (record, now) = (_records[node], Now);
            record.AvoidedUntil = now + avoidance;
            (record.WaitingSince, record.FollowUpSentAt) = (null, null);
            record.PromptlyAnsweredSentAt = isAnswered && now - sentAt < SilenceLimit ? sentAt : null;
        }
    }

    /// <summary>What the client knows about one node. A comparison with a time that is null is false.</summary>
    private sealed class NodeRecord
    {
        public TimeSpan AdmittedAt { get; set; }

        /// <summary>When the node may be tried again, if its last attempt failed.</summary>
        public TimeSpan? AvoidedUntil { get; set; }

        /// <summary>The start of the first attempt since the node last answered or failed.</summary>
        public TimeSpan? WaitingSince { get; set; }

        /// <summary>The start of the first attempt that came at least <see cref="FollowUpGap"/> after that.</summary>
        public TimeSpan? FollowUpSentAt { get; set; }

        /// <summary>The start of the attempt that ended last, if it was answered within the silence limit.</summary>
        public TimeSpan? PromptlyAnsweredSentAt { get; set; }
    }
}
