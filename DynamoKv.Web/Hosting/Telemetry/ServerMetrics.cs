using System.Diagnostics.Metrics;
using System.Runtime;
using DynamoKv.Web.Api.Events;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>Publishes metrics for resource usage, open runs and connected clients, in every mode.</summary>
internal sealed class ServerMetrics
{
    public ServerMetrics(IMeterFactory meters, WebSocketConnectionHandler webSockets, IRunRegistry runs, TimeProvider time)
    {
        var meter = meters.Create(MetricConventions.MeterName);
        var startTime = UnixTime.Now(time);
        meter.CreateObservableGauge(
            "dynamokv.build.info", () => MetricConventions.CreateMeasurement(1, "version", BuildInfo.Current.Version, "commit", BuildInfo.Current.CommitText), description:
                "Build information. The value is always 1, and the labels contain the version and commit.");
        meter.CreateObservableGauge("dynamokv.process.start", () => startTime, MetricConventions.SecondsUnit,
            "Start time of the server, in seconds since the Unix epoch.");
        meter.CreateObservableCounter("dynamokv.process.cpu", () => Environment.CpuUsage.TotalTime.TotalSeconds, MetricConventions.SecondsUnit,
            "Total CPU time used by this process.");
        meter.CreateObservableCounter(
            "dynamokv.process.jit", () => JitInfo.GetCompilationTime().TotalSeconds, MetricConventions.SecondsUnit,
            "Total time that .NET has spent compiling code in this process. It levels off when the process is warm.");
        meter.CreateObservableGauge("dynamokv.process.memory", () => Environment.WorkingSet, MetricConventions.BytesUnit,
            "Resident memory (working set) of this process.");
        meter.CreateObservableGauge("dynamokv.process.heap", () => GC.GetTotalMemory(false), MetricConventions.BytesUnit,
            "Memory currently allocated on the managed heap.");
        meter.CreateObservableCounter("dynamokv.process.gc.pause", () => GC.GetTotalPauseDuration().TotalSeconds, MetricConventions.SecondsUnit,
            "Total time that this process has been paused for garbage collection.");
        meter.CreateObservableCounter("dynamokv.process.gc.collections", () => GC.CollectionCount(0), "{collection}",
            "Garbage collections across all generations.");
        meter.CreateObservableGauge(
            "dynamokv.process.gc.committed", () => GC.GetGCMemoryInfo(GCKind.Any).TotalCommittedBytes, MetricConventions.BytesUnit,
                "Memory committed for the managed heap after the last garbage collection, whether used or not.");
        meter.CreateObservableGauge(
            "dynamokv.process.gc.survived", MeasureHeapByGeneration, MetricConventions.BytesUnit,
                "Heap size after the last garbage collection, by generation. Generation 3 is the large object heap.");
        meter.CreateObservableGauge("dynamokv.process.pool.waiting", () => ThreadPool.PendingWorkItemCount, "{item}",
            "Work items queued in the thread pool.");
        meter.CreateObservableGauge("dynamokv.websocket.readers", () => webSockets.ConnectionCount, "{reader}",
            "WebSocket clients connected to /ws.");
        meter.CreateObservableGauge("dynamokv.runs", () => runs.All.Count, "{run}",
            "Number of simulation runs open on this server. A real cluster counts as one run.");
        meter.CreateObservableGauge(
            "dynamokv.nodes", () => MeasureNodesByCondition(runs.Main), "{node}", "Number of nodes in the real cluster or main simulation run, by node state, as seen by this server.");
    }

    private static IEnumerable<Measurement<long>> MeasureHeapByGeneration()
    {
        var last = GC.GetGCMemoryInfo(GCKind.Any);
        return Enumerable.Range(0, 4).Select(generation => MetricConventions.CreateMeasurement(
            last.GenerationInfo[generation].SizeAfterBytes, "generation", generation.ToString(System.Globalization.CultureInfo.InvariantCulture)));
    }

    private static IEnumerable<Measurement<long>> MeasureNodesByCondition(IClusterState main)
    {
        var nodes = main.Current.Head.Nodes.Values.ToList();
        return Enum.GetValues<Engine.Projections.NodeCondition>().Select(condition => MetricConventions.CreateMeasurement(
            nodes.Count(node => node.Condition == condition), "condition", condition.ToString().ToLowerInvariant()));
    }
}
