using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Staleness;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Experiments.Published;

/// <summary>
/// Checks that the availability of a strict quorum matches the binomial tail probability. Each trial uses a new cluster
/// in which nodes fail at random.
/// </summary>
/// <param name="trials">The number of trials per quorum configuration.</param>
internal sealed class AvailabilityTails(int trials) : PublishedExperiment
{
    private const double OutageProbability = 0.3;
    private const int TrialsPerPart = 500;

    private static readonly Key CartKey = Key.Of("cart");
    private static readonly TimeSpan ResponseWaitTime = TimeSpan.FromMilliseconds(600);
    private static readonly ImmutableArray<Quorum> Quorums = [new(3, 2, 2), new(3, 1, 3), new(3, 3, 1), new(5, 3, 3)];

    /// <inheritdoc/>
    public override string Name => "availability-tails";

    /// <inheritdoc/>
    public override string Title => "Quorum availability";

    /// <inheritdoc/>
    public override string Claim =>
        "If each node is down with probability 0.3, the availability of a strict quorum equals the probability that "
        + "at least R (for reads) or W (for writes) of the N replicas are up.";

    /// <inheritdoc/>
    public override string Source => "Exact calculation from the tail of the binomial distribution";

    /// <inheritdoc/>
    protected override IEnumerable<(string Case, ulong Seed, int Trials)> Plan() =>
        Quorums.SelectMany((quorum, index) => Cut(FormatCaseName(quorum), 1 + (1000 * (ulong)index), trials, TrialsPerPart));

    /// <inheritdoc/>
    protected override void Measure(ExperimentPart part, ExperimentMetrics figures, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(part);
        ArgumentNullException.ThrowIfNull(figures);
        var quorum = Quorums.Single(candidate => FormatCaseName(candidate) == part.Case);
        var outages = new DeterministicRandom(part.Seed).Stream("outages");
        for (var trial = 0; trial < part.Trials; trial++)
        {
            stop.ThrowIfCancellationRequested();
            var (isWritten, isRead) = RunTrial(quorum, part.Seed, outages);
            figures.Count($"{part.Case} write", isWritten);
            figures.Count($"{part.Case} read", isRead);
        }
    }

    /// <inheritdoc/>
    protected override IEnumerable<ResultRow> Rows(ExperimentMetrics figures)
    {
        foreach (var quorum in Quorums)
        {
            yield return ResultRowBuilder.CompareProportion(
                $"{FormatCaseName(quorum)}: fraction of writes that succeed", null,
                ExpectedAvailability(quorum.N, quorum.W), figures.Share($"{FormatCaseName(quorum)} write"));
            yield return ResultRowBuilder.CompareProportion(
                $"{FormatCaseName(quorum)}: fraction of reads that succeed", null,
                ExpectedAvailability(quorum.N, quorum.R), figures.Share($"{FormatCaseName(quorum)} read"));
        }
    }

    /// <inheritdoc/>
    protected override IEnumerable<Plot> Plots(ExperimentMetrics figures)
    {
        return [Draw("write", quorum => quorum.W), Draw("read", quorum => quorum.R)];

        Plot Draw(string kind, Func<Quorum, int> getSize) => ReferencePlot.Create(
            $"Availability of {kind}s", "Replicas required", $"Fraction of {kind}s that succeed",
            [
                .. Quorums.OrderBy(quorum => (quorum.N, getSize(quorum))).Select(quorum => new ReferencePlot.ComparedCase(
                    $"{getSize(quorum)} of {quorum.N}", ExpectedAvailability(quorum.N, getSize(quorum)),
                    figures.Share($"{FormatCaseName(quorum)} {kind}"))),
            ]);
    }

    // Send to a running replica if possible, so that forwarding cannot affect the result.
    private static (bool IsWritten, bool IsRead) RunTrial(Quorum quorum, ulong seed, DeterministicRandom outages)
    {
        using var run = new SimulationRun(CreateScenario(quorum, seed), new MemoryStoreFactory(), new RunOptions { IsTracing = false });
        foreach (var node in run.Nodes)
        {
            if (outages.NextBool(OutageProbability))
            {
                run.Apply(new CrashAction(node, CrashLoss.Memory));
            }
        }

        NodeId[] up = [.. run.Ring.PreferenceListOf(CartKey, run.Nodes.Length).Where(run.IsUp)];
        return up.Length == 0 ? default : (
            SendRequest(
                run, up[0],
                new ClientRequest.Put(
                    run.NextOperation(up[0]), CartKey, RequestOptions.None, WriteContent.Text("milk"), Context: null,
                    OnlyIfAbsent: false)) is ClientResponse.Written,
            SendRequest(run, up[0], new ClientRequest.Get(run.NextOperation(up[0]), CartKey, RequestOptions.None)) is ClientResponse.Read);
    }

    private static ClientResponse? SendRequest(SimulationRun run, NodeId via, ClientRequest request)
    {
        run.Apply(new RequestAction(via, request));
        run.RunUntil(run.Now + ResponseWaitTime);
        return run.TakeResponses().SingleOrDefault();
    }

    private static Scenario CreateScenario(Quorum quorum, ulong seed) => new()
    {
        Name = "outages",
        Seed = seed,
        Members = [.. Enumerable.Range(1, 5).Select(number => new RingMember(new NodeId($"node-{number}"), 8))],
        Network = new NetworkOptions { Latency = Latency.Constant(TimeSpan.FromMilliseconds(2)) },
        Node = new NodeOptions { Quorum = quorum, RequestTimeout = TimeSpan.FromMilliseconds(100) },
    };

    private static double ExpectedAvailability(int n, int needed) => ClosedForms.OrderStatistic(n, needed, 1 - OutageProbability);

    private static string FormatCaseName(Quorum quorum) => $"N={quorum.N} R={quorum.R} W={quorum.W}";
}
