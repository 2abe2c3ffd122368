// When the faults of a scenario are planned to be active.
using System.Text.Json.Serialization;
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios;

/// <summary>The time in which one fault is active, or in which it repeats. Times are in microseconds.</summary>
/// <param name="Fault">The fault's ID.</param>
/// <param name="Repeats">The pattern of a repeating or rolling fault, or null if it is active throughout.</param>
internal sealed record FaultSpan(string Fault, long From, long Until, FaultRepetition? Repeats = null)
{
    /// <summary>True if the scenario does not state the fault's duration.</summary>
    /// <remarks>It is not public, so that it stays out of the text that identifies stored baselines.</remarks>
    [JsonInclude]
    internal bool IsOpenEnded { get; init; }

    /// <summary>Returns the spans of the faults that start at a given time.</summary>
    public static ImmutableArray<FaultSpan> Plan(ScenarioFile file)
    {
        var faults = file.Faults.Where(fault => fault.EarliestStart < Instant.After(file.Until))
            .Where(fault => IsFault(fault.What))
            .ToList();
        return
        [
            .. faults
                .Select(fault => fault.What.HasDuration ? PlanLasting(fault, file) : PlanInstant(fault, faults, file))
                .Where(span => span.Until > span.From),
        ];
    }

    /// <summary>Returns the times in which the fault is active in the run with the given seed.</summary>
    public IEnumerable<(long From, long Until)> ListActiveTimes(ulong seed)
    {
        if (Repeats is not { } repeats)
        {
            return [(From, Until)];
        }

        return from start in repeats.Gap is null ? [From] : DrawStarts(repeats, seed)
               from turn in Enumerable.Range(0, repeats.Turns)
               let turnStart = start + (turn * repeats.TurnDelay)
               where turnStart < Until
               select (turnStart, Math.Min(Until, turnStart + repeats.Duration));
    }

    /// <summary>Returns false for the requests and other commands that a scenario can list among its faults.</summary>
    public static bool IsFault(PlannedAction action) => action.HasDuration || action is not PlannedAction.Do step
        || step.Action is JoinAction or LeaveAction or BitFlipAction
        || step.Action is CommandAction { Command: NodeCommand.OfMembership };

    private static FaultSpan PlanInstant(PlannedFault fault, List<PlannedFault> faults, ScenarioFile file)
    {
        var until = faults.Select(GetStart).Where(start => start > GetStart(fault))
            .Append(FaultPeriod.GetWorkloadEnd(file)).Min();
        return new FaultSpan(fault.Id, GetStart(fault), until) { IsOpenEnded = true };
    }

    private static FaultSpan PlanLasting(PlannedFault fault, ScenarioFile file)
    {
        var until = FaultPeriod.Plan(fault, file).Until;
        if (fault is { InTurn: null, Start: FaultStart.At })
        {
            return new FaultSpan(fault.Id, GetStart(fault), until) { IsOpenEnded = fault.For is null };
        }

        var every = fault.Start as FaultStart.Every;
        var isRolling = fault.InTurn is not null && !fault.What.Selectors.IsEmpty;
        var repeats = new FaultRepetition(
            Duration: Instant.After(fault.For ?? file.Until).Microseconds,
            Turns: isRolling ? file.Cluster.CountSelected(fault.What.Selectors[0]) : 1,
            TurnDelay: Instant.After(fault.GetStartDelay(1)).Microseconds,
            Gap: every?.Gap.ToScenarioText(),
            StartsBefore: every?.To.Microseconds ?? 0);
        return new FaultSpan(fault.Id, GetStart(fault), until, repeats);
    }

    private static long GetStart(PlannedFault fault) => fault.EarliestStart!.Value.Microseconds;

    // Repeats the simulator's draws, so that a run without the fault has the same periods as a run with it.
    private IEnumerable<long> DrawStarts(FaultRepetition repeats, ulong seed)
    {
        var text = ((TextNode.Mapping)YamlText.Parse($"every: {repeats.Gap}")).Find("every")!;
        var gap = LatencyGrammar.Latency.Parse(text, new ScenarioParseContext());
        var random = new DeterministicRandom(seed).Stream("faults").Stream(Fault).Stream("times");
        var start = From;
        while (true)
        {
            start += Math.Max(1, Instant.After(gap.Draw(random)).Microseconds);
            if (start >= Math.Min(repeats.StartsBefore, Until))
            {
                yield break;
            }

            yield return start;
        }
    }
}

/// <summary>How a fault repeats or moves from node to node. Times are in microseconds.</summary>
/// <param name="Turns">The number of nodes that a rolling fault reaches, or 1 for any other fault.</param>
/// <param name="Gap">The scenario text of the time between starts, or null if the fault starts once.</param>
internal sealed record FaultRepetition(long Duration, int Turns, long TurnDelay, string? Gap, long StartsBefore);
