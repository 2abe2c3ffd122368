using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Experiments.Staleness;

/// <summary>
/// Extends <see cref="WarsModel"/> with realistic coordinators: a coordinator that is also a replica reads and writes
/// its own copy without network delay.
/// </summary>
internal sealed record WarsTrials(Quorum Quorum, CoordinatorChoice CoordinatedBy, int Nodes)
{
    /// <summary>The policy for gets, if it differs from the policy for writes.</summary>
    internal CoordinatorChoice? ReadCoordinator { get; init; }

    /// <summary>The delay between the requests to the replicas after the first R.</summary>
    internal TimeSpan HedgeAfter { get; init; }

    /// <summary>
    /// Runs trials with the given delay samplers, which return milliseconds. Each trial makes
    /// <paramref name="versions"/> consecutive writes, and times are measured from the last write.
    /// </summary>
    internal WarsResult Simulate(
        int trials, DeterministicRandom random, Func<double> write, Func<double> acknowledgement, Func<double> read, Func<double> reply, int versions = 1)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(trials);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(versions);
        var (arrived, acknowledged, readArrived, replied) = (new double[versions, Quorum.N], new double[Quorum.N], new double[Quorum.N], new double[Quorum.N]);
        var order = new int[Quorum.N];
        var (writes, reads, freshFrom, within) = (new double[trials], new double[trials], new double[trials], new long[versions]);
        for (var trial = 0; trial < trials; trial++)
        {
            var writer = ChooseCoordinator(CoordinatedBy, random);
            var reader = ChooseCoordinator(ReadCoordinator ?? CoordinatedBy, random);
            var (started, committed) = (0.0, 0.0);
            for (var version = 0; version < versions; version++)
            {
                started = committed;
                for (var replica = 0; replica < Quorum.N; replica++)
                {
                    arrived[version, replica] = started + (replica == writer ? 0 : write());
                    acknowledged[replica] = arrived[version, replica] + (replica == writer ? 0 : acknowledgement());
                    if (version == versions - 1)
                    {
                        readArrived[replica] = replica == reader ? 0 : GetHedgeDelay(replica, reader) + read();
                        replied[replica] = replica == reader ? 0 : readArrived[replica] + reply();
                        order[replica] = replica;
                    }
                }

                Array.Sort(acknowledged);
                committed = acknowledged[Quorum.W - 1];
            }

            Array.Sort(replied, order);
            (writes[trial], reads[trial], freshFrom[trial]) = (committed - started, replied[Quorum.R - 1], double.PositiveInfinity);
            for (var (version, isSeen) = (versions - 1, false); version >= 0; version--)
            {
                for (var answer = 0; answer < Quorum.R; answer++)
                {
                    var from = arrived[version, order[answer]] - readArrived[order[answer]] - committed;
                    freshFrom[trial] = version == versions - 1 ? Math.Min(freshFrom[trial], from) : freshFrom[trial];
                    isSeen |= from <= 0;
                }

                within[versions - 1 - version] += isSeen ? 1 : 0;
            }
        }

        return new WarsResult(new Sample(writes), new Sample(reads), new Sample(freshFrom)) { Within = [.. within.Select(hits => new Proportion(hits, trials))] };
    }

    // A coordinator that is a replica asks itself first, and then the others in order.
    private double GetHedgeDelay(int replica, int reader)
    {
        var askedBefore = reader > replica && reader < Quorum.N ? replica + 1 : replica;
        return Math.Max(0, askedBefore + 1 - Quorum.R) * HedgeAfter.TotalMilliseconds;
    }

    /// <summary>Returns the coordinator's replica index. A value of N or more means a non-replica node.</summary>
    private int ChooseCoordinator(CoordinatorChoice choice, DeterministicRandom random) => choice switch
    {
        CoordinatorChoice.FirstReachable => 0,
        CoordinatorChoice.EntryNode => random.NextInt32(Math.Max(Nodes, Quorum.N)),
        _ => random.NextInt32(Quorum.N),
    };
}
