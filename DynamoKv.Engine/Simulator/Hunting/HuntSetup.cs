using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Hunting;

/// <summary>The scenario that a hunt adds faults to, or the reason that a file cannot be hunted.</summary>
/// <param name="Scenario">Has no faults or manual actions, and only the assertions to attack.</param>
/// <param name="Notes">Sentences that describe how the scenario differs from the file.</param>
/// <param name="Problem">The reason that the hunt is refused, or null.</param>
internal sealed record HuntSetup(ScenarioFile Scenario, ImmutableArray<string> Notes, string? Problem)
{
    /// <exception cref="ArgumentException">The hunt is refused.</exception>
    public static HuntSetup Require(ScenarioFile file, HuntOptions options) =>
        Create(file, options) is var setup && setup.Problem is { } problem
            ? throw new ArgumentException(problem)
            : setup;

    public static HuntSetup Create(ScenarioFile file, HuntOptions options)
    {
        var scenario = file with
        {
            Seed = options.Seed ?? file.Seed,

            // Faults are aimed at the replicas of each key, and both the search and the shrinker change the seed.
            Workload = HuntWorkload.From(file.WithEmptyFixedRing()),
            Background = null,
            Faults = [],
            ManualActions = [],
            Assertions = [],
            Repeat = 1,
        };
        var (assertions, assertionNotes) = file.Assertions.IsEmpty && scenario.Workload is not null
            ? HarmAssertions.Choose(scenario)
            : (file.Assertions, []);
        if ((FindOptionProblem(options) ?? FindFileProblem(file, scenario, assertions, options)) is { } problem)
        {
            return new(scenario, [], problem);
        }

        var candidates = assertions
            .Where(assertion => options.Assertion is { } id ? assertion.Id == id : assertion.Expect != Expected.Any)
            .Select(assertion => (Assertion: assertion, Obstacle: FindObstacle(assertion, scenario)))
            .ToList();
        scenario = scenario with
        {
            Assertions =
            [
                .. candidates.Where(candidate => candidate.Obstacle is null)
                    .Select(candidate => candidate.Assertion with { Expect = Expected.Pass }),
            ],
        };
        string[] obstacles = [.. candidates.Select(candidate => candidate.Obstacle).OfType<string>()];
        ImmutableArray<string> notes =
        [
            .. options.Assertion is null ? assertionNotes : [],
            .. DescribeChanges(file), .. obstacles, .. FindFaultObstacles(file).Distinct(),
        ];
        return scenario.Assertions.IsEmpty ? new(scenario, [], obstacles[0]) : new(scenario, notes, null);
    }

    private static string? FindOptionProblem(HuntOptions options) => options switch
    {
        { Duration: { } duration } when duration <= TimeSpan.Zero => "The time to search must be greater than zero.",
        { Duration: null, Runs: < 1 } => "The number of runs must be at least 1.",
        { Parallelism: < 1 } => "The number of parallel runs must be at least 1.",
        _ => null,
    };

    private static string? FindFileProblem(
        ScenarioFile file, ScenarioFile scenario, ImmutableArray<Assertion> assertions, HuntOptions options)
    {
        if (!file.Sweep.IsEmpty)
        {
            return "The scenario has a sweep, but a hunt tests one configuration. "
                + "Remove 'sweep', or choose a cell with 'dynamokv hunt FILE --cell'.";
        }

        if (scenario.Workload is null)
        {
            return "The scenario has no workload, so there is nothing to check. "
                + "Add 'workload' with 'clients' or a 'script'.";
        }

        return FindSelectionProblem(assertions, options.Assertion)
            ?? FindLimitProblem(file)
            ?? (ScenarioFileValidator.FindFirstError(scenario) is { } error
                ? $"The scenario is not valid without its own faults, which a hunt replaces. {error}"
                : null);
    }

    private static string? FindSelectionProblem(ImmutableArray<Assertion> assertions, string? id)
    {
        if (id is null)
        {
            return assertions.All(assertion => assertion.Expect == Expected.Any)
                ? "Every assertion has 'expect: any', so no run can fail. Remove 'expect' from at least one of them."
                : null;
        }

        string[] known = [.. assertions.Select(assertion => assertion.Id)];
        return known.Contains(id) ? null : $"Unknown assertion '{id}'. {NearestWord.Advice(id, known)}";
    }

    private static string? FindLimitProblem(ScenarioFile file)
    {
        if (file.Hunt is not { } limits)
        {
            return null;
        }

        if (limits is not { MaxFaults: > 0, MaxConcurrent: > 0, Faults.IsEmpty: false })
        {
            return "The 'hunt' section must allow at least one fault.";
        }

        string[] obstacles = [.. FindFaultObstacles(file)];
        return obstacles.Length < limits.Faults.Length
            ? null
            : $"No fault in 'hunt.faults' can affect this cluster. {string.Join(' ', obstacles.Distinct())} "
                + "Change the cluster, or add a kind such as 'crash'.";
    }

    private static IEnumerable<string> FindFaultObstacles(ScenarioFile file) =>
        (file.Hunt ?? new HuntPart()).Faults.Select(kind => HuntFaultKinds.FindObstacle(kind, file.Cluster))
            .OfType<string>();

    private static string? FindObstacle(Assertion assertion, ScenarioFile scenario) => assertion switch
    {
        Assertion.Recovered { Fault: { } fault } =>
            $"Assertion '{assertion.Id}' cannot be checked, because it refers to fault '{fault}', which a hunt "
                + "replaces. Remove 'after' to check the recovery from the last generated fault.",
        Assertion.Eventually { State.Node: var node } when !scenario.Cluster.Nodes.Contains(node) =>
            DescribeMissingNode(assertion, node),
        Assertion.NobodySuspects { Node: var node } when !scenario.Cluster.Nodes.Contains(node) =>
            DescribeMissingNode(assertion, node),
        _ => null,
    };

    private static string DescribeMissingNode(Assertion assertion, NodeId node) =>
        $"Assertion '{assertion.Id}' cannot be checked, because a hunt replaces the action that adds node {node}. "
            + "Refer to a node in 'cluster.nodes' instead.";

    private static IEnumerable<string> DescribeChanges(ScenarioFile file)
    {
        if (!file.Faults.IsEmpty)
        {
            yield return "The scenario's own faults were replaced by generated ones.";
        }

        if (file.ManualActions.Any(line => line.Action is RequestAction))
        {
            yield return "The requests in 'by_hand' ran as a script. "
                + "A write with a recorded context used the context of its client's previous request instead.";
        }

        if (file.ManualActions.Any(line => line.Action is not RequestAction))
        {
            yield return "The faults and commands in 'by_hand' were ignored.";
        }

        if (file.Background is not null)
        {
            yield return "The clients in 'background' ran as a 'workload' with the same settings.";
        }

        if (file.StatesPlacementPerSeed)
        {
            yield return "Every run used the 'fixed' placement of the keys instead of 'per_seed'.";
        }

        if (file.StatesPreload)
        {
            yield return "'workload.keys.preload' was ignored, so every run started with empty nodes.";
        }

        if (file.Repeat > 1)
        {
            yield return "'repeat' was ignored, because each run of a hunt has its own seed.";
        }
    }
}
