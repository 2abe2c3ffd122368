using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Web.RealRuns.Calibration;

/// <summary>Replaces a scenario's latencies with those of a short run on real processes without faults.</summary>
internal static class LatencyCalibrator
{
    private const int TolerancePercent = 30;

    /// <summary>The message to print before a calibration, which takes a while.</summary>
    public static string DescribeStart(ScenarioFile file) => string.Create(
        CultureInfo.InvariantCulture,
        $"Calibrating '{file.Name}' on {file.Cluster.Nodes.Length} real nodes for "
        + $"{CalibrationProbe.Duration.TotalSeconds} s.");

    /// <summary>Starts real nodes, measures them, and stops them.</summary>
    /// <exception cref="RealRunException">The scenario cannot be calibrated, or the run failed.</exception>
    public static async Task<CalibratedScenario> CalibrateAsync(
        ScenarioFile file, int? firstPort, CancellationToken cancellationToken)
    {
        var probe = CalibrationProbe.Create(file);
        if (RealScenarioRunner.FindProblems(probe) is [_, ..] problems)
        {
            throw new RealRunException($"Cannot calibrate '{file.Name}'. {string.Join(' ', problems)}");
        }

        CalibrationSamples? samples = null;
        var run = await RealScenarioRunner.RunAsync(
            probe, probe.Seed, firstPort, onAdvanced: null,
            (cluster, clock, observed) => samples = observed.InterruptedBecause is { } reason
                ? throw new RealRunException($"The calibration of '{file.Name}' did not finish. {reason}")
                : CalibrationSamples.FromRun(ReadTraces(cluster), observed.Attempts, clock),
            cancellationToken);
        return Fit(file, samples!, run.Record);
    }

    /// <summary>Applies the samples of a calibration run, and checks that the simulator reproduces that run.</summary>
    public static CalibratedScenario Fit(ScenarioFile file, CalibrationSamples samples, RunRecord run)
    {
        var measured = new MeasuredLatencies(file, samples);
        var simulated = RunMetrics.Of(
            ScenarioRunner.RunToEnd(CalibrationProbe.Create(measured.Scenario), run.Seed).History);
        List<string> report =
        [
            $"Calibrated '{file.Name}' with these medians: "
            + $"message {FormatMedian(samples.Messages.Select(one => one.Duration))}, "
            + $"client to node {FormatMedian(samples.ClientDelays)}, commit {FormatMedian(samples.Commits)}.",
            $"Median latency without faults: "
            + $"gets {Format(simulated.GetP50)} simulated and {Format(run.Figures.GetP50)} real, "
            + $"puts {Format(simulated.PutP50)} simulated and {Format(run.Figures.PutP50)} real.",
        ];
        if (measured.Unmeasured.Count > 0)
        {
            report.Add(
                $"These fields had too few samples and were not measured: {string.Join(", ", measured.Unmeasured)}.");
        }

        if (IsFarOff(simulated.GetP50, run.Figures.GetP50) || IsFarOff(simulated.PutP50, run.Figures.PutP50))
        {
            report.Add(
                $"Warning: A simulated median latency differs from the real one by more than {TolerancePercent}%. "
                + "Do not rely on the simulated latencies.");
        }

        if (run.Real?.OverloadedBecause is { } overload)
        {
            report.Add($"Warning: The machine was overloaded, so calibrate again when it is idle. {overload}");
        }

        return new CalibratedScenario(measured.Scenario, [.. report]);
    }

    // No node restarts during a calibration, so each has one trace file.
    private static Dictionary<NodeId, NodeTrace> ReadTraces(IScenarioCluster cluster)
    {
        try
        {
            return cluster.Nodes.ToDictionary(node => node, node => NodeTraceFile.Read(cluster.TraceFilesOf(node)[0]));
        }
        catch (InvalidDataException damaged)
        {
            throw new RealRunException($"Cannot read the measurements of a node. {damaged.Message}", damaged);
        }
    }

    private static bool IsFarOff(double? simulated, double? real) =>
        simulated - real is { } difference && 100 * Math.Abs(difference) > TolerancePercent * real;

    private static string FormatMedian(IEnumerable<TimeSpan> times) =>
        Format(times.Any() ? MeasuredLatencies.GetMedian(times).TotalMilliseconds : null);

    private static string Format(double? milliseconds) =>
        milliseconds is null ? "unknown" : string.Create(CultureInfo.InvariantCulture, $"{milliseconds:0.##} ms");
}
