using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Grading;

/// <summary>The three sections of a scenario that a student may add to.</summary>
internal sealed record ScenarioMoves(
    ImmutableArray<PlannedFault> Faults, ImmutableArray<ScriptStep> Script, ImmutableArray<ManualAction> ByHand)
{
    public static ScenarioMoves None { get; } = new([], [], []);

    public int Count => Faults.Length + Script.Length + ByHand.Length;

    /// <summary>The text that identifies each move.</summary>
    public IEnumerable<string> Lines =>
        [.. Faults.Select(Identify), .. Script.Select(Identify), .. ByHand.Select(Identify)];

    public static ScenarioMoves Of(ScenarioFile file) => new(file.Faults, file.Workload?.Script ?? [], file.ManualActions);

    public static string Identify(PlannedFault fault) => fault.ToScenarioLine();

    public static string Identify(ScriptStep step) => step.ToScenarioLine();

    /// <summary>Omits the step number, because the Lab writes a new one for every action that it exports.</summary>
    public static string Identify(ManualAction action) => (action with { AfterStep = null }).ToScenarioLine();

    /// <summary>Returns the moves that are not among the given lines.</summary>
    public ScenarioMoves Except(IReadOnlySet<string> lines) => new(
        Faults.RemoveAll(fault => lines.Contains(Identify(fault))),
        Script.RemoveAll(step => lines.Contains(Identify(step))),
        ByHand.RemoveAll(action => lines.Contains(Identify(action))));

    /// <summary>Returns the scenario with these moves in place of its own.</summary>
    public ScenarioFile ApplyTo(ScenarioFile file) => file with
    {
        Faults = Faults,
        ManualActions = ByHand,
        Workload = (file.Workload ?? new()) with { Script = Script },
    };
}
