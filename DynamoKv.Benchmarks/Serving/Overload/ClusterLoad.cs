using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving.Overload;

/// <summary>A kind of request that is sent to all nodes of a cluster.</summary>
/// <param name="Name">The name in the --workloads option.</param>
/// <param name="CreateFactory">Creates the requests of one connection, which may share a buffer.</param>
internal sealed record ClusterLoad(string Name, Func<LoadRequestFactory> CreateFactory)
{
    public delegate void ReplyObserver(long requestNumber, HttpReply reply);

    public int OperationsPerRequest { get; init; } = 1;

    /// <summary>The number of connections for the warm-up and the first step of the saturation search.</summary>
    public int InitialConnections { get; init; } = 5;

    /// <summary>Writes the keys that the requests read.</summary>
    public Func<RealCluster, Task> PrepareAsync { get; init; } = _ => Task.CompletedTask;

    public ReplyObserver? OnReply { get; init; }
}
