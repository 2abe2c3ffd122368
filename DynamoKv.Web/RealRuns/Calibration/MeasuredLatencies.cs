using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Hosting;

namespace DynamoKv.Web.RealRuns.Calibration;

/// <summary>
/// Writes samples into a scenario as empirical distributions. The samples include the latency that the scenario
/// injected, so they replace it. A latency with too few samples keeps the value from the file.
/// </summary>
internal sealed class MeasuredLatencies
{
    public const int MinSamples = 20;

    private const int MaxPoints = 200;

    private readonly ScenarioFile _file;
    private readonly CalibrationSamples _samples;
    private readonly List<string> _unmeasured = [];

    /// <exception cref="RealRunException">The run has too few samples.</exception>
    public MeasuredLatencies(ScenarioFile file, CalibrationSamples samples)
    {
        if (samples.ClientDelays.Count < MinSamples || samples.Commits.Count < MinSamples)
        {
            throw new RealRunException(
                $"Cannot calibrate '{file.Name}', because the run had only {samples.ClientDelays.Count} gets and "
                + $"{samples.Commits.Count} commits, and {MinSamples} of each are required. Raise 'workload.rate'.");
        }

        (_file, _samples) = (file, samples);
        var disk = file.Cluster.Disk with { CommitLatency = ToDistribution(samples.Commits) };
        Scenario = ExecutedScenario.From(
            file with { Network = MeasureNetwork(), Cluster = file.Cluster with { Disk = disk } }, keepsWorkload: true);
    }

    public ScenarioFile Scenario { get; }

    /// <summary>The fields that had too few samples, such as "network.legs.read".</summary>
    public IReadOnlyList<string> Unmeasured => _unmeasured;

    public static TimeSpan GetMedian(IEnumerable<TimeSpan> times) => GetQuantile(ToSample(times), 0.5);

    private NetworkPart MeasureNetwork()
    {
        var (links, options) = (_file.Network.Links, _file.Network.Options);

        // As in the simulator, the last link that names a pair of nodes applies. Index -1 means that none does.
        var linkOfPair = links.Index()
            .SelectMany(link => link.Item.ExpandToNodePairs(_file.Cluster).Select(pair => (pair, link.Index)))
            .ToLookup(one => (one.pair.Sender, one.pair.Receiver), one => one.Index);
        var byLink = _samples.Messages.ToLookup(one => linkOfPair[(one.Sender, one.Receiver)].LastOrDefault(-1));
        return new NetworkPart
        {
            Options = MeasureOptions(options, [.. byLink[-1]]),
            Links = [.. links.Select((link, index) => MeasureLink(link, index, byLink[index]))],
        };
    }

    // A link that only adds to the scenario's legs stays as it is, because one distribution would blend the legs.
    private LinkPart MeasureLink(LinkPart link, int index, IEnumerable<MessageTransit> messages) =>
        (link.Latency is not null || _file.Network.Options.Legs is null)
        && TryMeasure($"network.links[{index}]", messages.Select(one => one.Duration)) is { } latency
            ? link with { Latency = latency, Added = null }
            : link;

    private NetworkOptions MeasureOptions(NetworkOptions options, MessageTransit[] messages)
    {
        var own = options.Legs ?? new NetworkLegs();
        Latency?[] ownByLeg = [own.Write, own.Acknowledgement, own.Read, own.Reply];
        var usingDefault = messages.Where(one => ownByLeg[(int)one.Leg] is null).Select(one => one.Duration);

        // A real coordinator sends a write while it commits, but a simulated one sends it afterward (docs/adr/0036).
        // Shortening the write leg by one commit makes the write reach the replicas at the same time in both.
        var commit = GetMedian(_samples.Commits);
        return options with
        {
            Latency = TryMeasure("network.latency", usingDefault) ?? options.Latency,
            Client = ToDistribution(_samples.ClientDelays),
            Legs = new NetworkLegs
            {
                Write = MeasureLeg(MessageLeg.Write, "write", commit),
                Acknowledgement = MeasureLeg(MessageLeg.Acknowledgement, "ack", TimeSpan.Zero),
                Read = MeasureLeg(MessageLeg.Read, "read", TimeSpan.Zero),
                Reply = MeasureLeg(MessageLeg.Reply, "reply", TimeSpan.Zero),
            },
        };

        Latency? MeasureLeg(MessageLeg leg, string name, TimeSpan overlap) =>
            TryMeasure(
                $"network.legs.{name}", messages.Where(one => one.Leg == leg).Select(one => one.Duration - overlap))
            ?? ownByLeg[(int)leg];
    }

    private Latency? TryMeasure(string field, IEnumerable<TimeSpan> times)
    {
        TimeSpan[] all = [.. times];
        if (all.Length >= MinSamples)
        {
            return ToDistribution(all);
        }

        _unmeasured.Add(field);
        return null;
    }

    // Evenly spaced quantiles keep the shape of a large sample in a file of a readable size.
    private static Latency ToDistribution(IEnumerable<TimeSpan> times)
    {
        var sample = ToSample(times);
        var count = Math.Min(sample.Count, MaxPoints);
        return Latency.Empirical(
            [.. Enumerable.Range(0, count).Select(index => GetQuantile(sample, (index + 0.5) / count))]);
    }

    private static Sample ToSample(IEnumerable<TimeSpan> times) =>
        new([.. times.Select(time => Math.Max(0, time.TotalMicroseconds))]);

    private static TimeSpan GetQuantile(Sample sample, double share) =>
        TimeSpan.FromMicroseconds((long)Math.Round(sample.Quantile(share)));
}
