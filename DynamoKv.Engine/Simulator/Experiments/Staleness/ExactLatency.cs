namespace DynamoKv.Engine.Experiments.Staleness;

/// <summary>
/// Computes latency quantiles of quorum operations in the bounded staleness model by numerical integration. An
/// operation takes as long as its R-th or W-th fastest round trip, and a round trip is the sum of two independent legs.
/// The only error comes from the step size; for the published latency sets, a different grid gave values within 0.0003
/// of these.
/// </summary>
/// <remarks>
/// Table 4 of Bailis et al. is itself a sample, so a direct comparison could not show which side is inaccurate. Of its
/// 48 latencies, 44 are within 2% of the exact values. Three Yammer write latencies with W = 1 agree only with the
/// shape parameter in the authors' code (3.5) instead of the paper's (3.35). The WAN write latency with R = 2 and W = 1
/// is published as 56.36 ms, but the exact value is 54.97 ms.
/// </remarks>
internal static class ExactLatency
{
    private const int StepsPerComponent = 2_000;
    private const int BisectionSteps = 50;
    private const double MaxLatencyMilliseconds = 1_000_000;

    /// <summary>Returns the read latency at quantile <paramref name="share"/> (0 to 1), in milliseconds.</summary>
    public static double OfReads(LatencySet set, int n, int r, double share)
    {
        ArgumentNullException.ThrowIfNull(set);
        return FindQuantile(set.Read, set.Reply, set.Remote, n, r, share);
    }

    /// <summary>Returns the write latency at quantile <paramref name="share"/> (0 to 1), in milliseconds.</summary>
    public static double OfWrites(LatencySet set, int n, int w, double share)
    {
        ArgumentNullException.ThrowIfNull(set);
        return FindQuantile(set.Write, set.Acknowledgement, set.Remote, n, w, share);
    }

    private static double FindQuantile(LegDistribution requestLeg, LegDistribution responseLeg, double remote, int n, int needed, double share)
    {
        var responsePoints = Discretize(responseLeg);
        var (low, high) = (0.0, MaxLatencyMilliseconds);
        for (var halving = 0; halving < BisectionSteps; halving++)
        {
            var middle = (low + high) / 2;
            if (OperationCdf(middle) < share)
            {
                low = middle;
            }
            else
            {
                high = middle;
            }
        }

        return high;

        // With multiple sites, one replica is at the client's site and the others are remote.
        double OperationCdf(double milliseconds)
        {
            var near = RoundTripCdf(milliseconds);
            return remote > 0
                ? GetQuorumProbability(needed, near, RoundTripCdf(milliseconds - (2 * remote)), n - 1)
                : ClosedForms.OrderStatistic(n, needed, near);
        }

        double RoundTripCdf(double milliseconds) => responsePoints.Sum(point => point.Weight * requestLeg.AtMost(milliseconds - point.Delay));
    }

    // Returns the probability that enough replicas respond, given one local replica and several remote replicas.
    private static double GetQuorumProbability(int needed, double localProbability, double remoteProbability, int remoteCount) =>
        (localProbability * ClosedForms.OrderStatistic(remoteCount, needed - 1, remoteProbability)) + ((1 - localProbability) * ClosedForms.OrderStatistic(remoteCount, needed, remoteProbability));

    // Samples both components of the distribution at step midpoints. Steps are uniform in the fourth root of the tail
    // probability, so they get finer toward the tail.
    private static (double Delay, double Weight)[] Discretize(LegDistribution leg)
    {
        var midpoints = Enumerable.Range(0, StepsPerComponent)
            .Select(step => (step + 0.5) / StepsPerComponent)
            .Select(root => (Longer: Math.Pow(root, 4), Weight: 4 * Math.Pow(root, 3) / StepsPerComponent));
        return
        [
            .. midpoints.SelectMany(point => new[]
            {
                (leg.Scale * Math.Pow(point.Longer, -1 / leg.Shape), leg.ParetoShare * point.Weight),
                (-Math.Log(point.Longer) / leg.Rate, (1 - leg.ParetoShare) * point.Weight),
            }),
        ];
    }
}
