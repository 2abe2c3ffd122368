// What each fault touched in a run.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Runtime.Faults;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>What one fault touched in one run, or in all runs of a cell together.</summary>
/// <param name="Requests">The requests that were sent or in progress while the fault was active.</param>
/// <param name="RecoveryRequests">The other requests before the cluster had recovered from it.</param>
internal sealed record FaultEffect(
    string Fault, long Requests, long RecoveryRequests, long DroppedMessages, long DelayedMessages)
{
    public static FaultEffect operator +(FaultEffect left, FaultEffect right) => new(
        left.Fault, left.Requests + right.Requests, left.RecoveryRequests + right.RecoveryRequests,
        left.DroppedMessages + right.DroppedMessages, left.DelayedMessages + right.DelayedMessages);
}

/// <summary>Measures the <see cref="FaultEffect"/> of each fault of a finished run.</summary>
internal sealed class FaultEffectRecorder(RunEvidence evidence, RunImpact impact, IReadOnlyList<ClusterSample> samples)
{
    private readonly List<HistoryRow> _requests =
        [.. evidence.ClientHistory.Rows.Where(row => row.IsRequest).OrderBy(row => row.Invoked)];

    /// <summary>Returns the planned times of the faults, for a real run, which does not count their messages.</summary>
    public static IEnumerable<FaultActivity> Plan(ScenarioFile file)
    {
        foreach (var fault in file.Faults.Where(fault => fault.EarliestStart is not null))
        {
            var (activity, period) = (new FaultActivity(fault.Id), FaultPeriod.Plan(fault, file));
            activity.Windows.Add((new Instant(period.From), new Instant(period.Until)));
            yield return activity;
        }
    }

    public List<FaultEffect> Measure(IEnumerable<FaultActivity> activities) =>
    [
        .. from activity in activities
           join fault in evidence.File.Faults on activity.Fault equals fault.Id
           where FaultSpan.IsFault(fault.What)
           select Measure(activity),
    ];

    private FaultEffect Measure(FaultActivity activity)
    {
        var end = evidence.FaultEndTimes.GetValueOrDefault(activity.Fault) ?? evidence.EndTime;
        var windows = activity.Windows.ConvertAll(one => (one.From, Until: one.Until < end ? one.Until.Value : end));
        if (windows.Count == 0)
        {
            return new FaultEffect(activity.Fault, 0, 0, 0, 0);
        }

        // A join or a leave is active until the change has finished.
        if (impact.Changes?.Where(change => change.Fault == activity.Fault).ToList() is [_, ..] changes)
        {
            windows = changes.ConvertAll(change => (new Instant(change.From), new Instant(change.Until)));
        }

        var during = CountRequests(windows);
        var all = CountRequests([(windows[0].From, FindRecoveryEnd(windows.Max(one => one.Until)))]);
        return new FaultEffect(activity.Fault, during, all - during, activity.DroppedMessages, activity.DelayedMessages);
    }

    // The windows are in the order of their starts, so one pass over requests in that order finds the overlaps.
    private int CountRequests(List<(Instant From, Instant Until)> windows)
    {
        var (count, next) = (0, 0);
        foreach (var request in _requests)
        {
            while (next < windows.Count && windows[next].Until < request.Invoked)
            {
                next++;
            }

            count += next < windows.Count && windows[next].From <= (request.Returned ?? request.Invoked) ? 1 : 0;
        }

        return count;
    }

    // The run measures the recovery from its last fault. An earlier one is over once the replicas agree.
    private Instant FindRecoveryEnd(Instant faultEnd)
    {
        var start = faultEnd.Microseconds;
        var inSyncAt = impact.GetRecoveryEnd(evidence.EndTime).Microseconds;
        var agreedAt = samples.FirstOrDefault(one => one.At.Microseconds > start && one is { Hints: 0, DivergentKeys: 0 })?.At;
        return new Instant(Math.Max(start, Math.Min(inSyncAt, agreedAt?.Microseconds ?? long.MaxValue)));
    }
}
