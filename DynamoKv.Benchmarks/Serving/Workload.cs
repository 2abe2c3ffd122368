namespace DynamoKv.Benchmarks.Serving;

/// <summary>A kind of request and the number of connections that send it, each with one request in flight.</summary>
/// <param name="Name">The name in the --workloads option.</param>
/// <param name="Connections">The number of connections.</param>
/// <param name="OperationsPerRequest">The number of keys that each request reads or writes.</param>
public sealed record Workload(string Name, int Connections, int OperationsPerRequest)
{
    public static Workload Puts { get; } = new("puts", 64, 1);

    public static Workload Gets { get; } = new("gets", 64, 1);

    public static Workload Batches { get; } = new("batches", 8, 200);

    public static Workload BatchedGets { get; } = Batches with { Name = "batched-gets" };

    /// <summary>The workloads that are compared with other stores.</summary>
    public static IReadOnlyList<Workload> All { get; } = [Puts, Gets, Batches];

    /// <inheritdoc/>
    public override string ToString() => OperationsPerRequest == 1
        ? $"single {Name}, {Connections} connections"
        : $"batches of {OperationsPerRequest} {(this == BatchedGets ? "gets" : "puts")}, {Connections} connections";
}
