// Scenario actions that inject network faults.
using DynamoKv.Engine.Simulation.Latencies;
using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Simulation;

/// <summary>Partitions the network into groups. A node that is in no group can reach every node.</summary>
/// <param name="Groups">Two or more disjoint groups of nodes.</param>
public sealed record PartitionAction(string Fault, ImmutableArray<ImmutableArray<NodeId>> Groups) : FaultAction(Fault)
{
    /// <inheritdoc/>
    public override string Description =>
        $"a network partition between {string.Join(" and ", Groups.Select(group => string.Join(", ", group)))}";

    /// <inheritdoc/>
    public override ImmutableArray<LinkBarrier> Barriers =>
        [.. Groups.SelectMany(left => Groups.Where(right => right != left).Select(right => new LinkBarrier(left, right)))];

    /// <inheritdoc/>
    protected override string Words => $"partition: {{ groups: [{string.Join(", ", Groups.Select(group => FormatNodeList(group)))}] }}";
}

/// <summary>Drops messages from the sender to the receivers. The opposite direction is unaffected.</summary>
public sealed record CutAction(string Fault, NodeId Sender, ImmutableArray<NodeId> Receivers) : FaultAction(Fault)
{
    /// <inheritdoc/>
    public override string Description => $"a one-way network cut: {Sender} cannot send to {string.Join(", ", Receivers)}";

    /// <inheritdoc/>
    public override ImmutableArray<LinkBarrier> Barriers => [new([Sender], Receivers)];

    /// <inheritdoc/>
    protected override string Words => $"cut: {{ from: {FormatString(Sender.Value)}, to: {FormatNodeList(Receivers)} }}";
}

/// <summary>Adds delay, loss and duplication to links. A null sender or receiver matches every node.</summary>
/// <param name="Loss">The probability (0 to 1) that a message is lost.</param>
/// <param name="Duplicate">The probability (0 to 1) that a message is delivered twice.</param>
public sealed record LinkAction(string Fault, NodeId? Sender, NodeId? Receiver, Latency Delay, double Loss, double Duplicate)
    : FaultAction(Fault)
{
    /// <inheritdoc/>
    public override string Description =>
        $"a degraded link from {Sender?.Value ?? "any node"} to {Receiver?.Value ?? "any node"} "
        + $"({string.Join(", ", DescribeEffects().DefaultIfEmpty("no effect"))})";

    /// <inheritdoc/>
    public override BadLink Link => new(Sender, Receiver);

    /// <summary>
    /// The limit in bytes per second, or null for none. With one endpoint, that node's links share it. Without
    /// endpoints, it applies to each node in each direction.
    /// </summary>
    internal long? Bandwidth { get; init; }

    internal LinkEffect LinkEffect => new(Delay.Median, Delay is not ConstantLatency, Loss, Duplicate);

    /// <inheritdoc/>
    protected override string Words =>
        $"link: {{ {EndpointFields}delay: {Delay}, loss: {FormatNumber(Loss)}, duplicate: {FormatNumber(Duplicate)}"
        + $"{FormatBandwidthField(Bandwidth)} }}";

    private string EndpointFields =>
        (Sender is { } sender ? $"from: {FormatString(sender.Value)}, " : "")
        + (Receiver is { } receiver ? $"to: {FormatString(receiver.Value)}, " : "");

    internal static string FormatBandwidthField(long? bandwidth) =>
        bandwidth is { } rate ? $", bandwidth: {ByteRateText.Format(rate)}" : "";

    private IEnumerable<string> DescribeEffects()
    {
        if (Bandwidth is { } rate)
        {
            yield return $"bandwidth of {ByteRateText.Format(rate)}";
        }

        if (Delay is not ConstantLatency constant)
        {
            yield return $"extra delay {Delay}";
        }
        else if (!constant.IsZero)
        {
            var time = FormatDuration(constant.Value);
            yield return $"{time.Insert(time.TrimEnd('m', 's').Length, " ")} extra delay";
        }

        if (Loss != 0)
        {
            yield return FormattableString.Invariant($"{Loss:0.##%} message loss");
        }

        if (Duplicate != 0)
        {
            yield return FormattableString.Invariant($"{Duplicate:0.##%} duplicate messages");
        }
    }
}
