using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Hunting;

/// <summary>The assertions with which a hunt looks for harm in a scenario that has none of its own.</summary>
internal static class HarmAssertions
{
    public static Assertion NoLostWrites { get; } = new Assertion.NoLostWrites { Id = "no-lost-writes" };

    public static Assertion NoLostAdditions { get; } = new Assertion.SetComplete { Id = "no-lost-additions" };

    public static Assertion NoUndoneDeletes { get; } = new Assertion.NoResurrection { Id = "no-undone-deletes" };

    public static Assertion NoStaleReads { get; } = new Assertion.StaleReads { Id = "no-stale-reads" };

    /// <summary>Returns an assertion for each harm that the workload can show, with sentences that say so.</summary>
    /// <param name="scenario">Has a workload and no faults.</param>
    public static (ImmutableArray<Assertion> Assertions, ImmutableArray<string> Notes) Choose(ScenarioFile scenario)
    {
        var workload = scenario.Workload!;
        var (hasSets, hasReads) = (HarmGuarantee.HasSets(scenario), HasReads(workload));
        var staleReadCause = hasReads ? ExplainStaleReads(scenario) : null;
        (Assertion Assertion, string Harm, bool Applies)[] candidates =
        [
            (NoLostWrites, "lost writes", !hasSets || HasPlainPuts(workload)),
            (NoLostAdditions, "lost additions to sets", hasSets),
            (NoUndoneDeletes, "undone deletes", HarmGuarantee.HasDeletes(scenario)),
            (NoStaleReads, "stale reads", hasReads && staleReadCause is null),
        ];
        var chosen = Array.FindAll(candidates, candidate => candidate.Applies);
        var harms = string.Join(" and for ", chosen.Select(one => one.Harm));
        ImmutableArray<string> notes = [$"The scenario has no assertions, so the hunt looked for {harms}."];
        return (
            [.. chosen.Select(one => one.Assertion)],
            staleReadCause is null ? notes : notes.Add($"Stale reads did not count as failures. {staleReadCause}"));
    }

    private static bool HasPlainPuts(WorkloadPart workload) =>
        workload is { Clients: > 0, Mix.Put: > 0, Puts: not PutMode.AddToSet }
        || workload.Script.Any(step => step.Ask is ScriptOperation.Put);

    private static bool HasReads(WorkloadPart workload) =>
        workload is { Clients: > 0 } and ({ Mix.Get: > 0 } or { Puts: PutMode.Replace or PutMode.AddToSet })
        || workload.Script.Any(step =>
            step.Ask is ScriptOperation.Get or ScriptOperation.Add or ScriptOperation.Put { IsAfterRead: true });

    // Returns null if the quorums promise fresh reads.
    private static string? ExplainStaleReads(ScenarioFile scenario)
    {
        var requests = scenario.Workload!.Script.Select(step => step.Options).Append(scenario.Workload.Request);
        return requests.All(one => one is null or { Read: null, Write: null, Replicas: null, IsSloppy: not true })
            ? HarmGuarantee.FindOverlapRisk(scenario)?.Reason
            : "Requests set their own quorums, so those of the cluster promise nothing.";
    }
}
