namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>Creates the full-disk faults of random runs, half of which reach a threshold of the reserve.</summary>
internal static class FullDiskGenerator
{
    private static readonly ReserveLevel[] Levels =
        [ReserveLevel.InUse, ReserveLevel.InUse, ReserveLevel.Low, ReserveLevel.Exhausted];

    // The start time is already random. Drawing another number would change the rest of every pinned seed's plan.
    public static FullDiskAction Create(string name, NodeId node, Instant start) =>
        new(name, node) { Level = Levels[(long)start.SinceStart.TotalMilliseconds % Levels.Length] };
}
