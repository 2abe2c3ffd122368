namespace DynamoKv.Engine.Projections;

/// <summary>How wrong a node's clock is at the time of a snapshot.</summary>
/// <param name="Offset">How far the clock is ahead. A negative value means behind.</param>
/// <param name="Injected">The sum of the offsets that the active faults specify.</param>
internal sealed record ClockError(TimeSpan Offset, TimeSpan Injected, double DriftPpm)
{
    /// <summary>Returns null if the clock is right. A simulated clock that is set back stops instead.</summary>
    public static ClockError? Find(NodeId node, ClusterSnapshot snapshot)
    {
        var (offset, injected, drift) = (TimeSpan.Zero, TimeSpan.Zero, 0.0);
        foreach (var fault in snapshot.Faults.Values)
        {
            if (fault.Effect is NodeEffect.ClockSkew skew && skew.Node == node)
            {
                offset += skew.Offset + ((snapshot.Now - fault.Since) * (skew.DriftPpm / 1_000_000));
                injected += skew.Offset;
                drift += skew.DriftPpm;
            }
        }

        if (snapshot.Nodes.GetValueOrDefault(node)?.ClockFloor is { } floor && floor - snapshot.Now > offset)
        {
            offset = floor - snapshot.Now;
        }

        return offset == TimeSpan.Zero && injected == TimeSpan.Zero && drift == 0 ? null : new(offset, injected, drift);
    }
}
