namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>
/// Records metrics for client operations. Methods are called on any thread, and must return quickly and not throw.
/// </summary>
public interface IOperationObserver
{
    /// <summary>The response counts so far, or null if responses are not counted.</summary>
    ClientRequestCounts? Counts => null;

    /// <summary>The number of responses so far in each latency bucket, or null if latencies are not counted.</summary>
    IReadOnlyList<long>? LatencyCounts => null;

    /// <summary>Records a response to a client request. In a simulation, the latency is in simulated time.</summary>
    void Answered(OperationKind kind, ClientResponse response, TimeSpan latency);

    /// <summary>
    /// Records a conditional write that was skipped because a read showed that its precondition had failed. The read's
    /// latency is already recorded.
    /// </summary>
    void RecordPreconditionFailure(OperationKind kind);
}
