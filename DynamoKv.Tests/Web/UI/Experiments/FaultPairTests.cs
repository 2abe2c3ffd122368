using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.UI.Experiments.Page.Faults;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests that each fault of every pair from the form takes effect, or is named in a warning.</summary>
public sealed class FaultPairTests
{
    private const string Cluster = """
        dynamokv: 1
        name: pair
        until: 6s
        settle: 3s
        cluster: { profile: production, ring: { tokens: 4 }, gossip: { every: 200ms } }
        workload: { clients: auto, rate: { open: 5/s }, keys: { count: 10 } }
        """;

    public static TheoryData<string> FirstFaults =>
        FaultTemplates.All.Select(template => template.Label).SlowExcept(FaultLaneText.AddPause);

    [Theory]
    [MemberData(nameof(FirstFaults))]
    public void Each_fault_takes_effect_or_is_named_in_a_warning(string first)
    {
        var single = FaultTemplates.All.Single(template => template.Label == first)
            .AddTo(ScenarioReader.Require(Cluster));
        Assert.All(FaultTemplates.All, second =>
        {
            var pair = second.AddTo(single);
            var added = pair.Faults.ExceptBy(single.Faults.Select(fault => fault.Id), fault => fault.Id).ToList();

            // As the form adds them, then with the second during the first, and then after it.
            Check(pair);
            Check(Delay(pair, added, TimeSpan.FromMilliseconds(50)));
            var warnings = Check(Delay(pair, added, single.Until));
            Assert.False(IsTemporary(pair) && warnings.Length > 0, string.Join(' ', warnings));
        });
    }

    [Fact]
    public void Adding_a_join_makes_the_clients_follow_the_membership()
    {
        var file = ScenarioReader.Require("dynamokv: 1\nname: test\nworkload: { clients: auto }");

        var saved = ScenarioReader.Require(ScenarioWriter.Write(FaultTemplates.AddJoin(file)));

        Assert.True(saved.Workload!.FollowsMembership);
    }

    [Fact]
    public void A_join_gets_a_rack_whichever_fault_comes_first()
    {
        var addRack = FaultTemplates.All.Single(template => template.Label == FaultLaneText.AddCrashedRack).AddTo;
        var file = ScenarioReader.Require(Cluster);

        Assert.Empty(Check(addRack(FaultTemplates.AddJoin(file))));
        Assert.Empty(Check(FaultTemplates.AddJoin(addRack(file))));
    }

    private static bool IsTemporary(ScenarioFile file) => file.Faults.All(fault => fault.For is not null);

    private static ScenarioFile Delay(ScenarioFile file, List<PlannedFault> faults, TimeSpan delay) => file with
    {
        Until = file.Until + delay,
        Faults =
        [
            .. file.Faults.Select(fault => faults.Contains(fault)
                ? fault with { Start = new FaultStart.At(fault.EarliestStart!.Value + delay) }
                : fault),
        ],
    };

    /// <summary>Checks every fault of a scenario, and returns the run's warnings.</summary>
    private static string[] Check(ScenarioFile file)
    {
        // The form shows this error instead of results.
        if (ScenarioFileValidator.FindFirstError(file) is not null)
        {
            Assert.Contains(file.Faults, fault => ForgetFault.Validate(fault, file) is not null);
            return [];
        }

        using var runner = ScenarioRunner.CreateMeasured(file, file.Seed);
        var impact = SweepCellRunner.Run(runner, onAdvanced: null, TestContext.Current.CancellationToken)
            .Metrics.Impact!;
        string[] warnings = [.. (impact.SkippedActions ?? []).Select(skipped => skipped.What + skipped.Why)];
        var log = runner.Run.Log.Where(entry => entry.What is WorldEvent or TraceEvent.PlanEmptied).ToList();
        foreach (var fault in file.Faults)
        {
            // A refusal names the command instead of the fault.
            var command = ForgetFault.Read(fault.What) is { } lost ? $"forget: {{ node: {lost.Node}" : null;
            var isWarned = warnings.Any(warning => warning.Contains($"'{fault.Id}'", StringComparison.Ordinal)
                || (command is not null && warning.Contains(command, StringComparison.Ordinal)));
            Assert.True(
                TookEffect(fault, file, runner.Run, log) != isWarned,
                $"'{fault.Id}' in {string.Join(", ", file.Faults.Select(one => one.ToScenarioLine()))}. "
                + $"Warnings: {string.Join(' ', warnings)}");
        }

        return warnings;
    }

    private static bool TookEffect(PlannedFault fault, ScenarioFile file, SimulationRun run, List<LogEntry> log)
    {
        var start = fault.EarliestStart!.Value;
        var end = fault.For is { } duration ? start + duration : Instant.After(file.Until);
        var commits = log.Where(entry => entry.At >= start).Select(entry => entry.What).OfType<TraceEvent.PlanEmptied>()
            .Where(plan => plan.IsCommitted);
        return fault.What switch
        {
            _ when log.Exists(entry => (entry.What as WorldEvent.FaultPassedOver)?.Fault == fault.Id) => false,
            PlannedAction.Do { Action: JoinAction join } =>
                commits.Any(plan => plan.Joining.Contains(join.Node)) && run.Ring.HasMember(join.Node),
            PlannedAction.Leave { Node: NodeSelector.One one } => HasLeft(one.Node),
            PlannedAction.Do => HasLeft(ForgetFault.Read(fault.What)!.Node),
            PlannedAction.Crash crash => ListNodes(crash.Node).Index().All(turn => Lasted(
                turn.Item, start + fault.GetStartDelay(turn.Index), end + fault.GetStartDelay(turn.Index),
                what => what is WorldEvent.NodeCrashed crashed && crashed.Loss == crash.Loss)),
            PlannedAction.Pause pause =>
                ListNodes(pause.Node).All(node => Lasted(node, start, end, what => what is WorldEvent.NodePaused)),
            _ => log.Exists(entry => entry.At == start && (entry.What as WorldEvent.FaultInjected)?.Fault == fault.Id)
                && log.Exists(entry => entry.At == end && (entry.What as WorldEvent.FaultHealed)?.Fault == fault.Id),
        };

        bool HasLeft(NodeId node) => commits.Any(plan => plan.Leaving.Contains(node)) && !run.Ring.HasMember(node);

        // The node stopped at the start, and came back neither sooner nor later than planned.
        bool Lasted(NodeId node, Instant from, Instant until, Func<TraceEvent, bool> isStop) =>
            log.Where(entry => entry.Node == node).SkipWhile(entry => entry.At != from || !isStop(entry.What))
                .FirstOrDefault(entry => entry.What is WorldEvent.NodeRestarted or WorldEvent.NodeResumed)?.At == until;

        IEnumerable<NodeId> ListNodes(NodeSelector selector) => selector is NodeSelector.One one
            ? [one.Node]
            : log.Select(entry => entry.What).OfType<WorldEvent.SelectorResolved>()
                .Single(resolved => resolved.Fault == fault.Id).Nodes;
    }
}
