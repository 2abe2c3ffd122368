using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Simulation.Runtime.Nodes;
using DynamoKv.Engine.Simulation.Runtime.Validation;

namespace DynamoKv.Engine.Scenarios;

/// <summary>Finds semantic errors in a scenario file that parsed successfully.</summary>
internal static class ScenarioFileValidator
{
    private const int MaxSuggestedNames = 20;

    /// <summary>Returns the first error message, or null if the scenario is valid.</summary>
    public static string? FindFirstError(ScenarioFile file) => FindErrors(file).FirstOrDefault()?.Message;

    /// <summary>Returns all errors. An item that fails a file-level rule is reported only once.</summary>
    public static IEnumerable<ScenarioError> FindErrors(ScenarioFile file)
    {
        if (file.Until <= TimeSpan.Zero)
        {
            // Stop here, because validating the other times requires a valid 'until'.
            return [new("until", "until: The value must be greater than zero.")];
        }

        ScenarioError[] fileErrors = [.. FindFileLevelErrors(file)];
        var named = fileErrors.Where(error => error.Id is not null).Select(error => (error.Section, error.Id)).ToHashSet();
        var others = ScenarioValidator.Validate(WithoutNumberedKeys(file).ToScenario());
        return fileErrors.Concat(others.Where(error => !named.Contains((error.Section, error.Id))));
    }

    // Numbered keys are always valid, and generating them all would take most of the time.
    private static ScenarioFile WithoutNumberedKeys(ScenarioFile file) =>
        file.Workload is { Keys.Count: > 1 and <= KeyChoice.MaxKeys } workload
            ? file with { Workload = workload with { Keys = workload.Keys with { Count = 1 } } }
            : file;

    private static IEnumerable<ScenarioError> FindFileLevelErrors(ScenarioFile file)
    {
        var joins = file.Faults.Where(fault => fault.What is PlannedAction.Do { Action: JoinAction }).ToArray();
        var nodes = file.Cluster.Nodes.Concat(joins.Select(GetJoiningNode)).Concat(file.ManualActions.Select(line => line.Action).Select(GetAddedNode).OfType<NodeId>()).ToHashSet();
        var mayRejoin = file.Faults.Any(fault => fault.What is PlannedAction.Leave);
        var end = Instant.After(file.Until);
        return
        [
            .. file.Assertions.CountBy(assertion => assertion.Id).Where(id => id.Value > 1)
                .Select(id => new ScenarioError("assert", $"assert: More than one assertion has the ID '{id.Key}'.") { Id = id.Key }),
            .. (file.Cluster.Node.Gossip?.Seeds ?? []).Where(seed => !nodes.Contains(seed))
                .Select(seed => new ScenarioError("cluster.gossip.seeds", $"cluster.gossip.seeds: {FormatUnknownNodeError(seed, file)}")),
            .. file.Assertions.OfType<Assertion.Eventually>().Where(state => !nodes.Contains(state.State.Node))
                .Select(state => ScenarioError.ForItem("assert", state.Id, FormatUnknownNodeError(state.State.Node, file))),
            .. file.Assertions.OfType<Assertion.NobodySuspects>().Where(one => !nodes.Contains(one.Node))
                .Select(one => ScenarioError.ForItem("assert", one.Id, FormatUnknownNodeError(one.Node, file))),
            .. file.Assertions.Select(assertion => ValidateServiceAssertion(assertion, file)).OfType<ScenarioError>(),
            .. joins.Where(join => !mayRejoin && file.Cluster.Nodes.Contains(GetJoiningNode(join)))
                .Select(join => ScenarioError.ForItem(
                    "faults", join.Id, $"Node {GetJoiningNode(join)} is already in the cluster. Give the joining node a different name.")),
            .. file.Faults.Where(fault => fault.EarliestStart >= end)
                .Select(fault => ScenarioError.ForItem(
                    "faults", fault.Id, $"The fault would start at {fault.EarliestStart} s, but all faults end at {end} s. Start it earlier, or increase 'until'.")),
            .. file.Faults.Select(fault => ValidateClientNames(fault, file)).OfType<ScenarioError>(),
            .. file.Faults.Select(fault => ValidateForget(fault, file)).OfType<ScenarioError>(),
            .. ToErrorArray(ScenarioError.FromMessage(ScenarioError.WholeFile, ValidateWorkload(file))),
            .. ToErrorArray(ValidateBackground(file)),
            .. ToErrorArray(ScenarioError.FromMessage("workload.keys.preload", ValidatePreload(file))),
        ];
    }

    private static ScenarioError[] ToErrorArray(ScenarioError? problem) => problem is null ? [] : [problem];

    private static string? ValidateWorkload(ScenarioFile file)
    {
        if (file.Workload is not { Clients: > 0 } work || (work.Stop ?? file.Until) > work.Start)
        {
            return null;
        }

        var (start, stop) = (ScenarioValueFormatter.FormatDuration(work.Start), ScenarioValueFormatter.FormatDuration(work.Stop ?? file.Until));
        return $"workload: The clients would start at {start} but stop at {stop}. The start time must be earlier than the stop time.";
    }

    private static string? ValidatePreload(ScenarioFile file)
    {
        if (file.Workload is not { Keys: { IsPreloaded: true } keys } work)
        {
            return null;
        }

        var rows = (long)keys.Total * file.Cluster.Node.Quorum.N;
        return work.UsesSets
            ? "workload.keys.preload: A preloaded value is not a set. Remove this field or 'add_to_set'."
            : !PreloadedKeys.Fit(keys.Total, file.Cluster.Node.Quorum.N, work.ValueBytes, PreloadedKeys.MaxRows)
                ? string.Create(
                    CultureInfo.InvariantCulture,
                    $"workload.keys.preload: The replicas would store {rows:N0} rows, but the limit is "
                    + $"{PreloadedKeys.MaxRows:N0} rows and {PreloadedKeys.MaxMebibytes} MiB of values. "
                    + $"Lower 'keys.count' or 'put.value_bytes'.")
                : null;
    }

    // Requests from background clients are logged only when a node accepts them, so lost requests would go uncounted.
    private static ScenarioError? ValidateBackground(ScenarioFile file) =>
        file.Background is null ? file.ManualActions.Any(line => line.Action is LoadAction)
            ? new ScenarioError("by_hand", ValidationMessages.LoadNeedsBackground)
            : null
        : file.Cluster.Service is not null
            ? new ScenarioError("background", "background: This section cannot be combined with cluster.service, "
                + "because requests that overloaded nodes reject would not be counted. Use 'workload' instead.")
        : file.Faults.FirstOrDefault(fault => fault.What.Selectors.Any(one => one is NodeSelector.Clients)) is { } cut
            ? ScenarioError.ForItem("faults", cut.Id, "Clients in 'background' cannot be cut off, "
                + "because their lost requests would not be counted. Use 'workload' instead.")
        : null;

    private static ScenarioError? ValidateServiceAssertion(Assertion assertion, ScenarioFile file) => assertion switch
    {
        Assertion.Recovered { Fault: { } fault } when file.Faults.All(known => known.Id != fault) => file.Faults.IsEmpty
            ? ScenarioError.ForItem("assert", assertion.Id, $"Unknown fault '{fault}'. This scenario has no faults.")
            : ScenarioError.ForItem("assert", assertion.Id, $"Unknown fault '{fault}'. {NearestWord.Advice(fault, [.. file.Faults.Select(known => known.Id)])}"),
        Assertion.NoWorse { Window: var window, Than: var than } when window.From < than.Until && than.From < window.Until =>
            ScenarioError.ForItem("assert", assertion.Id, "The two time windows must not overlap."),
        _ => null,
    };

    private static ScenarioError? ValidateClientNames(PlannedFault fault, ScenarioFile file)
    {
        string[] named = [.. fault.What.Selectors.OfType<NodeSelector.Clients>().SelectMany(clients => clients.Names)];
        var known = Enumerable.Range(1, file.Workload?.Clients ?? 0).Select(ClientLoad.NameOf)
            .Concat(file.Workload?.Script.Select(step => step.Client) ?? []);
        return named.Length > 0 && named.Except(known).FirstOrDefault() is { } unknownClient
            ? ScenarioError.ForItem("faults", fault.Id, $"Unknown client '{unknownClient}'. {NearestWord.Advice(unknownClient, [.. known.Distinct().Take(MaxSuggestedNames)])}")
            : null;
    }

    private static ScenarioError? ValidateForget(PlannedFault fault, ScenarioFile file) =>
        ForgetFault.Validate(fault, file) is { } problem ? ScenarioError.ForItem("faults", fault.Id, problem) : null;

    private static NodeId GetJoiningNode(PlannedFault join) => ((JoinAction)((PlannedAction.Do)join.What).Action).Node;

    private static NodeId? GetAddedNode(ScenarioAction action) =>
        action switch { JoinAction join => join.Node, StartNodeAction start => start.Node, _ => null };

    private static string FormatUnknownNodeError(NodeId node, ScenarioFile file) =>
        ValidationMessages.FormatUnknownNode(node, string.Join(", ", file.Cluster.Nodes));
}
