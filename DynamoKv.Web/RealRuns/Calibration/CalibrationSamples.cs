using DynamoKv.Web.Hosting;
using DynamoKv.Web.RealRuns.Workloads;

namespace DynamoKv.Web.RealRuns.Calibration;

/// <summary>The delays of a real run, divided so that no time is in two of them.</summary>
/// <param name="Messages">The one-way times of quorum messages, without waiting for the receiver's disk.</param>
/// <param name="Commits">The durations of the commits that wrote to a disk.</param>
/// <param name="ClientDelays">For each get, half of the time that it spent outside its entry node.</param>
internal sealed record CalibrationSamples(
    IReadOnlyList<MessageTransit> Messages, IReadOnlyList<TimeSpan> Commits, IReadOnlyList<TimeSpan> ClientDelays)
{
    // After a commit, a node sends its outputs before it processes the inputs that were waiting.
    private static readonly TimeSpan ReleaseTime = TimeSpan.FromMicroseconds(500);

    /// <summary>Extracts the samples after time zero, which excludes the warm-up.</summary>
    public static CalibrationSamples FromRun(
        IReadOnlyDictionary<NodeId, NodeTrace> traces, IReadOnlyList<ObservedAttempt> attempts, RealRunClock clock)
    {
        var commitEnds = traces.ToDictionary(
            trace => trace.Key,
            trace => trace.Value.Commits.Select(one => clock.FromTimestamp(one.Timestamp)).ToList());
        return new CalibrationSamples(
            [
                .. MessageTransit.Match(traces.Values).Where(message => message.SentTimestamp >= clock.StartTimestamp
                    && !FollowsCommit(
                        clock.FromTimestamp(message.SentTimestamp) + message.Duration, commitEnds[message.Receiver])),
            ],
            [
                .. traces.Values.SelectMany(trace => trace.Commits)
                    .Where(commit => commit.Timestamp >= clock.StartTimestamp).Select(commit => commit.Duration),
            ],
            [.. MeasureClientDelays(traces.Values, attempts, clock)]);
    }

    // Such a message probably waited for the commit, and the simulator adds that wait itself.
    private static bool FollowsCommit(Instant processed, List<Instant> commitEnds)
    {
        var index = commitEnds.BinarySearch(processed);
        return index >= 0 || (~index > 0 && processed - commitEnds[~index - 1] < ReleaseTime);
    }

    // Only gets are used, because a node timestamps the arrival of a put after it has committed the put.
    private static IEnumerable<TimeSpan> MeasureClientDelays(
        IEnumerable<NodeTrace> traces, IReadOnlyList<ObservedAttempt> attempts, RealRunClock clock)
    {
        var timestamps = traces.SelectMany(trace => trace.Events).ToLookup(
            traced => traced.Event switch
            {
                TraceEvent.RequestEntered entered => entered.Request.Operation,
                TraceEvent.ClientAnswered answered => answered.Response.Operation,
                _ => (OperationId?)null,
            },
            traced => clock.FromTimestamp(traced.Timestamp));
        var idleSince = new Dictionary<string, Instant>();
        foreach (var attempt in attempts.OrderBy(attempt => attempt.Invoked))
        {
            // The reported latency includes the driver's lateness. Waiting for the previous operation is simulated.
            var idle = idleSince.GetValueOrDefault(attempt.Client);
            var due = attempt.Intended > idle ? attempt.Intended : idle;
            idleSince[attempt.Client] = attempt.Returned ?? attempt.Abandoned ?? attempt.Invoked;
            if (attempt is { Request: ClientRequest.Get, Attempt: 1, Returned: { } end }
                && attempt.Response?.Operation is { } operation
                && timestamps[operation].ToArray() is [var entered, var answered])
            {
                yield return (end - due - (answered - entered)) / 2;
            }
        }
    }
}
