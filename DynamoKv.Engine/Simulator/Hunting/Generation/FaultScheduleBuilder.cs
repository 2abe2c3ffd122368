using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Hunting.Generation;

/// <summary>Collects faults, and rejects those that could exceed the limits of the hunt.</summary>
internal sealed class FaultScheduleBuilder(HuntPart limits, TimeSpan until)
{
    private readonly List<(PlannedFault Fault, TimeSpan From, TimeSpan To)> _entries = [];

    public int Count => _entries.Count;

    public void TryAdd(FaultStart start, PlannedAction action, TimeSpan duration)
    {
        var fault = new PlannedFault("", start, action, action.HasDuration ? duration : null);

        // A trigger can fire at any time, and a membership change can take any time, so assume the worst for both.
        var from = fault.EarliestStart?.SinceStart ?? TimeSpan.Zero;
        var to = start is FaultStart.At && action.HasDuration ? from + duration : until;

        // The number of active faults rises only when a fault starts.
        var peak = _entries.Select(entry => entry.From).Where(time => time > from && time < to).Append(from)
            .Max(time => _entries.Count(entry => entry.From <= time && time < entry.To));
        var isExhausted = HuntFaultKinds.Of(fault) is { } kind && limits.MaxPerKind.TryGetValue(kind, out var max)
            && _entries.Count(entry => HuntFaultKinds.Of(entry.Fault) == kind) >= max;
        if (peak < limits.MaxConcurrent && Count < limits.MaxFaults && !isExhausted)
        {
            _entries.Add((fault, from, to));
        }
    }

    public ImmutableArray<PlannedFault> Build() =>
    [
        .. _entries.OrderBy(entry => entry.Fault.EarliestStart?.SinceStart ?? TimeSpan.MaxValue).Select(
            (entry, index) => entry.Fault with { Id = string.Create(CultureInfo.InvariantCulture, $"f{index + 1}") }),
    ];
}
