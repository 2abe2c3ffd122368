using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving.Soak;

/// <summary>A request of the soak test that failed.</summary>
/// <param name="Workload">The name of the workload that sent the request.</param>
/// <param name="Operation">The kind of request, such as "put".</param>
/// <param name="Key">The key.</param>
/// <param name="Node">The ID of the node that the request was sent to.</param>
/// <param name="SentAt">The time into the run.</param>
/// <param name="Latency">How long the request took to fail.</param>
/// <param name="Reply">The response, or the exception if no response arrived.</param>
public sealed record FailedRequest(
    string Workload, string Operation, string Key, string Node, TimeSpan SentAt, TimeSpan Latency, LedgerReply Reply)
{
    /// <summary>The workload, the operation and the status, which related failures share.</summary>
    public string Kind => $"{Workload} {Operation}, {(Reply.Status == 0 ? "no response" : $"status {Reply.Status}")}";

    /// <inheritdoc/>
    public override string ToString() =>
        $"at {SentAt.TotalSeconds:0.0} s, '{Key}' through {Node}, after {Latency.TotalMilliseconds:N0} ms: "
        + Reply.Error;
}
