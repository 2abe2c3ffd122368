namespace DynamoKv.Engine.Simulation;

/// <summary>
/// The latencies of the four quorum message types, or legs: W, A, R and S ("Probabilistically Bounded Staleness",
/// section 4.1). Unset legs and all other messages use the default network latency.
/// </summary>
public sealed record NetworkLegs
{
    /// <summary>The latency of a write or read repair sent to a replica (W).</summary>
    public Latency? Write { get; init; }

    /// <summary>The latency of a replica's response to a write (A).</summary>
    public Latency? Acknowledgement { get; init; }

    /// <summary>The latency of a read request sent to a replica (R).</summary>
    public Latency? Read { get; init; }

    /// <summary>The latency of a replica's response to a read (S).</summary>
    public Latency? Reply { get; init; }

    public static NetworkLegs All(Latency latency) => new() { Write = latency, Acknowledgement = latency, Read = latency, Reply = latency };

    /// <summary>Formats the latencies, for example "legs: { write: { dist: exponential, mean: 5ms } }".</summary>
    public string ToScenarioLine()
    {
        List<string> fields = [];
        AddField(fields, "write", Write);
        AddField(fields, "ack", Acknowledgement);
        AddField(fields, "read", Read);
        AddField(fields, "reply", Reply);
        return fields.Count == 0 ? "legs: {}" : $"legs: {{ {string.Join(", ", fields)} }}";
    }

    private static void AddField(List<string> fields, string name, Latency? latency)
    {
        if (latency is not null)
        {
            fields.Add($"{name}: {latency}");
        }
    }
}
