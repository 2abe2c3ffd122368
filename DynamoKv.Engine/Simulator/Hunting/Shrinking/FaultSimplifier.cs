using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Latencies;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Hunting.Shrinking;

/// <summary>
/// Proposes simpler versions of a fault. Each proposal is strictly simpler, so accepting proposals repeatedly ends.
/// </summary>
internal static class FaultSimplifier
{
    private static readonly double[] RoundFactors = [2, 5, 10, 20, 50, 100, 200, 500];

    /// <summary>Proposes simpler effects, and then rounder times.</summary>
    public static IEnumerable<PlannedFault> Simplify(PlannedFault fault) =>
        SimplifyEffect(fault).Concat(RoundTimes(fault));

    /// <summary>Proposes faults with the same timing that affect fewer nodes or have fewer settings.</summary>
    public static IEnumerable<PlannedFault> SimplifyEffect(PlannedFault fault) =>
    [
        .. fault.What is PlannedAction.Partition ? [] : DropNodes(fault),
        .. fault.InTurn is null ? [] : new[] { fault with { InTurn = null } },
        .. SimplifyAction(fault.What).Select(action => fault with { What = action }),
    ];

    private static IEnumerable<PlannedFault> DropNodes(PlannedFault fault) =>
        from selector in fault.What.Selectors
        let nodes = FaultSelectors.GetNames(selector)
        where nodes.Length > 1
        from node in nodes
        let smaller = FaultSelectors.Without(selector, node)
        select FaultSelectors.Map(fault, other => ReferenceEquals(other, selector) ? smaller : other);

    private static IEnumerable<PlannedAction> SimplifyAction(PlannedAction action) => action switch
    {
        PlannedAction.Crash crash =>
            Enum.GetValues<CrashLoss>().Where(loss => loss < crash.Loss).Select(loss => crash with { Loss = loss }),
        PlannedAction.Partition partition => GrowLargestGroup(partition),
        PlannedAction.Link link => SimplifyLink(link),
        PlannedAction.SlowDisk disk => SimplifyDelay(disk.Delay).Select(delay => disk with { Delay = delay }),
        PlannedAction.SlowNode slow => SimplifySlowNode(slow),
        PlannedAction.BitFlip { Rows: > 1 } flip => [flip with { Rows = 1 }, flip with { Rows = flip.Rows - 1 }],
        PlannedAction.Clock clock =>
        [
            .. clock.DriftPpm == 0 ? [] : new[] { clock with { DriftPpm = 0 } },
            .. RoundDown(clock.Offset).Select(offset => clock with { Offset = offset }),
        ],
        _ => [],
    };

    // A node that is left out of all groups could reach both sides, which is harder to follow, so nodes only move.
    private static IEnumerable<PlannedAction> GrowLargestGroup(PlannedAction.Partition partition)
    {
        var groups = partition.Groups.Select(FaultSelectors.GetNames).OrderBy(side => side.Length).ToArray();
        return groups.Any(side => side.IsEmpty) ? [] :
            from node in groups[..^1].SelectMany(side => side)
            let others = groups[..^1].Select(side => side.Remove(node)).Where(side => !side.IsEmpty).ToArray()
            where others.Length > 0
            select new PlannedAction.Partition(
                [.. others.Append([.. groups[^1].Add(node).Order()]).Select(side => NodeSelector.Named(side))]);
    }

    private static IEnumerable<PlannedAction> SimplifyLink(PlannedAction.Link link)
    {
        // Certain loss or duplication is simpler than a probability, because it does not depend on the seed.
        PlannedAction.Link[] links =
        [
            link with { Duplicate = 0 },
            link with { Loss = 0 },
            link with { Bandwidth = null },
            link with { Delay = Latency.Constant(TimeSpan.Zero) },
            link with { Loss = Math.Ceiling(link.Loss) },
            link with { Duplicate = Math.Ceiling(link.Duplicate) },
            .. SimplifyDelay(link.Delay).Select(delay => link with { Delay = delay }),
        ];
        return links.Where(other => other != link).Distinct();
    }

    private static IEnumerable<PlannedAction> SimplifySlowNode(PlannedAction.SlowNode slow)
    {
        var shorter = SimplifyDelay(slow.By).Select(delay => slow with { By = delay });
        if (slow.Times is not { } times)
        {
            return shorter;
        }

        PlannedAction.SlowNode[] halves = slow.By.IsZero
            ? []
            : [slow with { Times = null }, slow with { By = Latency.Constant(TimeSpan.Zero) }];
        var factors = RoundFactors.Where(factor => factor < times);
        return [.. halves, .. factors.Select(factor => slow with { Times = factor }), .. shorter];
    }

    private static IEnumerable<Latency> SimplifyDelay(Latency delay) => delay is ConstantLatency constant
        ? RoundDown(constant.Value).Select(Latency.Constant)
        : [RoundValues.ToConstant(delay)];

    // Rounding up would make the fault more severe, which could cause a failure of its own.
    private static IEnumerable<TimeSpan> RoundDown(TimeSpan amount) =>
        RoundValues.Near(amount).Where(time => time != TimeSpan.Zero && time.Duration() < amount.Duration());

    private static IEnumerable<PlannedFault> RoundTimes(PlannedFault fault)
    {
        var starts = fault.Start is FaultStart.At at ? RoundValues.Near(at.Time.SinceStart) : [];
        var durations = fault.For is { } duration ? RoundValues.Near(duration) : [];
        return starts.Select(time => fault with { Start = new FaultStart.At(Instant.After(time)) })
            .Concat(durations.Where(time => time > TimeSpan.Zero).Select(time => fault with { For = time }));
    }
}
