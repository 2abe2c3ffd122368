// Defines the continuous workload that named clients generate.
namespace DynamoKv.Engine.Simulation.Clients;

/// <summary>The workload for clients c1, c2 and so on. Faults do not affect its random choices.</summary>
public sealed record ClientLoad
{
    public const int MaxClients = 10_000;

    public required int Clients { get; init; }

    /// <summary>True if clients are created on demand. <see cref="Clients"/> is then their limit.</summary>
    internal bool HasAutoClients { get; init; }

    public Instant Start { get; init; } = Instant.Zero;

    /// <summary>The time after which clients start no new operations, or null to run indefinitely.</summary>
    public Instant? Stop { get; init; }

    public required ClientPace Pace { get; init; }

    public required KeyChoice Keys { get; init; }

    /// <summary>The fraction (0 to 1) of gets. Operations that are neither gets nor deletes are puts.</summary>
    public double GetShare { get; init; } = 0.5;

    /// <summary>The fraction (0 to 1) of operations that are deletes.</summary>
    public double DeleteShare { get; init; }

    public PutMode Puts { get; init; } = PutMode.LastRead;

    /// <summary>The minimum size of a generated value, in bytes. If this is 0, values look like "c3-17".</summary>
    public int ValueBytes { get; init; }

    /// <summary>The values that each client writes in turn. If empty, unique values are generated.</summary>
    public ImmutableArray<string> Values { get; init; } = [];

    /// <summary>Returns the name of the client with the given one-based number.</summary>
    public static string NameOf(int number) => string.Create(CultureInfo.InvariantCulture, $"c{number}");
}

/// <summary>Specifies how a client chooses the context and value of a put.</summary>
public enum PutMode
{
    /// <summary>Writes with the context of the client's last read of the key, if there was one.</summary>
    LastRead,

    Blind,

    /// <summary>Reads, merges the siblings as a set, adds an element and writes with the read's context.</summary>
    AddToSet,

    /// <summary>Reads the key, then writes one value that supersedes all versions read.</summary>
    Replace,
}
