using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios;

/// <summary>Saves a run as a scenario file that includes every manual action taken during the run.</summary>
internal static class SavedScenario
{
    /// <summary>
    /// Returns the scenario with the manual actions taken so far, each at its time and step. Actions scheduled for
    /// later are preserved.
    /// </summary>
    public static ScenarioFile Keep(ScenarioFile file, SimulationRun run)
    {
        ArgumentNullException.ThrowIfNull(file);
        ArgumentNullException.ThrowIfNull(run);
        return file with
        {
            Seed = run.Scenario.Seed,
            Repeat = 1,
            Sweep = [],
            ManualActions = [.. run.Interventions.Select(done => done.ToHand()), .. file.ManualActions.Skip(run.ProcessedManualActionCount)],
        };
    }

    /// <summary>
    /// Appends action lines (<see cref="ManualAction.ToScenarioLine"/>) to the "by_hand" section of a scenario that
    /// <see cref="ScenarioWriter"/> wrote. All actions already in that section must be in the past.
    /// </summary>
    public static string WithActs(string text, IReadOnlyCollection<string> acts)
    {
        ArgumentNullException.ThrowIfNull(text);
        ArgumentNullException.ThrowIfNull(acts);
        if (acts.Count == 0)
        {
            return text;
        }

        var lines = text.TrimEnd('\n').Split('\n').ToList();
        var section = lines.IndexOf(ByHandSection);
        if (section < 0)
        {
            section = lines.Count;
            lines.Add(ByHandSection);
        }

        var end = lines.FindIndex(section + 1, line => !line.StartsWith(ByHandItem, StringComparison.Ordinal));
        lines.InsertRange(end < 0 ? lines.Count : end, acts.Select(action => ByHandItem + action));
        return string.Concat(lines.Select(line => line + "\n"));
    }

    private const string ByHandSection = "by_hand:";
    private const string ByHandItem = "  - ";

    /// <summary>
    /// Returns a scenario that reproduces the run exactly and ends at the current millisecond, when all active faults
    /// are healed. Clients that have not started keep their schedule, so they run if the user extends the scenario.
    /// </summary>
    public static ScenarioFile Of(ScenarioFile file, SimulationRun run)
    {
        var saved = Keep(file, run);
        var end = TimeSpan.FromMilliseconds(Math.Floor(run.Now.SinceStart.TotalMilliseconds) + 1);
        return end >= saved.Until ? saved : RemoveDanglingReferences(saved with
        {
            Until = end,
            Settle = TimeSpan.Zero,
            Workload = saved.Workload is { Clients: > 0, Stop: null } load && load.Start >= end ? load with { Stop = saved.Until } : saved.Workload,
            Faults = [.. saved.Faults.Where(fault => !(fault.EarliestStart >= Instant.After(end)))],
            ManualActions = [.. saved.ManualActions.Take(run.Interventions.Count)],
        });
    }

    // Truncating a run can remove a fault or a node join that other faults or assertions still refer to.
    private static ScenarioFile RemoveDanglingReferences(ScenarioFile file)
    {
        var timedFaults = file.Faults.Where(fault => fault.EarliestStart is not null).ToArray();
        var withoutAssertions = file with { Assertions = [], Faults = [.. file.Faults.Where(fault => fault.EarliestStart is not null || IsValidWith([.. timedFaults, fault], []))] };
        return withoutAssertions with { Assertions = [.. file.Assertions.Where(assertion => IsValidWith(withoutAssertions.Faults, [assertion]))] };

        bool IsValidWith(ImmutableArray<PlannedFault> faults, ImmutableArray<Assertion> assertions) =>
            ScenarioFileValidator.FindFirstError(file with { Faults = faults, Assertions = assertions }) is null;
    }
}
