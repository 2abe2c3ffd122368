// Finds the request that best explains a point on an experiment's chart.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Service;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Experiments.Timelines.ByNode;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>A time interval of one metric. Requests belong to it as they do on the experiment's timeline.</summary>
/// <param name="Metric">A <see cref="MetricDefinition.Word"/>.</param>
internal sealed record WatchedInterval(Instant From, Instant Until, string Metric)
{
    /// <summary>The name of the node whose clients' requests are preferred, if any.</summary>
    public string? Node { get; init; }

    public bool Contains(Instant time) => time >= From && time < Until;
}

/// <summary>Chooses the request of an interval that shows most clearly what the metric measures.</summary>
internal static class AffectedRequestFinder
{
    /// <summary>Returns the attempt to show, or null if the interval has no requests.</summary>
    /// <param name="hasArrived">Tells whether an attempt reached a node. The pictures show only such attempts.</param>
    /// <param name="faultsEnd">The time at which the run lifts every fault.</param>
    public static HistoryRow? Find(
        History history, WatchedInterval interval, Func<HistoryRow, bool> hasArrived, Instant faultsEnd)
    {
        var operations = history.Operations.Where(operation => interval.Contains(operation.IntendedAt)).ToList();
        var byNode = NodeMetricCatalog.Find(interval.Metric);

        // A faulty replica harms requests whichever node their clients contacted.
        var describesReplica = byNode is not null && NodeMetricCatalog.DescribesResponses(byNode);
        if (!describesReplica && interval.Node is { } node && operations.FindAll(
            operation => NodeRecorder.GetFirstNode(operation).Equals(node, StringComparison.Ordinal)) is [_, ..] asked)
        {
            operations = asked;
        }

        var metric = MetricCatalog.OverTime.FirstOrDefault(known => known.Word == interval.Metric);
        var affected = metric switch
        {
            _ when metric == MetricCatalog.SuccessRate => FindFailed(operations),
            _ when describesReplica => FindFailed(operations).Concat(FindSlowest(operations, isGet: false)),
            _ when byNode == NodeMetricCatalog.FailedRequests => FindFailed(operations),
            _ when metric == MetricCatalog.FailedReads => FindFailed(operations.Where(one => one.Kind == HistoryKind.Read)),
            _ when metric == MetricCatalog.FailedWrites => FindFailed(operations.Where(one => one.Kind != HistoryKind.Read)),

            // Only the whole run shows that a write is lost, so the interval is the instant of a known one.
            _ when interval.Metric == MetricCatalog.LostWrites.Word =>
                history.Rows.Where(row => row is { IsOk: true, Kind: HistoryKind.Write } && interval.Contains(row.IntendedAt)),
            _ when metric == MetricCatalog.StaleReads =>
                history.StaleReads.Stale.Select(stale => stale.Read).Where(read => interval.Contains(read.Invoked)),
            { Unit: MetricUnit.Milliseconds } =>
                FindSlowest(operations, isGet: metric.Word.StartsWith("get", StringComparison.Ordinal)),
            _ => [],
        };

        // A request with a response has more to show than one that was lost. If none failed in the log, the chart's
        // failures are the requests that only the end of the run answered.
        return affected.OrderBy(attempt => (!hasArrived(attempt), attempt.EndLine == 0)).FirstOrDefault()
            ?? operations.Where(one => one.DoneBy?.Returned >= faultsEnd).MaxBy(one => one.Wait)?.DoneBy
            ?? operations.Select(operation => operation.DoneBy).FirstOrDefault(attempt => attempt is not null)
            ?? operations.FirstOrDefault()?.Attempts[0];
    }

    /// <summary>Returns the failed attempts of the failed operations, starting with the most common cause.</summary>
    private static IEnumerable<HistoryRow> FindFailed(IEnumerable<HistoryIntent> operations) => operations
        .Where(operation => operation.DoneBy is null)
        .SelectMany(operation => operation.Attempts.Reverse()).Where(attempt => !attempt.IsOk)
        .GroupBy(attempt => attempt.FailureCause).OrderByDescending(cause => cause.Count()).SelectMany(cause => cause);

    /// <summary>Returns the attempts of the slowest successful operation, longest first.</summary>
    private static IEnumerable<HistoryRow> FindSlowest(List<HistoryIntent> operations, bool isGet) => operations
        .Where(one => isGet ? one.Kind == HistoryKind.Read : one.Kind is HistoryKind.Write or HistoryKind.Add)
        .Where(one => one.Wait is not null)
        .OrderByDescending(one => one.Wait).Take(1)
        .SelectMany(one => one.Attempts.OrderByDescending(attempt => attempt.Returned - attempt.Invoked));
}
