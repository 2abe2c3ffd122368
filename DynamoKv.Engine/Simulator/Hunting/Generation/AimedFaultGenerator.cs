using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Engine.Hunting.Generation;

/// <summary>Generates one schedule of faults that work together against the copies of one key.</summary>
/// <remarks>
/// <see cref="Extend"/> follows Alvaro, Rosen and Hellerstein, "Lineage-driven Fault Injection", SIGMOD 2015.
/// </remarks>
internal sealed class AimedFaultGenerator(ScenarioFile file, Key? key, SwarmRandom random)
{
    private static readonly TimeSpan Tick = TimeSpan.FromMicroseconds(1);

    private readonly HuntFaultKind[] _kinds = HuntFaultKinds.GetPossible(file.Hunt ?? new(), file.Cluster);
    private readonly FaultScheduleBuilder _schedule = new(file.Hunt ?? new(), file.Until);
    private readonly FaultActionPicker _actions = new(file.Cluster, key, random, file.Faults);

    /// <summary>Returns rolling faults, a partition that exists from the start, or one long outage.</summary>
    public ImmutableArray<PlannedFault> CreatePattern()
    {
        var (kind, targets) = (random.Pick(_kinds), Shuffle(_actions.Replicas.Count > 0 ? _actions.Replicas : _actions.Nodes));
        var pattern = random.NextBelow(3);
        if (pattern == 0)
        {
            var start = Between(TimeSpan.Zero, file.Until);
            var step = PartOf((file.Until - start) / Math.Max(1, targets.Count));
            var length = random.NextBool(0.5) ? step : PartOf(step);
            foreach (var (index, node) in targets.Index())
            {
                Disturb(kind, [node], start + (step * index), start + (step * index) + length);
            }
        }
        else if (pattern == 1 && _kinds.Contains(HuntFaultKind.Partition))
        {
            Disturb(HuntFaultKind.Partition, PickSome(targets), TimeSpan.Zero, PickEnd(TimeSpan.Zero));
        }
        else
        {
            var start = PartOf(file.Until / 2);
            Disturb(kind, PickSome(targets), start, PickEnd(start));
        }

        return _schedule.Build();
    }

    /// <summary>Returns the file's faults, plus faults that weaken a write, remove it, or keep readers from it.</summary>
    public ImmutableArray<PlannedFault> Extend(WriteSupport support)
    {
        var (kind, holders) = (random.Pick(_kinds), support.Holders.Intersect(_actions.Nodes).ToList());
        var handover = file.Until;
        if (kind == HuntFaultKind.Clock || (holders.Count > 1 && random.NextBool(0.3)))
        {
            // Before the write: skew its timestamp, or keep it from reaching some of its holders.
            var start = support.WrittenAt - PartOf(support.WrittenAt);
            var targets = kind == HuntFaultKind.Clock ? [.. holders.Take(1)] : PickSome(holders[1..], mayPickAll: true);
            Disturb(kind, targets, start, PickEnd(support.From));
        }
        else
        {
            var length = support.To - support.From;
            var start = random.Pick([support.From + Tick, Between(support.From, support.To), support.To - PartOf(length)]);
            var end = random.NextBool(0.3) ? start + PartOf(file.Until - start) : PickEnd(start);
            Disturb(kind, random.NextBool(0.7) ? holders : PickSome(holders), start, end);

            // The nodes that missed the write return just as its holders fail.
            handover = random.NextBool(0.4) ? start : handover;
        }

        foreach (var fault in file.Faults)
        {
            var length = fault.For ?? file.Until;
            var left = fault.Start is FaultStart.At at ? handover - at.Time.SinceStart : length;
            if (left > TimeSpan.Zero)
            {
                _schedule.TryAdd(fault.Start, fault.What, left < length ? left : length);
            }
        }

        return _schedule.Build();
    }

    private static TimeSpan Round(TimeSpan time) => TimeSpan.FromMicroseconds((long)time.TotalMicroseconds);

    private void Disturb(HuntFaultKind kind, List<NodeId> targets, TimeSpan from, TimeSpan to)
    {
        IEnumerable<PlannedAction> actions = kind switch
        {
            _ when targets.Count == 0 || from >= file.Until || Round(to) <= Round(from) => [],
            HuntFaultKind.Partition when targets.Count < _actions.Nodes.Count => [Separate(targets)],
            HuntFaultKind.Link => [_actions.Pick(kind, NodeSelector.Named([.. targets]))],
            _ => Shuffle(targets).Select(node => _actions.Pick(kind, new NodeSelector.One(node))),
        };
        foreach (var action in actions)
        {
            _schedule.TryAdd(new FaultStart.At(Instant.After(Round(from))), action, Round(to) - Round(from));
        }
    }

    // The nodes that are not replicas can serve as fallbacks on either side.
    private PlannedAction.Partition Separate(List<NodeId> targets)
    {
        var spare = Shuffle([.. _actions.Nodes.Except(_actions.Replicas).Except(targets)]);
        var count = random.Pick([0, random.NextInRange(0, spare.Count), (_actions.Nodes.Count / 2) - targets.Count]);
        return _actions.Separate([.. targets, .. spare.Take(Math.Min(count, _actions.Nodes.Count - targets.Count - 1))]);
    }

    private List<NodeId> Shuffle(IReadOnlyList<NodeId> nodes) => [.. nodes.OrderBy(_ => random.NextBelow(int.MaxValue))];

    private List<NodeId> PickSome(List<NodeId> nodes, bool mayPickAll = false) =>
        [.. Shuffle(nodes).Take(random.NextInRange(1, Math.Max(1, nodes.Count - (mayPickAll ? 0 : 1))))];

    private TimeSpan PickEnd(TimeSpan after) => random.NextBool(0.5) ? file.Until : Between(after, file.Until);

    private TimeSpan Between(TimeSpan from, TimeSpan to) => from + ((to - from) * random.NextBelow(1_000) / 1_000);

    // Short and long parts are equally likely.
    private TimeSpan PartOf(TimeSpan whole) => Round(whole * random.NextLogUniform(10, 1_000) / 1_000);
}
