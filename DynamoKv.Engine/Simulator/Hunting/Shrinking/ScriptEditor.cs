using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Hunting.Shrinking;

/// <summary>Edits a scenario's script while keeping the references between its steps valid.</summary>
internal static class ScriptEditor
{
    public static ImmutableArray<ScriptStep> GetScript(ScenarioFile file) => file.Workload?.Script ?? [];

    public static ScenarioFile WithScript(ScenarioFile file, ImmutableArray<ScriptStep> script) => file with
    {
        Workload = file.Workload is { } workload && (workload.Clients > 0 || !script.IsEmpty)
            ? workload with { Script = script }
            : null,
    };

    public static ScenarioFile MapSteps(ScenarioFile file, Func<ScriptStep, ScriptStep> map) =>
        WithScript(file, [.. GetScript(file).Select(map)]);

    /// <summary>Returns the ID of the step whose context a write uses, or null if there is none.</summary>
    public static string? GetContextStep(ScriptStep step) => step.Ask switch
    {
        ScriptOperation.Put { Context: ScriptContext.OfStep source } => source.Step,
        ScriptOperation.Delete { Context: ScriptContext.OfStep source } => source.Step,
        _ => null,
    };

    /// <summary>
    /// Returns the kept steps as a valid script. A write that used a removed step's context is removed too, because it
    /// would become a blind write. A step that only waited for a removed step takes over that step's start.
    /// </summary>
    public static ImmutableArray<ScriptStep> Keep(ImmutableArray<ScriptStep> script, IEnumerable<ScriptStep> kept)
    {
        var ids = kept.Select(step => step.Id).ToHashSet();
        var contextUsers = script.ToLookup(GetContextStep);
        var removed = new Queue<ScriptStep>(script.Where(step => !ids.Contains(step.Id)));
        var removedStarts = new Dictionary<string, ScriptStart>();
        while (removed.TryDequeue(out var step))
        {
            if (removedStarts.TryAdd(step.Id, step.Start))
            {
                contextUsers[step.Id].ToList().ForEach(removed.Enqueue);
            }
        }

        return
        [
            .. from step in script
               where !removedStarts.ContainsKey(step.Id)
               select step with { Start = SkipRemoved(step.Start, removedStarts) },
        ];
    }

    private static ScriptStart SkipRemoved(ScriptStart start, Dictionary<string, ScriptStart> removedStarts)
    {
        // The count bounds the loop, because steps can wait for each other in a cycle.
        for (var left = removedStarts.Count; left > 0; left--)
        {
            if (start is not ScriptStart.After after || !removedStarts.TryGetValue(after.Step, out var inherited))
            {
                break;
            }

            start = inherited is ScriptStart.After earlier
                ? earlier with { Delay = earlier.Delay + after.Delay }
                : new ScriptStart.At(((ScriptStart.At)inherited).Time + after.Delay);
        }

        return start;
    }
}
