// Monte Carlo simulation of the WARS model of bounded staleness, and its result.
using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Experiments.Staleness;

/// <summary>
/// Simulates one write followed by one read, with a non-replica coordinator (Bailis et al., VLDB 2012, section 4.1).
/// The write commits at the W-th smallest W[i] + A[i]. A read that starts t later uses the first R replies, and is
/// fresh if commit + t + R[i] >= W[i] for any of those replicas. Each trial therefore has a minimum t at which its read
/// is fresh.
/// </summary>
internal static class WarsModel
{
    /// <summary>Runs trials of the model. R and W must be between 1 and N.</summary>
    public static WarsResult Simulate(LatencySet set, int n, int r, int w, int trials, DeterministicRandom random)
    {
        ArgumentNullException.ThrowIfNull(set);
        ArgumentNullException.ThrowIfNull(random);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(trials);
        ValidateQuorum(r, n, nameof(r));
        ValidateQuorum(w, n, nameof(w));

        var trial = new Trial(set, n, random);
        var (writes, reads, ages) = (new double[trials], new double[trials], new double[trials]);
        for (var index = 0; index < trials; index++)
        {
            (writes[index], reads[index], ages[index]) = trial.Simulate(r, w);
        }

        return new WarsResult(new Sample(writes), new Sample(reads), new Sample(ages));
    }

    private static void ValidateQuorum(int quorum, int n, string name)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(quorum, 1, name);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(quorum, n, name);
    }

    private sealed class Trial(LatencySet set, int n, DeterministicRandom random)
    {
        private readonly double[] _writeArrivalTimes = new double[n]; // Relative to the start of the write.
        private readonly double[] _ackTimes = new double[n];
        private readonly double[] _readArrivalTimes = new double[n]; // Relative to the start of the read.
        private readonly double[] _replyTimes = new double[n];
        private readonly int[] _replicasByReplyTime = new int[n];

        public (double Write, double Read, double FreshFrom) Simulate(int r, int w)
        {
            var (writeSite, readSite) = set.Remote > 0 ? (random.NextInt32(n), random.NextInt32(n)) : (-1, -1);
            for (var replica = 0; replica < n; replica++)
            {
                var (writeSiteDelay, readSiteDelay) = (set.Remote > 0 && replica != writeSite ? set.Remote : 0, set.Remote > 0 && replica != readSite ? set.Remote : 0);
                _writeArrivalTimes[replica] = set.Write.Draw(random) + writeSiteDelay;
                _ackTimes[replica] = _writeArrivalTimes[replica] + set.Acknowledgement.Draw(random) + writeSiteDelay;
                _readArrivalTimes[replica] = set.Read.Draw(random) + readSiteDelay;
                _replyTimes[replica] = _readArrivalTimes[replica] + set.Reply.Draw(random) + readSiteDelay;
            }

            Array.Sort(_ackTimes);
            var commit = _ackTimes[w - 1];
            for (var replica = 0; replica < n; replica++)
            {
                _replicasByReplyTime[replica] = replica;
            }

            Array.Sort(_replyTimes, _replicasByReplyTime);
            var freshFrom = double.PositiveInfinity;
            for (var reply = 0; reply < r; reply++)
            {
                freshFrom = Math.Min(freshFrom, _writeArrivalTimes[_replicasByReplyTime[reply]] - _readArrivalTimes[_replicasByReplyTime[reply]] - commit);
            }

            return (commit, _replyTimes[r - 1], freshFrom);
        }
    }
}

/// <summary>The results of WARS model trials, as latencies in milliseconds.</summary>
/// <param name="FreshFrom">The time from commit until a read is fresh; negative if it is always fresh.</param>
internal sealed record WarsResult(Sample Writes, Sample Reads, Sample FreshFrom)
{
    /// <summary>Element k is the fraction of reads that were at most k versions stale just after the commit.</summary>
    public ImmutableArray<Proportion> Within { get; init; } = [];

    /// <summary>Returns the fraction of reads that are fresh at the given time after the commit.</summary>
    public Proportion FreshAfter(double milliseconds) => FreshFrom.AtMost(milliseconds);
}
