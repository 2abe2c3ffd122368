namespace DynamoKv.Engine.Simulation;

/// <summary>Configures how the simulated network behaves when no fault is active.</summary>
public sealed record NetworkOptions
{
    /// <summary>The one-way latency of a message between nodes.</summary>
    public Latency Latency { get; init; } = Latency.Constant(TimeSpan.FromMilliseconds(1));

    /// <summary>The latencies of quorum messages, or null to use the default latency.</summary>
    public NetworkLegs? Legs { get; init; }

    /// <summary>The one-way latency between a client and the node that it contacts.</summary>
    public Latency Client { get; init; } = Latency.Constant(TimeSpan.Zero);

    public ImmutableArray<LinkLatency> Links { get; init; } = [];

    /// <summary>The bytes per second that each node can send, and also receive, or null for no limit.</summary>
    internal long? Bandwidth { get; init; }

    /// <summary>The probability (0 to 1) that a message is lost.</summary>
    public double Loss { get; init; }

    /// <summary>The probability (0 to 1) that a message is duplicated. The copy has its own delay.</summary>
    public double Duplicate { get; init; }

    /// <summary>True if each link delivers messages in order, false if delays can reorder messages.</summary>
    public bool IsFifo { get; init; }
}
