using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Web.UI.Experiments;

/// <summary>Opens one run of an experiment for the Lab, at a point of a chart. There is one instance per tab.</summary>
internal sealed class ExperimentRunOpener(AuthorizedRunRegistry registry, PageRunTracker runs)
{
    private const int EventsPerRead = 500;

    /// <summary>The simulated time between chances to render and to cancel.</summary>
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(100);

    /// <summary>The times after the interval at which to check whether its requests have ended.</summary>
    private static readonly double[] ExtraSeconds = [0.25, 0.5, 1, 2, 4, 8, 16, 32];

    private readonly List<(string Name, ScenarioFile File)> _opened = [];

    /// <summary>Simulates the run past the point, and returns the address that shows an affected request.</summary>
    /// <exception cref="RunLimitException">Too many runs are open, or the run is too large for the Lab.</exception>
    public async Task<LabUrl> OpenAsync(ScenarioFile file, WatchedInterval point, ReplayMonitor monitor)
    {
        var run = FindOrCreate(file);
        var timeSlicer = new TimeSlicer();
        await AdvanceAsync(run, point.Until, timeSlicer, monitor);
        if (run.Now < point.From && run.Now < run.EndTime)
        {
            throw new RunLimitException(TextTemplate.Format(LabBridgeText.OutOfReach, run.Now.SinceStart.TotalSeconds));
        }

        var arrived = new Dictionary<string, OperationId>(StringComparer.Ordinal);
        var history = await ReadHistoryAsync(run, point, arrived, timeSlicer, monitor with { OnProgress = _ => { } });
        var request = AffectedRequestFinder.Find(
            history, point, row => arrived.ContainsKey(row.Operation), Instant.After(file.Until));
        if (request is null)
        {
            return new LabUrl(run.Name, null, run.EventAt(point.From), ViewCatalog.Overview, Selection.None);
        }

        var operation = arrived.TryGetValue(request.Operation, out var id) ? id : (OperationId?)null;
        return new LabUrl(
            run.Name, null, Math.Max(request.BeginLine, request.EndLine), ViewCatalog.Overview,
            new Selection { Key = request.Key, Operation = operation });
    }

    /// <param name="arrived">Receives the requests that reached a node, by their names in the history.</param>
    private static async Task<History> ReadHistoryAsync(
        IClusterSession run, WatchedInterval point, Dictionary<string, OperationId> arrived, TimeSlicer timeSlicer,
        ReplayMonitor monitor)
    {
        var file = run.Scenario!;
        var reader = new HistoryReader(RunEvidence.GetHistoryReaderOptions(file));

        // Only a stale read depends on earlier requests.
        var needsPast = point.Metric == MetricCatalog.StaleReads.Word || point.From.Microseconds == 0;
        var next = 1 + (needsPast ? 0 : run.EventAt(point.From + TimeSpan.FromMicroseconds(-1)));
        History history = null!;
        foreach (var seconds in ExtraSeconds)
        {
            var until = point.Until + TimeSpan.FromSeconds(seconds);
            await AdvanceAsync(run, until, timeSlicer, monitor);
            for (var last = run.EventAt(until); next <= last;)
            {
                foreach (var entry in run.ReadLog(next, (int)Math.Min(EventsPerRead, last - next + 1)))
                {
                    reader.Take(entry);
                    next++;
                    if (entry.What is TraceEvent.RequestEntered { Request.Operation: var operation })
                    {
                        arrived[operation.ToString()] = operation;
                    }
                }

                await timeSlicer.YieldIfDueAsync(monitor.Cancellation);
            }

            history = reader.ToHistory();
            var mayRetry = file.Workload?.Retry is not null;
            if (history.Operations.Where(one => point.Contains(one.IntendedAt))
                .All(one => one.DoneBy is not null || (!mayRetry && one.Attempts[^1].EndLine > 0)))
            {
                break;
            }
        }

        return history;
    }

    private static async Task AdvanceAsync(
        IClusterSession run, Instant until, TimeSlicer timeSlicer, ReplayMonitor monitor)
    {
        Instant? previous = null; // A closed run no longer advances.
        while (run.Now != previous && run.Now < until && run.Current.Playback.StopReason is null)
        {
            previous = run.Now;
            var next = run.Now + Step;
            await Task.Run(() => run.Controls!.AdvanceTo(next < until ? next : until, monitor.Cancellation));
            monitor.ReportProgress(run.Now.Microseconds, until.Microseconds);
            await timeSlicer.YieldIfDueAsync(monitor.Cancellation);
        }
    }

    /// <summary>Reuses or closes the runs of earlier points, so that they do not use up the tab's runs.</summary>
    private IClusterSession FindOrCreate(ScenarioFile file)
    {
        _opened.RemoveAll(one => !IsOpenAndUnchanged(one.Name, one.File));
        var same = _opened.Find(one => RunRecipeConverter.HaveSameSetup(one.File, file)
            && one.File.ManualActions.SequenceEqual(file.ManualActions));
        if (same.Name is not null && runs.Find(same.Name) is { } open)
        {
            return open;
        }

        if (runs.IsFull && _opened is [var oldest, ..])
        {
            runs.Close(oldest.Name);
        }

        var run = runs.Open(() => registry.Create(file, file.Seed));
        _opened.Add((run.Name, file));
        return run;
    }

    private bool IsOpenAndUnchanged(string name, ScenarioFile file) =>
        registry.Find(name) is { } run && AuthorizedRun.Unwrap(run) is SimulationSession simulated
        && simulated.GetScenarioWithInterventions() is var current && RunRecipeConverter.HaveSameSetup(current, file)
        && current.ManualActions.Length == file.ManualActions.Length;
}
