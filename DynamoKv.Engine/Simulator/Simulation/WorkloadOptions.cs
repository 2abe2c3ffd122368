namespace DynamoKv.Engine.Simulation;

/// <summary>Configures an open-loop workload with Poisson arrivals, independent of response times.</summary>
public sealed record WorkloadOptions
{
    /// <summary>The number of clients. Each client writes with the context from its last read of the key.</summary>
    public required int Clients { get; init; }

    /// <summary>The total rate of all clients, in operations per simulated second.</summary>
    public required double OperationsPerSecond { get; init; }

    /// <summary>The keys to use. Each operation picks one uniformly at random.</summary>
    public required ImmutableArray<Key> Keys { get; init; }

    /// <summary>The fraction (0 to 1) of gets. Operations that are neither gets nor deletes are puts.</summary>
    public double GetShare { get; init; } = 0.5;

    /// <summary>The fraction (0 to 1) of operations that are deletes.</summary>
    public double DeleteShare { get; init; }

    /// <summary>The values to write, in round-robin order. If empty, the values are "v1", "v2" and so on.</summary>
    public ImmutableArray<string> Values { get; init; } = [];

    public Coordination Coordination { get; init; } = Coordination.ServerDriven;

    public Instant Start { get; init; } = Instant.Zero;

    /// <summary>The time at which the clients stop, or null to run indefinitely.</summary>
    public Instant? Stop { get; init; }
}
