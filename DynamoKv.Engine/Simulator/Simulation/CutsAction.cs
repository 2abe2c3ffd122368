using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Simulation;

/// <summary>Blocks several one-way links as a single fault.</summary>
/// <param name="Name">The name of the resulting topology, such as "a one-way network partition".</param>
public sealed record CutsAction(string Fault, string Name, ImmutableArray<LinkBarrier> Cuts) : FaultAction(Fault)
{
    /// <inheritdoc/>
    public override string Description => $"{Name}: {string.Join("; ", Cuts.Select(DescribeCut))}";

    /// <inheritdoc/>
    public override ImmutableArray<LinkBarrier> Barriers => Cuts;

    /// <inheritdoc/>
    protected override string Words => $"partition: {{ name: {FormatString(Name)}, cuts: [{string.Join(", ", Cuts.Select(FormatCut))}] }}";

    private static string DescribeCut(LinkBarrier cut) =>
        $"{string.Join(", ", cut.Senders)} cannot send to {string.Join(", ", cut.Receivers)}";

    private static string FormatCut(LinkBarrier cut) => $"{{ from: {FormatNodeList(cut.Senders)}, to: {FormatNodeList(cut.Receivers)} }}";
}
