using System.Diagnostics.Metrics;
using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>
/// Records metrics for client operations and storage commits. Recording takes no locks and allocates nothing, because
/// it runs on the node's event loop.
/// </summary>
internal sealed class OperationMetrics : IHostObserver, IOperationObserver
{
    private static readonly OperationKind[] OperationKinds = Enum.GetValues<OperationKind>();

    private readonly long[] _operationCounts = new long[OperationKinds.Length * OperationMetricLabels.Labels.Count];
    private readonly LatencyHistogram _latencyBuckets = new();
    private readonly Histogram<double> _latency;
    private readonly Histogram<double> _commitTime;
    private readonly Histogram<double> _queueWaitTime;
    private readonly Histogram<double> _responseDispatchTime;
    private readonly Histogram<int> _inputsPerCommit;
    private readonly Histogram<int> _siblingsPerRead;

    public OperationMetrics(IMeterFactory meters)
    {
        var meter = meters.Create(MetricConventions.MeterName);
        meter.CreateObservableCounter(
            "dynamokv.operations", MeasureOperationCounts, "{operation}",
            "Client requests handled by this server, by kind and outcome. "
            + "A conditional write also counts as one get, because it reads the key first.");
        _latency = meter.CreateHistogram(
            "dynamokv.operation.duration", MetricConventions.SecondsUnit,
                "Time from receiving a request to sending its response. The simulator reports simulated time.",
                null, MetricConventions.LatencyBuckets);
        _siblingsPerRead = meter.CreateHistogram("dynamokv.read.siblings", "{sibling}",
            "Number of live versions returned by a successful read.", null, MetricConventions.CountBuckets);
        _commitTime = meter.CreateHistogram(
            "dynamokv.commit.duration", MetricConventions.SecondsUnit, "Duration of storage commits.", null, MetricConventions.LatencyBuckets);
        _queueWaitTime = meter.CreateHistogram(
            "dynamokv.host.wait", MetricConventions.SecondsUnit,
                "Time that inputs (messages and requests) waited for the node's event loop, measured for the first input in each batch.", null, MetricConventions.LatencyBuckets);
        _responseDispatchTime = meter.CreateHistogram(
            "dynamokv.host.handover", MetricConventions.SecondsUnit,
                "Time that each batch of responses waited for a thread pool thread to deliver it.", null, MetricConventions.LatencyBuckets);
        _inputsPerCommit = meter.CreateHistogram("dynamokv.commit.inputs", "{input}",
            "Number of inputs (messages, requests, commands and timers) processed per storage commit.", null, MetricConventions.CountBuckets);
    }

    public ClientRequestCounts Counts => new(
        SumCounts(OperationKind.Get), SumCounts(OperationKind.Put), SumCounts(OperationKind.Delete), OperationKinds.Sum(kind => SumCounts(kind, OperationMetricLabels.SuccessIndex + 1)));

    public IReadOnlyList<long> LatencyCounts => _latencyBuckets.GetCounts();

    public void Answered(OperationKind kind, ClientResponse response, TimeSpan latency)
    {
        var outcome = OperationMetricLabels.Classify(response);
        Interlocked.Increment(ref _operationCounts[GetCounterIndex((int)kind, outcome)]);
        _latencyBuckets.Record(latency);
        _latency.Record(
            latency.TotalSeconds, new KeyValuePair<string, object?>("kind", OperationMetricLabels.Classify(kind)),
            new KeyValuePair<string, object?>("outcome", OperationMetricLabels.Labels[outcome]));
        if (response is ClientResponse.Read read)
        {
            _siblingsPerRead.Record(CountLiveSiblings(read));
        }
    }

    public void RecordPreconditionFailure(OperationKind kind) =>
        Interlocked.Increment(ref _operationCounts[GetCounterIndex((int)kind, OperationMetricLabels.ChangedIndex)]);

    public void Committed(int inputs, TimeSpan took, TimeSpan waited)
    {
        _commitTime.Record(took.TotalSeconds);
        _inputsPerCommit.Record(inputs);
        _queueWaitTime.Record(waited.TotalSeconds);
    }

    public void HandedOver(TimeSpan waited) => _responseDispatchTime.Record(waited.TotalSeconds);

    private static int CountLiveSiblings(ClientResponse.Read read)
    {
        var live = 0;
        foreach (var sibling in read.Versions.Siblings)
        {
            live += sibling.IsTombstone ? 0 : 1;
        }

        return live;
    }

    private IEnumerable<Measurement<long>> MeasureOperationCounts() =>
        from kind in OperationKinds
        from outcome in Enumerable.Range(0, OperationMetricLabels.Labels.Count)
        select MetricConventions.CreateMeasurement(
            Volatile.Read(ref _operationCounts[GetCounterIndex((int)kind, outcome)]), "kind", OperationMetricLabels.Classify(kind), "outcome", OperationMetricLabels.Labels[outcome]);

    private long SumCounts(OperationKind kind, int from = 0) =>
        Enumerable.Range(from, OperationMetricLabels.Labels.Count - from).Sum(outcome => Volatile.Read(ref _operationCounts[GetCounterIndex((int)kind, outcome)]));

    private static int GetCounterIndex(int kind, int outcome) => (kind * OperationMetricLabels.Labels.Count) + outcome;
}
