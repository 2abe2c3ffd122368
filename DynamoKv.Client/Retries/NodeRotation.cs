namespace DynamoKv.Client.Retries;

/// <summary>Chooses nodes in round-robin order, and avoids the nodes that failed recently.</summary>
/// <param name="addresses">The addresses. A node is identified by its index in this array.</param>
/// <param name="time">The clock.</param>
/// <param name="start">A random fraction that selects the first node, so that short-lived clients spread out.</param>
internal sealed class NodeRotation(Uri[] addresses, TimeProvider time, double start)
{
    public static readonly TimeSpan AvoidancePeriod = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan MaxAvoidancePeriod = TimeSpan.FromMinutes(1);

    private readonly Lock _gate = new();
    private readonly long _createdAt = time.GetTimestamp();
    private readonly TimeSpan?[] _avoidedUntil = new TimeSpan?[addresses.Length];
    private int _next = (int)(start * addresses.Length);

    public int Count => addresses.Length;

    private TimeSpan Now => time.GetElapsedTime(_createdAt);

    public Uri this[int node] => addresses[node];

    /// <summary>
    /// Returns the next eligible node, or -1 if none is eligible. If all eligible nodes are being avoided, returns the
    /// one whose avoidance ends first, so that a single address is always used.
    /// </summary>
    public int Choose(Func<int, bool>? isEligible = null)
    {
        lock (_gate)
        {
            var chosen = -1;
            for (var offset = 0; offset < Count; offset++)
            {
                var node = (_next + offset) % Count;
                if (isEligible?.Invoke(node) == false)
                {
                    continue;
                }

                if (TryAdmit(node))
                {
                    chosen = node;
                    break;
                }

                chosen = chosen < 0 || _avoidedUntil[node] < _avoidedUntil[chosen] ? node : chosen;
            }

            _next = chosen < 0 ? _next : (chosen + 1) % Count;
            return chosen;
        }
    }

    public void MarkHealthy(int node)
    {
        lock (_gate)
        {
            _avoidedUntil[node] = null;
        }
    }

    public void MarkFailed(int node, TimeSpan? retryAfter)
    {
        var period = Math.Clamp(retryAfter?.Ticks ?? 0, AvoidancePeriod.Ticks, MaxAvoidancePeriod.Ticks);
        lock (_gate)
        {
            _avoidedUntil[node] = Now + TimeSpan.FromTicks(period);
        }
    }

    // A failed node gets one request per period until it responds, so a node that hangs stalls few requests.
    private bool TryAdmit(int node)
    {
        if (_avoidedUntil[node] is not { } until)
        {
            return true;
        }

        var now = Now;
        if (now < until)
        {
            return false;
        }

        _avoidedUntil[node] = now + AvoidancePeriod;
        return true;
    }
}
