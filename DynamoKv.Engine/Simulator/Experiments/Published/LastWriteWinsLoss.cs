using DynamoKv.Engine.Experiments.Driving;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Experiments.Published;

/// <summary>
/// Measures how many acknowledged additions are lost when five clients update one set by read-modify-write, with no
/// faults. The loss depends on the delay between a client's read and its write, so the plot varies that delay.
/// </summary>
/// <param name="repeats">The number of runs per case. Every case uses the same seeds.</param>
/// <param name="adds">The number of additions per run.</param>
internal sealed class LastWriteWinsLoss(int repeats, int adds) : PublishedExperiment
{
    private const int ClientCount = 5;
    private const double DefaultThinkTime = 2; // Milliseconds between a client's read and its write.

    // Typical LAN latency.
    private static readonly Latency NetworkLatency = Latency.Uniform(TimeSpan.FromMilliseconds(0.5), TimeSpan.FromMilliseconds(1.5));
    private static readonly Key SetKey = Key.Of("set");
    private static readonly ImmutableArray<double> ThinkTimes = [0, 1, DefaultThinkTime, 5, 10, 20];
    private static readonly string LastWriteWinsCase = FormatCaseName(VersionMode.LastWriteWins, DefaultThinkTime);
    private static readonly string DottedCase = FormatCaseName(VersionMode.Dotted, DefaultThinkTime);

    /// <inheritdoc/>
    public override string Name => "last-write-wins-loss";

    /// <inheritdoc/>
    public override string Title => "Lost updates under last-write-wins";

    /// <inheritdoc/>
    public override string Claim =>
        "When five clients concurrently add 2,000 elements to one set, last-write-wins loses 65% to 75% of the "
        + "acknowledged additions, even without faults. Dotted versions lose none.";

    /// <inheritdoc/>
    public override string Source => "Kyle Kingsbury's Jepsen test of Riak (71% lost) and an independent model (69.5% lost)";

    /// <inheritdoc/>
    protected override IEnumerable<(string Case, ulong Seed, int Trials)> Plan() =>
        ThinkTimes.Select(time => FormatCaseName(VersionMode.LastWriteWins, time)).Append(DottedCase)
            .SelectMany(name => Enumerable.Range(1, GetRepeatCount(name)).Select(seed => (name, (ulong)seed, adds)));

    /// <inheritdoc/>
    protected override void Measure(ExperimentPart part, ExperimentMetrics figures, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(part);
        ArgumentNullException.ThrowIfNull(figures);
        var mode = part.Case == DottedCase ? VersionMode.Dotted : VersionMode.LastWriteWins;
        using var run = new SimulationRun(CreateScenario(mode, part.Seed), new MemoryStoreFactory(), new RunOptions { IsTracing = false });
        var driver = new RequestDriver(run);
        var workload = new SetAddWorkload(driver, TimeSpan.FromMilliseconds(ThinkTimes.FirstOrDefault(time => FormatCaseName(mode, time) == part.Case)));
        for (var client = 0; client < ClientCount; client++)
        {
            workload.AddNextElement(run.Nodes[client], client * (part.Trials / ClientCount), part.Trials / ClientCount);
        }

        driver.Run(stop);
        var kept = new HashSet<string>(StringComparer.Ordinal);
        driver.Get(run.Nodes[0], SetKey, response => kept.UnionWith(GetElements(response)), new RequestOptions(Read: 3));
        driver.Run(stop);
        var lost = new Proportion(workload.Acknowledged.Count(element => !kept.Contains(element)), workload.Acknowledged.Count);
        figures.Count(part.Case, lost);
        figures.Add(part.Case, lost.Share);
    }

    /// <inheritdoc/>
    protected override IEnumerable<ResultRow> Rows(ExperimentMetrics figures)
    {
        var (lastWriteWinsLoss, dottedLoss, perRun) = (figures.Share(LastWriteWinsCase), figures.Share(DottedCase), figures.MeanOf(LastWriteWinsCase));
        // Additions within a run are correlated, so each run counts as one sample.
        var range = perRun.Count < 2 ? lastWriteWinsLoss.Wilson() : perRun.Interval();
        yield return new ResultRow(
            "Last-write-wins: fraction of acknowledged set additions lost", "0.71", "0.695",
            ResultRowBuilder.FormatNumber(lastWriteWinsLoss.Share), ResultRowBuilder.FormatInterval(range),
            lastWriteWinsLoss.Trials,
            lastWriteWinsLoss.Trials == 0 ? Agreement.Unknown : lastWriteWinsLoss.Share is >= 0.65 and <= 0.75 ? Agreement.Yes : Agreement.No,
            "The expected range is 0.65 to 0.75.");
        yield return new ResultRow(
            "Dotted versions with client-side merging: fraction of acknowledged set additions lost", "", "0",
            ResultRowBuilder.FormatNumber(dottedLoss.Share), ResultRowBuilder.FormatInterval(dottedLoss.Wilson()),
            dottedLoss.Trials, dottedLoss.Trials == 0 ? Agreement.Unknown : dottedLoss.Hits == 0 ? Agreement.Yes : Agreement.No, "No acknowledged addition should be lost.");
    }

    /// <inheritdoc/>
    protected override IEnumerable<Plot> Plots(ExperimentMetrics figures)
    {
        double[] times = [.. ThinkTimes.Where(time => figures.Share(FormatCaseName(VersionMode.LastWriteWins, time)).Trials > 0)];
        yield return new Plot
        {
            Title = "Updates lost under last-write-wins, by time between read and write",
            XLabel = "Time between read and write (ms)",
            YLabel = "Fraction of acknowledged set additions lost",
            Lines = [new PlotLine("Last-write-wins", [.. times.Select(time => (time, figures.Share(FormatCaseName(VersionMode.LastWriteWins, time)).Share))])],
        };
    }

    private static Scenario CreateScenario(VersionMode mode, ulong seed) => new()
    {
        Name = "five clients, one set",
        Seed = seed,
        Members = [.. Enumerable.Range(1, ClientCount).Select(number => new RingMember(new NodeId($"node-{number}"), 8))],
        Network = new NetworkOptions { Latency = NetworkLatency },
        Node = new NodeOptions { VersionMode = mode, MaxSiblings = 1000, RequestTimeout = TimeSpan.FromSeconds(10) },
    };

    private int GetRepeatCount(string name) => name == LastWriteWinsCase || name == DottedCase ? repeats : 1;

    private static string FormatCaseName(VersionMode mode, double time) =>
        string.Create(CultureInfo.InvariantCulture, $"{mode}, {time} ms between read and write");

    private static IEnumerable<string> GetElements(ClientResponse response) => response is ClientResponse.Read read
        ? read.Versions.Siblings.Where(version => !version.IsTombstone).SelectMany(version => ClientSet.ElementsOf(version.Value))
        : [];

    /// <summary>Runs each client's loop: read the set, merge siblings, add an element and write.</summary>
    private sealed class SetAddWorkload(RequestDriver driver, TimeSpan thinkTime)
    {
        public SortedSet<string> Acknowledged { get; } = new(StringComparer.Ordinal);

        public void AddNextElement(NodeId via, int element, int remaining)
        {
            if (remaining > 0)
            {
                driver.Get(via, SetKey, response => MergeAndWrite(via, element, remaining, (ClientResponse.Read)response));
            }
        }

        private void MergeAndWrite(NodeId via, int element, int remaining, ClientResponse.Read read)
        {
            var name = $"e{element}";
            driver.ScheduleAt(driver.Now + thinkTime, () => driver.Put(via, SetKey, ClientSet.Merge(read.Versions, name), read.Context, written =>
            {
                if (written is ClientResponse.Written)
                {
                    Acknowledged.Add(name);
                }

                AddNextElement(via, element + 1, remaining - 1);
            }));
        }
    }
}
