namespace DynamoKv.Engine.Simulation.Runtime.Network;

/// <summary>One direction of a node's connection, or of a link. It carries bytes in the order of reservation.</summary>
internal sealed class SharedBandwidth
{
    private double _freeAt; // In microseconds. A fast link carries a small message in less than one.

    /// <summary>The rate, which is infinite if nothing limits it.</summary>
    public double BytesPerSecond { get; set; } = double.PositiveInfinity;

    /// <summary>Reserves time for bytes after earlier reservations, and returns when the last byte leaves.</summary>
    public Instant Reserve(long bytes, Instant now)
    {
        if (double.IsPositiveInfinity(BytesPerSecond))
        {
            return now;
        }

        _freeAt = Math.Max(_freeAt, now.Microseconds) + (bytes * TimeSpan.MicrosecondsPerSecond / BytesPerSecond);
        return new Instant((long)Math.Ceiling(_freeAt));
    }
}
