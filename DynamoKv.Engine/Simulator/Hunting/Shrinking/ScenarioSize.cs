using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Hunting.Shrinking;

/// <summary>Counts the faults and operations that a scenario lists.</summary>
internal static class ScenarioSize
{
    public static int CountFaults(ScenarioFile file) => file.Faults.Length + file.ManualActions.Count(IsFault);

    /// <summary>Returns the number of operations, or null if the scenario generates its load.</summary>
    public static int? CountOperations(ScenarioFile file) =>
        file.Background is not null || file.Workload is { Clients: > 0 }
            ? null
            : (file.Workload?.Script.Length ?? 0) + file.ManualActions.Count(line => line.Action is RequestAction);

    /// <summary>Returns text such as "1 fault, 2 operations" or "3 faults, generated load".</summary>
    public static string Describe(ScenarioFile file, string separator = ", ") =>
        (CountFaults(file) is > 0 and var faults ? FormatCount(faults, "fault", "faults") : "no faults")
        + separator
        + (CountOperations(file) is { } count ? FormatCount(count, "operation", "operations") : "generated load");

    /// <summary>Returns true if a manual action starts a fault. Ending a fault does not count.</summary>
    public static bool IsFault(ManualAction line) =>
        line.Action is not (RequestAction or CommandAction or HealAction or RestartAction or ResumeAction);
}
