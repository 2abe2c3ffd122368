using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Experiments.Runs;

namespace DynamoKv.Web.UI.Lab.Experimenting;

/// <summary>An experiment with the settings and faults of a run in the Lab, which compares write quorums.</summary>
/// <param name="Text">The scenario file.</param>
/// <param name="Notes">Sentences that tell the user how the experiment differs from the run.</param>
internal sealed record LabExperiment(string Text, ImmutableArray<string> Notes)
{
    public const int MaxFaults = 30;

    private const int Seeds = 10;
    private const int MaxValues = 6;
    private const int MinKeys = 20;

    /// <summary>Gives a percentile of the gets or puts in one second enough samples, in requests per second.</summary>
    private const double MinRate = 100;

    public static LabExperiment Create(SimulationSession run)
    {
        var (file, notes) = (run.Scenario, new List<string>());
        var placement = run.PlacementAt(run.Current.Playback.LastEvent);
        var manual = new ManualFaultReader(
            WithoutIntroduction(file, run.ReadInterventions(0)),
            [.. (placement.Next ?? placement.Current).Members.Select(member => member.Id)]);
        var omissions = manual.Omissions.ToList();
        AddIf(omissions, file.Workload is { Script.IsEmpty: false }, LabBridgeText.OmittedScript);
        AddIf(omissions, !file.Assertions.IsEmpty, LabBridgeText.OmittedAssertions);
        AddIf(omissions, manual.Faults.Length > MaxFaults,
            TextTemplate.Format(LabBridgeText.OmittedEarlyFaults, MaxFaults));

        // The scenario's own faults and rate changes already have a schedule, to which the user's faults are added.
        var keepsTimes = !DemoFile.IsEndless(file)
            && (!file.Faults.IsEmpty || file.Workload?.Pace is ClientPace.Open { Changes.IsEmpty: false });
        var (faults, isScaled) = FaultRetimer.Schedule([.. manual.Faults.TakeLast(MaxFaults)], keepsTimes);
        AddIf(notes, isScaled, LabBridgeText.ScaledFaults);
        var until = faults.Select(fault => fault.EarliestStart!.Value.SinceStart + (fault.For ?? TimeSpan.Zero))
            .Select(end => TimeSpan.FromSeconds(Math.Ceiling((end + FaultRetimer.Period).TotalSeconds)))
            .Append(keepsTimes ? file.Until : 3 * FaultRetimer.Period).Max();
        var quorum = run.Options.Quorum.LimitTo(file.Cluster.Nodes.Length);
        AddIf(notes, quorum != run.Options.Quorum, TextTemplate.Format(LabBridgeText.LoweredReplicas, quorum.N));
        var experiment = new ScenarioFile
        {
            Name = "from-the-lab",
            Title = LabBridgeText.ExperimentTitle,
            Seed = run.Seed ?? file.Seed,
            Until = until,
            Settle = TimeSpan.FromSeconds(2),
            Cluster = file.Cluster with { Node = file.Cluster.Node with { Quorum = quorum } },
            Network = file.Network,
            Workload = CreateWorkload(file, manual.Rate, notes),
            Repeat = Seeds,
        };
        experiment = file.Faults.Concat(faults)
            .Aggregate(experiment, (valid, fault) => TryAdd(valid, fault, omissions)).WithClientsFollowingJoins();
        AddIf(notes, omissions.Count > 0, TextTemplate.Format(LabBridgeText.Omitted, string.Join("; ", omissions)));
        return new LabExperiment(ScenarioWriter.Write(experiment) + FormatSweep(quorum), [.. notes]);
    }

    /// <summary>Removes the scripted start of the default run, whose crash is not the user's.</summary>
    private static IEnumerable<Intervention> WithoutIntroduction(ScenarioFile file, Intervention[] actions)
    {
        var script = DemoFile.IsEndless(file)
            ? CartsScenario.Create(file.Seed, file.Cluster.Node.Quorum, file.Cluster.Nodes.Length).ManualActions
            : [];
        return actions.Where(action => !action.IsPlanned
            || !script.Any(line => line.At == action.At && line.Action.GetType() == action.Action.GetType()));
    }

    private static WorkloadPart CreateWorkload(ScenarioFile file, double? chosenRate, List<string> notes)
    {
        var own = file.Workload is { Clients: > 0 } ? file.Workload : null;
        var pace = own?.Pace as ClientPace.Open ?? new(chosenRate ?? file.Background?.OperationsPerSecond ?? 0);

        // More requests could overload nodes with a limited capacity.
        if (pace is { Changes.IsEmpty: true, PerSecond: < MinRate }
            && (file.Cluster.Service is null || pace.PerSecond == 0))
        {
            pace = pace with { PerSecond = MinRate };
            notes.Add(TextTemplate.Format(LabBridgeText.RaisedRate, MinRate));
        }

        var workload = own ?? (file.Workload ?? new()) with
        {
            Keys = new KeyPart { Count = Math.Max(MinKeys, file.Background?.Keys.Length ?? 0) },
            Mix = file.Background is { GetShare: var gets, DeleteShare: var deletes }
                ? new MixPart { Get = gets, Put = Math.Round(1 - gets - deletes, 9), Delete = deletes }
                : new MixPart(),
            Coordination = file.Background?.Coordination ?? file.Workload?.Coordination ?? Coordination.ServerDriven,
        };
        return workload with
        {
            Clients = ClientLoad.MaxClients,
            HasAutoClients = true,
            Start = TimeSpan.Zero,
            Stop = null,
            Pace = pace,
            Keys = workload.Keys with { IsPlacedPerSeed = true },
            Request = workload.Request with { Write = null }, // It would override the compared setting.
            Script = [],
        };
    }

    /// <summary>Adds a fault under a unique ID, unless it refers to something that the experiment lacks.</summary>
    private static ScenarioFile TryAdd(ScenarioFile file, PlannedFault fault, List<string> omissions)
    {
        var id = Enumerable.Range(1, file.Faults.Length + 1)
            .Select(number => number == 1 ? fault.Id : TextTemplate.Format("{0}-{1}", fault.Id, number))
            .First(candidate => file.Faults.All(other => other.Id != candidate));
        var extended = file with { Faults = file.Faults.Add(fault with { Id = id }) };
        var isValid = ScenarioFileValidator.FindFirstError(extended) is null;
        AddIf(omissions, !isValid, TextTemplate.Format(LabBridgeText.OmittedFault, id));
        return isValid ? extended : file;
    }

    private static string FormatSweep(Quorum quorum)
    {
        var lowest = Math.Max(1, quorum.PrimariesWrite);
        var values = Enumerable.Range(lowest, quorum.N - lowest).Take(MaxValues - 1).Append(quorum.N);
        return $"sweep:\n  cluster.quorum.w: [{string.Join(", ", values)}]\n";
    }

    private static void AddIf(List<string> list, bool condition, string text)
    {
        if (condition)
        {
            list.Add(text);
        }
    }
}
