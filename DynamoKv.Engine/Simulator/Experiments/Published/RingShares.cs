using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Engine.Experiments.Published;

/// <summary>Measures how evenly random tokens divide the ring among S nodes with V tokens each.</summary>
/// <param name="rings">The number of rings per size, each with different tokens.</param>
internal sealed class RingShares(int rings) : PublishedExperiment
{
    private const int RingsPerPart = 200;

    private static readonly ImmutableArray<(int Nodes, int Tokens)> Sizes = [(10, 1), (10, 16), (10, 150), (30, 8), (40, 20)];
    private static readonly ImmutableArray<int> SingleTokenNodeCounts = [5, 10, 30];

    /// <inheritdoc/>
    public override string Name => "ring-shares";

    /// <inheritdoc/>
    public override string Title => "Ring ownership with random tokens";

    /// <inheritdoc/>
    public override string Claim =>
        "With S nodes and V random tokens per node, the nodes' shares of the ring have a coefficient of variation of "
        + "sqrt((S-1)/(SV+1)). With one token per node, the expected largest share is H_S times the mean, where H_S is "
        + "the S-th harmonic number.";

    /// <inheritdoc/>
    public override string Source => "Exact calculation. With random tokens, each node's share follows a Beta(V, SV - V) distribution";

    /// <inheritdoc/>
    protected override IEnumerable<(string Case, ulong Seed, int Trials)> Plan() =>
        [.. Sizes.SelectMany(size => Cut(FormatCaseName(size), 1, rings, RingsPerPart)), .. SingleTokenNodeCounts.SelectMany(nodes => Cut(FormatCaseName(nodes), 1, rings, RingsPerPart))];

    /// <inheritdoc/>
    protected override void Measure(ExperimentPart part, ExperimentMetrics figures, CancellationToken stop)
    {
        ArgumentNullException.ThrowIfNull(part);
        ArgumentNullException.ThrowIfNull(figures);
        var (nodes, tokens) = Sizes.FirstOrDefault(size => FormatCaseName(size) == part.Case, (SingleTokenNodeCounts.FirstOrDefault(one => FormatCaseName(one) == part.Case), 1));
        for (var ring = 0; ring < part.Trials; ring++)
        {
            stop.ThrowIfCancellationRequested();
            var members = Enumerable.Range(0, nodes).Select(number => new RingMember(new NodeId($"s{part.Seed}-{ring}-{number}"), tokens));
            double[] shares = [.. HashRing.Build(members, new RingOptions()).Shares().Select(share => share.Share * nodes)];
            figures.Add($"{part.Case} squares", shares.Average(share => (share - 1) * (share - 1)));
            figures.Add($"{part.Case} largest", shares.Max());
        }
    }

    /// <inheritdoc/>
    protected override IEnumerable<ResultRow> Rows(ExperimentMetrics figures)
    {
        foreach (var size in Sizes)
        {
            var squares = figures.MeanOf($"{FormatCaseName(size)} squares");
            yield return ResultRowBuilder.CompareMean(
                $"{size.Nodes} nodes with {size.Tokens} {(size.Tokens == 1 ? "token" : "tokens")} each: squared coefficient of variation",
                "", PredictSquaredVariation(size), squares);
        }

        foreach (var nodes in SingleTokenNodeCounts)
        {
            yield return ResultRowBuilder.CompareMean(
                $"{nodes} nodes with 1 token each: ratio of the largest share to the mean",
                "", PredictLargestShare(nodes), figures.MeanOf($"{FormatCaseName(nodes)} largest"));
        }
    }

    /// <inheritdoc/>
    protected override IEnumerable<Plot> Plots(ExperimentMetrics figures)
    {
        yield return ReferencePlot.Create(
            "Variation of ring shares", "Nodes × tokens per node", "Squared coefficient of variation",
            [
                .. Sizes.Select(size => new ReferencePlot.ComparedCase(
                    $"{size.Nodes} × {size.Tokens}", PredictSquaredVariation(size),
                    figures.MeanOf($"{FormatCaseName(size)} squares"))),
            ]);
        yield return ReferencePlot.Create(
            "Largest share with one token per node", "Cluster size", "Largest share / mean share",
            [
                .. SingleTokenNodeCounts.Select(nodes => new ReferencePlot.ComparedCase(
                    $"{nodes} nodes", PredictLargestShare(nodes), figures.MeanOf($"{FormatCaseName(nodes)} largest"))),
            ]);
    }

    private static double PredictSquaredVariation((int Nodes, int Tokens) size) =>
        (size.Nodes - 1) / ((size.Nodes * (double)size.Tokens) + 1);

    private static double PredictLargestShare(int nodes) => Enumerable.Range(1, nodes).Sum(i => 1.0 / i);

    private static string FormatCaseName((int Nodes, int Tokens) size) =>
        string.Create(CultureInfo.InvariantCulture, $"{size.Nodes} nodes, {size.Tokens} tokens each");

    private static string FormatCaseName(int nodes) =>
        string.Create(CultureInfo.InvariantCulture, $"{nodes} nodes, a single token each");
}
