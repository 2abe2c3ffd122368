using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Experiments.Staleness;

/// <summary>
/// The delay distributions of the four WARS message legs: write, acknowledgement, read and reply (Bailis et al., VLDB
/// 2012, table 3). <paramref name="Remote"/> is the extra delay, in milliseconds, of each leg between the client's site
/// and another site; each replica is at a separate site.
/// </summary>
internal sealed record LatencySet(
    string Name, LegDistribution Write, LegDistribution Acknowledgement, LegDistribution Read, LegDistribution Reply, double Remote = 0)
{
    private static readonly LegDistribution Ssd = new(0.9122, 0.235, 10, 1.66);
    private static readonly LegDistribution DiskWrite = new(0.38, 1.05, 1.51, 0.183);
    private static readonly LegDistribution YammerWrite = new(0.939, 3, 3.35, 0.0028);
    private static readonly LegDistribution YammerOther = new(0.982, 1.5, 3.8, 0.0217);

    public static LatencySet LinkedInSsd { get; } = new("LNKD-SSD", Ssd, Ssd, Ssd, Ssd);

    public static LatencySet LinkedInDisk { get; } = new("LNKD-DISK", DiskWrite, Ssd, Ssd, Ssd);

    public static LatencySet Yammer { get; } = new("YMMR", YammerWrite, YammerOther, YammerOther, YammerOther);

    /// <summary>LinkedIn's disk latencies across three sites 75 ms apart, with requests from random sites.</summary>
    public static LatencySet WideArea { get; } = LinkedInDisk with { Name = "WAN", Remote = 75 };

    /// <summary>Converts the set to simulator latencies, excluding the site-dependent <see cref="Remote"/>.</summary>
    public NetworkLegs ToLegs() => new()
    {
        Write = Write.ToLatency(),
        Acknowledgement = Acknowledgement.ToLatency(),
        Read = Read.ToLatency(),
        Reply = Reply.ToLatency(),
    };

    /// <summary>The four published latency sets, in the order used in the paper.</summary>
    public static ImmutableArray<LatencySet> Published { get; } = [LinkedInSsd, LinkedInDisk, Yammer, WideArea];

    /// <summary>Creates a set of exponential delays with the given means, in milliseconds.</summary>
    public static LatencySet Exponential(string name, double write, double other) => new(
        name, LegDistribution.Exponential(1 / write), LegDistribution.Exponential(1 / other), LegDistribution.Exponential(1 / other),
        LegDistribution.Exponential(1 / other));
}
