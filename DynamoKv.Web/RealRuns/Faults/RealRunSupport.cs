using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Latencies;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.Api.Faults;
using DynamoKv.Web.RealRuns.Workloads;
using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Web.RealRuns.Faults;

/// <summary>Finds the parts of a scenario that real processes cannot reproduce, without running anything.</summary>
internal static class RealRunSupport
{
    /// <summary>The longest fault inside a node. It is healed before the node would let it expire.</summary>
    public static readonly TimeSpan MaxFaultDuration = TimeSpan.FromMinutes(9);

    private const string SlowNode = "A real node cannot add processing time to its requests. Use a slow disk or a "
        + "link delay instead.";

    private const string BitFlip = "A row cannot be corrupted while a real node has its database open. Use a crash "
        + "with 'lose: disk' to test repair.";

    private const string FailedCommit = "A real node cannot fail a single commit. Use a crash or a full disk instead.";

    private const string Bandwidth = "A real run cannot limit the bandwidth of its nodes. Remove 'bandwidth', or "
        + "simulate the scenario.";

    /// <summary>Returns a message for each part that prevents a real run. It starts with the place.</summary>
    public static ImmutableArray<string> FindProblems(ScenarioFile file) =>
    [
        .. FindSettingProblems(file),
        .. WorkloadSupport.FindProblems(file),
        .. file.Faults.SelectMany(fault => FindProblems(file, fault, Instant.Zero, null)
            .Select(problem => $"faults.{fault.Id}: {problem}")),
        .. file.ManualActions.SelectMany((line, index) => FindManualProblems(file, index).Select(problem =>
            $"by_hand, action {index + 1} (at {FormatDuration(line.At.SinceStart)}): {problem}")),
    ];

    /// <summary>Returns one message for each accepted difference between a real run and the simulation.</summary>
    public static ImmutableArray<string> FindNotes(ScenarioFile file) => [.. RealRunNotes.Find(file)];

    /// <summary>Returns true if the nodes apply the fault to themselves, through their fault API.</summary>
    public static bool IsHeldByNodes(PlannedAction action) => action switch
    {
        PlannedAction.Cut cut => !cut.Selectors.Any(selector => selector is NodeSelector.Clients),
        PlannedAction.Do plain => plain.Action is FaultAction and not ClientCutAction,
        _ => action is not (PlannedAction.Crash or PlannedAction.Pause) && action.HasDuration,
    };

    private static IEnumerable<string> FindSettingProblems(ScenarioFile file)
    {
        if (file.Cluster.Service is not null)
        {
            yield return "cluster.service: The capacity of a real node depends on the machine and cannot be set. "
                + "Remove this section.";
        }

        // A scenario that the product has written states the default.
        if (file.Network.Options.Bandwidth is not (null or DefaultedField.UsualBandwidth))
        {
            yield return $"network.bandwidth: {Bandwidth}";
        }

        if (file.Cluster.Node.Gossip is null)
        {
            yield return "cluster.gossip: Real nodes learn the membership through gossip. Turn gossip on.";
        }
    }

    private static IEnumerable<string> FindManualProblems(ScenarioFile file, int index)
    {
        var line = file.ManualActions[index];
        var fault = line.Action is PlanFaultAction plan
            ? plan.Fault
            : new PlannedFault(
                (line.Action as FaultAction)?.Fault ?? "", FaultStart.Now.Instance, new PlannedAction.Do(line.Action));
        var heal = IsHeldByNodes(fault.What)
            ? file.ManualActions.Skip(index).FirstOrDefault(later => (later.Action as HealAction)?.Fault == fault.Id)
            : null;
        return FindProblems(file, fault, line.At, heal?.At);
    }

    private static IEnumerable<string> FindProblems(ScenarioFile file, PlannedFault fault, Instant from, Instant? heal)
    {
        if (fault.Start is FaultStart.On on)
        {
            yield return $"A real node cannot be interrupted at an exact event ({on.Event.Kind}). Replace 'on' with "
                + "a fixed time in 'at'.";
        }

        if ((fault with { Start = FaultStart.Now.Instance }).IsBoundToEvents)
        {
            yield return "The selector coordinator(...) depends on the course of the run, and a real run plans its "
                + "faults in advance. Name the node, or use primary(key).";
        }

        if (FindProblem(fault.What) is { } problem)
        {
            yield return problem;
        }

        var start = fault.EarliestStart ?? from;
        var latestEnd = start.SinceStart < file.Until ? file.Until : ScenarioRunner.GetDuration(file);
        TimeSpan?[] durations = [fault.For, heal - start, latestEnd - start.SinceStart];
        if (IsHeldByNodes(fault.What) && durations.Min() > MaxFaultDuration)
        {
            yield return $"Faults expire on a real node, so this fault can last at most {MaxFaultDuration.Minutes}m. "
                + "Make it shorter, or split it into several faults.";
        }
    }

    private static string? FindProblem(PlannedAction action) => action switch
    {
        PlannedAction.SlowNode or PlannedAction.Do { Action: SlowNodeAction } => SlowNode,
        PlannedAction.BitFlip or PlannedAction.Do { Action: BitFlipAction } => BitFlip,
        PlannedAction.Rollback or PlannedAction.Do { Action: RollbackAction } =>
            "A real run cannot take a snapshot of a running node's disk. Use a crash with 'lose: disk' instead.",
        PlannedAction.Do { Action: LoadAction } =>
            "A real run cannot change the rate of its workload. Remove this action.",
        PlannedAction.Do { Action: SuspendAction or DisconnectAction } =>
            "A real run cannot suspend the cluster or disconnect a client. Remove this action.",
        PlannedAction.FailCommit or PlannedAction.Do { Action: FailCommitAction } => FailedCommit,
        PlannedAction.Pause or PlannedAction.Do { Action: PauseAction } when OperatingSystem.IsWindows() =>
            "Pausing a process requires SIGSTOP, which Windows does not have. Use a partition instead.",
        PlannedAction.Link { Bandwidth: not null } or PlannedAction.Do { Action: LinkAction { Bandwidth: not null } } =>
            Bandwidth,
        PlannedAction.Link link => FindDelayProblem(link.Delay),
        PlannedAction.SlowDisk slow => FindDelayProblem(slow.Delay),
        PlannedAction.Clock clock => FindClockProblem(clock.Offset, clock.DriftPpm),
        PlannedAction.Do { Action: LinkAction link } => FindDelayProblem(link.Delay),
        PlannedAction.Do { Action: SlowDiskAction slow } => FindDelayProblem(slow.Delay),
        PlannedAction.Do { Action: ClockAction clock } => FindClockProblem(clock.Offset, clock.DriftPpm),
        PlannedAction.Do { Action: MessageAction } =>
            "A message number identifies a message only in one simulated run. Use a link fault or a cut instead.",
        PlannedAction.Do { Action: StartNodeAction } =>
            "A real run starts a new node only when the node joins. Use 'join' instead of 'start'.",
        PlannedAction.Do { Action: CommandAction } =>
            "A real run does not send admin commands. Use 'join' or 'leave' to change the membership.",
        _ => null,
    };

    private static string? FindDelayProblem(Latency delay) =>
        delay is ConstantLatency constant && constant.Value > FaultFieldReader.MaxDelay
            ? $"A real node can add a delay of at most {FormatDuration(FaultFieldReader.MaxDelay)}. Shorten it."
            : null;

    // The margin of a day leaves room for the drift that is added to the offset when a node restarts.
    private static string? FindClockProblem(TimeSpan offset, double driftPpm) =>
        offset.Duration().TotalDays > FaultFieldReader.MaxDurationDays - 1
        || Math.Abs(driftPpm) > FaultRequestParser.MaxDriftPpm
            ? FormattableString.Invariant(
                $"A real node accepts an offset of at most {FaultFieldReader.MaxDurationDays - 1}d and a drift of ")
                + FormattableString.Invariant($"at most {FaultRequestParser.MaxDriftPpm:N0} ppm. Use a smaller value.")
            : null;
}
