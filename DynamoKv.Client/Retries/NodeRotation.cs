using DynamoKv.Client.Routing;

namespace DynamoKv.Client.Retries;

/// <summary>Chooses nodes in round-robin order, and avoids a failed or silent node until it passes a probe.</summary>
/// <remarks>
/// <para>
/// A node is silent if it has answered nothing for <see cref="SilenceLimit"/>, not even a follow-up request, while
/// another node promptly answers newer requests. The follow-up distinguishes a frozen node from one that is busy with
/// a large request. The comparison distinguishes it from a cluster in which every node is slow.
/// </para>
/// <para>
/// A timeout or a missed quorum looks the same whether the node is cut off or only waits for a slow peer. Such a
/// failure is excused if the node has just shown that it reaches its peers. Otherwise, the node is probed at once.
/// </para>
/// <para>
/// For each attempt, call <see cref="MarkSent"/>, and then <see cref="MarkHealthy"/> or <see cref="MarkFailed"/>.
/// An attempt that the caller cancels stays unanswered, so short deadlines do not hide a frozen node.
/// </para>
/// </remarks>
/// <param name="addresses">The addresses. A node is identified by its index in this array.</param>
/// <param name="time">The clock.</param>
/// <param name="start">A random fraction that selects the first node, so that short-lived clients spread out.</param>
/// <param name="attemptTimeout">A probe that takes longer fails, because a request would have failed too.</param>
/// <param name="startProbe">Starts a probe, and later calls <see cref="EndProbe"/> unless it was canceled.</param>
internal sealed class NodeRotation(
    Uri[] addresses,
    TimeProvider time,
    double start,
    TimeSpan attemptTimeout,
    Action<int, CancellationToken> startProbe) : IDisposable
{
    /// <summary>
    /// How many failures in a row are excused. This limits the cost of a node that is cut off just after its probe.
    /// </summary>
    public const int MaxExcusedFailures = 20;

    public static readonly TimeSpan ProbePeriod = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan MaxRetryAfter = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan SilenceLimit = TimeSpan.FromSeconds(1);

    // Requests that start together are often equally large, so they say no more than the first of them.
    private static readonly TimeSpan FollowUpGap = SilenceLimit / 2;

    private readonly Lock _gate = new();
    private readonly long _createdAt = time.GetTimestamp();
    private readonly NodeRecord[] _records = [.. addresses.Select(_ => new NodeRecord(new(ProbePeriod, time)))];
    private int _next = (int)(start * addresses.Length) % addresses.Length;

    public int Count => addresses.Length;

    private TimeSpan Now => time.GetElapsedTime(_createdAt);

    public Uri this[int node] => addresses[node];

    /// <summary>Returns the node whose address is this very instance. Comparing addresses by value is slow.</summary>
    public int IndexOf(Uri address) => addresses.AsSpan().IndexOf<Uri>(address, ReferenceEqualityComparer.Instance);

    /// <summary>Returns the node for a request's first attempt, and probes the nodes that the request skips.</summary>
    public int Choose()
    {
        int turn, chosen;
        lock (_gate)
        {
            turn = _next;
            chosen = Advance(isEligible: null);
        }

        for (var skipped = turn; skipped != chosen; skipped = (skipped + 1) % Count)
        {
            ProbeIfDue(skipped);
        }

        return chosen;
    }

    /// <summary>Returns the next eligible node, or -1 if none is eligible.</summary>
    public int Choose(Func<int, bool> isEligible)
    {
        lock (_gate)
        {
            return Advance(isEligible);
        }
    }

    /// <summary>
    /// Returns false if the node is avoided after a failure, or if it has answered nothing for so long that the next
    /// attempt would be a follow-up.
    /// </summary>
    public bool IsResponsive(int node)
    {
        lock (_gate)
        {
            return _records[node] is { ProbeDueAt: null, WaitingSince: var since }
                && (since is null || Now - since < FollowUpGap);
        }
    }

    /// <summary>
    /// Returns true if the node has answered any request in the second half of an attempt's wait, so it is not frozen.
    /// Responses in the first half may have left the node before it froze.
    /// </summary>
    public bool IsAnsweringOthers(int node, TimeSpan sentAt)
    {
        lock (_gate)
        {
            return _records[node].AnsweredAt > (sentAt + Now) / 2;
        }
    }

    /// <summary>Returns true if the node is responsive, and its latest response, if any, was not slow.</summary>
    public bool IsPrompt(int node)
    {
        lock (_gate)
        {
            return IsResponsive(node) && _records[node] is { AnsweredAt: null } or { PromptlyAnsweredSentAt: not null };
        }
    }

    /// <summary>
    /// Records an attempt that the client has left early. The node is not avoided as failed, because every node may be
    /// slow. The wait counts as a follow-up instead, so the node is silent once another answers promptly.
    /// </summary>
    public void MarkAbandoned(int node, TimeSpan sentAt)
    {
        lock (_gate)
        {
            _records[node].WaitingSince ??= sentAt;
            _records[node].FollowUpSentAt ??= Now;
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

    public void MarkHealthy(int node, TimeSpan sentAt)
    {
        lock (_gate)
        {
            _records[node].Succeed(sentAt, Now);
        }
    }

    public void MarkFailed(int node, TimeSpan sentAt, DynamoKvException error)
    {
        lock (_gate)
        {
            var (record, now) = (_records[node], Now);
            var isAnswered = error.Status is not null;
            var isExcused = ++record.ConsecutiveFailures <= MaxExcusedFailures && HasExcuse(record, sentAt, error, now);
            if (isAnswered || !isExcused)
            {
                record.EndWait(sentAt, now, isAnswered);
            }

            if (!isExcused)
            {
                record.Avoid(now + GetProbeDelay(error));
            }
        }
    }

    public void EndProbe(int node, bool hasPassed)
    {
        lock (_gate)
        {
            var (record, now) = (_records[node], Now);
            if (hasPassed && (attemptTimeout == Timeout.InfiniteTimeSpan || now - record.ProbedAt <= attemptTimeout))
            {
                record.Succeed(record.ProbedAt, now);
                record.PassedProbeAt = now;
            }
            else if (record.ProbeDueAt is not null)
            {
                // A silent node stays silent, and one that has served a request in the meantime stays in use.
                record.EndWait(record.ProbedAt, now, isAnswered: false);
                record.Avoid(now);
            }
        }
    }

    /// <summary>Cancels the probes.</summary>
    public void Dispose() => Array.ForEach(_records, static record => record.Probes.Dispose());

    private static bool MayBeCausedByPeer(DynamoKvException error) =>
        error.IsQuorumFailure || error.Error == DynamoKvError.Timeout;

    // A recent probe excuses only what the node itself reports, because a node that does not answer may have frozen.
    private static bool HasExcuse(NodeRecord record, TimeSpan sentAt, DynamoKvException error, TimeSpan now) =>
        (MayBeCausedByPeer(error) && record.SucceededSentAt > sentAt)
        || (error.IsQuorumFailure && now - record.PassedProbeAt < ProbePeriod);

    private static TimeSpan GetProbeDelay(DynamoKvException error) => MayBeCausedByPeer(error)
        ? TimeSpan.Zero
        : TimeSpan.FromTicks(Math.Clamp(error.RetryAfter?.Ticks ?? 0, ProbePeriod.Ticks, MaxRetryAfter.Ticks));

    private static bool IsOverdue(NodeRecord record, TimeSpan now) => now - record.WaitingSince >= SilenceLimit;

    // If every eligible node is avoided, the request goes to the one whose probe is due first. A node that has left a
    // request or a probe unanswered is the last resort, because it would probably stall this request too.
    private int Advance(Func<int, bool>? isEligible)
    {
        var now = Now;
        var (chosen, earliest) = (-1, TimeSpan.MaxValue);
        for (var offset = 0; offset < Count; offset++)
        {
            var node = (_next + offset) % Count;
            if (isEligible?.Invoke(node) == false)
            {
                continue;
            }

            var record = _records[node];
            if (record.ProbeDueAt is null && !IsSilent(record, now))
            {
                chosen = node;
                break;
            }

            var due = IsOverdue(record, now) ? TimeSpan.MaxValue : record.ProbeDueAt.GetValueOrDefault();
            if (chosen < 0 || due < earliest)
            {
                (chosen, earliest) = (node, due);
            }
        }

        _next = chosen < 0 ? _next : (chosen + 1) % Count;
        return chosen;
    }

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

    // Starting and canceling a probe run the transport's code, so neither happens under the lock.
    private void ProbeIfDue(int node)
    {
        var record = _records[node];
        lock (_gate)
        {
            if (Now < record.ProbeDueAt)
            {
                return;
            }
        }

        if (record.Probes.TryStart(out var cancellationToken))
        {
            lock (_gate)
            {
                record.ProbedAt = Now;
                record.WaitingSince ??= record.ProbedAt;
            }

            startProbe(node, cancellationToken);
        }
    }

    /// <summary>What the client knows about one node. A comparison with a time that is null is false.</summary>
    private sealed class NodeRecord(BackgroundCallSlot probes)
    {
        public BackgroundCallSlot Probes => probes;

        /// <summary>The start of the latest probe.</summary>
        public TimeSpan ProbedAt { get; set; }

        /// <summary>The end of the latest probe that passed.</summary>
        public TimeSpan? PassedProbeAt { get; set; }

        /// <summary>The latest start of an attempt or probe that succeeded.</summary>
        public TimeSpan? SucceededSentAt { get; private set; }

        public long ConsecutiveFailures { get; set; }

        /// <summary>When the node may be probed, or null unless it is avoided after a failure.</summary>
        public TimeSpan? ProbeDueAt { get; private set; }

        /// <summary>The start of the first attempt or probe since the node last answered or failed.</summary>
        public TimeSpan? WaitingSince { get; set; }

        /// <summary>The start of the first attempt that came at least <see cref="FollowUpGap"/> after that.</summary>
        public TimeSpan? FollowUpSentAt { get; set; }

        /// <summary>The start of the attempt that ended last, if it was answered within the silence limit.</summary>
        public TimeSpan? PromptlyAnsweredSentAt { get; private set; }

        /// <summary>The time of the latest response, even if it was an error.</summary>
        public TimeSpan? AnsweredAt { get; private set; }

        public void EndWait(TimeSpan sentAt, TimeSpan now, bool isAnswered)
        {
            AnsweredAt = isAnswered ? now : AnsweredAt;
            (WaitingSince, FollowUpSentAt) = (null, null);
            PromptlyAnsweredSentAt = isAnswered && now - sentAt < SilenceLimit ? sentAt : null;
        }

        public void Succeed(TimeSpan sentAt, TimeSpan now)
        {
            EndWait(sentAt, now, isAnswered: true);
            (ProbeDueAt, ConsecutiveFailures) = (null, 0);
            SucceededSentAt = SucceededSentAt > sentAt ? SucceededSentAt : sentAt;
        }

        public void Avoid(TimeSpan probeDueAt) => ProbeDueAt = ProbeDueAt > probeDueAt ? ProbeDueAt : probeDueAt;
    }
}
