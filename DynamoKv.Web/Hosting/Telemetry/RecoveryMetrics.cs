using System.Diagnostics.Metrics;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>Publishes the progress of this node's rebuild or catch-up.</summary>
internal sealed class RecoveryMetrics
{
    private readonly NodeSnapshotCache _snapshots;
    private readonly Meter _meter;

    public RecoveryMetrics(NodeSnapshotCache snapshots, IMeterFactory meters)
    {
        (_snapshots, _meter) = (snapshots, meters.Create(MetricConventions.MeterName));
        _meter.CreateObservableGauge(
            "dynamokv.recovery.active", MeasureKinds, "{node}",
            "1 while this node is rebuilding or catching up, by kind, and otherwise 0.");
        AddGauge("share", report => report.Share, "{share}",
            "Estimated share of the rebuild or catch-up that is done, from 0 to 1. Absent if the total is unknown.");
        AddGauge("keys.copied", report => report.Progress.CopiedKeys, "{key}",
            "Keys that the current rebuild or catch-up has copied.");
        AddGauge("keys.remaining", report => report.Progress.RemainingKeys, "{key}",
            "Estimated keys that the rebuild or catch-up has yet to copy. Absent if the total is unknown.");
        AddGauge("rate", report => report.Progress.BytesPerSecond, "By/s",
            "Recent average rate at which the rebuild or catch-up receives data.");
        AddGauge("left", report => report.TimeLeft?.TotalSeconds, MetricConventions.SecondsUnit,
            "Estimated time until the rebuild or catch-up ends. Absent if the total is unknown or no keys arrive.");
        AddGauge("stalled", report => report.Progress.SinceLastProgress.TotalSeconds, MetricConventions.SecondsUnit,
            "Time since the rebuild or catch-up last made progress. Absent if the node is not recovering.");
    }

    private Measurement<long>[] MeasureKinds()
    {
        if (_snapshots.Latest is not { } snapshot)
        {
            return [];
        }

        var report = RecoveryReport.From(snapshot);
        return [Measure(isRebuild: true), Measure(isRebuild: false)];

        Measurement<long> Measure(bool isRebuild) => MetricConventions.CreateMeasurement(
            report?.IsRebuild == isRebuild ? 1 : 0, "kind", RecoveryReport.GetKind(isRebuild));
    }

    private void AddGauge(string name, Func<RecoveryReport, double?> read, string unit, string help)
    {
        _meter.CreateObservableGauge("dynamokv.recovery." + name, Measure, unit, help);

        IEnumerable<Measurement<double>> Measure() =>
            RecoveryReport.From(_snapshots.Latest) is { } report && read(report) is { } value ? [new(value)] : [];
    }
}
