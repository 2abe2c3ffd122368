using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Cluster.Repairs;

/// <summary>
/// Finds how long ago an exchange ended. A node reports that time by its own clock, which may be wrong. A simulation's
/// log has the true time, and a real member's clock has a measured offset.
/// </summary>
internal sealed class ExchangeAges(IReadOnlyCluster session)
{
    private readonly IncrementalLogProjection<ImmutableDictionary<ReplicaPair, Instant>> _projection =
        new(() => ImmutableDictionary<ReplicaPair, Instant>.Empty, (ends, entries) => entries.Aggregate(ends, Apply));

    private ImmutableDictionary<ReplicaPair, Instant> _loggedEnds = ImmutableDictionary<ReplicaPair, Instant>.Empty;

    public void Update(ClusterSnapshot head)
    {
        if (session.Mode == SessionMode.Simulation)
        {
            _loggedEnds = _projection.GetStateAt(session, head.EventNumber);
        }
    }

    /// <param name="direction">The node that started the exchange, and its peer.</param>
    public TimeSpan GetAge(ReplicaPair direction, Instant reportedEnd) =>
        _loggedEnds.TryGetValue(direction, out var loggedEnd)
            ? session.Now - loggedEnd
            : session.Now - reportedEnd + session.GetClockOffset(direction.Left).GetValueOrDefault().Offset;

    private static ImmutableDictionary<ReplicaPair, Instant> Apply(
        ImmutableDictionary<ReplicaPair, Instant> ends, LogEntry entry) => entry.What switch
        {
            TraceEvent.ExchangeEnded ended => ends.SetItem(new(ended.Exchange.Source, ended.Peer), entry.At),
            TraceEvent.ExchangeAbandoned failed => ends.SetItem(new(failed.Exchange.Source, failed.Peer), entry.At),
            _ => ends,
        };
}
