using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Live.Members;

/// <summary>
/// Computes recent operation rates from the change in each member's counters between polls. Traces and snapshots are
/// unsuitable because they omit operations under load. Not thread-safe.
/// </summary>
internal sealed class OperationRateTracker
{
    private readonly Dictionary<NodeId, (Instant At, ClientRequestCounts? Counts)> _lastSamples = [];
    private readonly Queue<(Instant From, Instant Until, ClientRequestCounts Increase)> _deltas = new();

    /// <summary>Records a member's cumulative counts, which are null if the member is too old to report them.</summary>
    public void RecordCounts(NodeId node, Instant now, ClientRequestCounts? counts)
    {
        if (_lastSamples.GetValueOrDefault(node) is (var at, { } before) && counts is not null && now - at <= OperationRates.Window)
        {
            _deltas.Enqueue((at, now, new(counts.Gets - before.Gets, counts.Puts - before.Puts, counts.Deletes - before.Deletes, counts.Errors - before.Errors)));
        }

        _lastSamples[node] = (now, counts);
        RemoveExpiredDeltas(now);
    }

    /// <summary>
    /// Discards a member's last sample when the member is unresponsive, removed or restarted, because its counters may
    /// reset.
    /// </summary>
    public void ResetMember(NodeId node) => _lastSamples.Remove(node);

    /// <summary>Returns recent rates, or null if polling has just begun or a member reports no counts.</summary>
    public OperationRates? GetRates(Instant now)
    {
        RemoveExpiredDeltas(now);
        if (_deltas.Count == 0 || _lastSamples.Values.Any(sample => sample.Counts is null))
        {
            return null;
        }

        var span = _deltas.Max(delta => delta.Until) - _deltas.Min(delta => delta.From);
        return span < OperationRates.MinWindow ? null : new(span, Sum(one => one.Gets), Sum(one => one.Puts), Sum(one => one.Deletes), Sum(one => one.Errors));

        int Sum(Func<ClientRequestCounts, long> count) => (int)_deltas.Sum(delta => count(delta.Increase));
    }

    private void RemoveExpiredDeltas(Instant now)
    {
        while (_deltas.TryPeek(out var oldest) && now - oldest.Until >= OperationRates.Window)
        {
            _deltas.Dequeue();
        }
    }
}
