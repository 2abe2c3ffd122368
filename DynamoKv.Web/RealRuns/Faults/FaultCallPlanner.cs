using DynamoKv.Engine.Networking.Faults;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Hosting.Chaos;

namespace DynamoKv.Web.RealRuns.Faults;

/// <summary>
/// Plans the fault API calls of each step. A node forgets its faults when it crashes, and takes no calls while it is
/// crashed or paused, so it is brought up to date when it comes back.
/// </summary>
internal sealed class FaultCallPlanner
{
    private readonly FaultStep[] _steps;
    private readonly OrderedDictionary<NodeId, Target> _targets = [];

    // A fault is identified by the index of the step that injects it, because a name can be reused.
    private readonly OrderedDictionary<string, int> _active = new(StringComparer.Ordinal);

    private FaultCallPlanner(IEnumerable<NodeId> founders, IEnumerable<FaultStep> steps)
    {
        _steps = [.. steps];
        foreach (var node in founders)
        {
            _targets.Add(node, new Target(node));
        }
    }

    /// <summary>Returns the steps with their calls.</summary>
    /// <exception cref="RealRunException">A node would have more active faults than it accepts.</exception>
    public static ImmutableArray<FaultStep> Plan(IEnumerable<NodeId> founders, IEnumerable<FaultStep> steps)
    {
        var planner = new FaultCallPlanner(founders, steps);
        for (var index = 0; index < planner._steps.Length; index++)
        {
            planner.PlanStep(index);
        }

        return [.. planner._steps];
    }

    private void PlanStep(int index)
    {
        var step = _steps[index];
        if (step.IsStart)
        {
            _targets[step.Process!.Value] = new Target(step.Process.Value) { ColdSince = index };
        }

        switch (step.Action)
        {
            case FaultAction fault:
                _active.Add(fault.Fault, index);
                break;
            case HealAction heal:
                _active.Remove(heal.Fault);
                break;
            case CrashAction crash:
                _targets[crash.Node].IsRunning = false;
                return;
            case PauseAction pause:
                _targets[pause.Node].IsRunning = false;
                _steps[index] = step with { CallsBefore = HealBlocksBeforePause(_targets[pause.Node], index) };
                return;
            case ResumeAction resume:
                _targets[resume.Node].IsRunning = true;
                break;
            default:
                break;
        }

        var running = _targets.Values.Where(target => target.IsRunning);
        _steps[index] = step with { Calls = [.. running.SelectMany(target => Update(target, index))] };
    }

    private List<FaultApiCall> Update(Target target, int index)
    {
        var calls = Heal(target, held => !_active.ContainsValue(held));
        foreach (var injectedAt in _active.Values.Where(injectedAt => !target.Held.ContainsKey(injectedAt)))
        {
            var injection = _steps[injectedAt];
            var share = NodeFaultShare.Of(target.Node, (FaultAction)injection.Action!, _steps[index].At - injection.At);
            FaultApiCall[] injections =
            [
                .. share.Select((fault, part) =>
                    new FaultApiCall(target.Node, FormattableString.Invariant($"step-{injectedAt}-{part}"), fault)),
            ];
            target.Held.Add(injectedAt, injections);
            calls.AddRange(injections);
        }

        if (calls.Count > 0)
        {
            EnsureWithinLimits(target, _steps[index].At);
            WarmUpAtStart(target, index);
        }

        return calls;
    }

    // A new process is warmed up only if it will take a fault later, because the warm-up costs CPU time.
    private void WarmUpAtStart(Target target, int index)
    {
        if (target.ColdSince is { } start && start < index)
        {
            _steps[start] = _steps[start] with { Calls = FaultApiCall.CreateWarmUp(target.Node) };
        }

        target.ColdSince = null;
    }

    // If a block ended during the pause, the node would still drop the messages that have queued up for it since then.
    // Healing the block early on this node changes nothing else, because the other end of the link blocks it too.
    private ImmutableArray<FaultApiCall> HealBlocksBeforePause(Target target, int index)
    {
        var healed = _steps.Skip(index + 1)
            .TakeWhile(step => step.Process != target.Node || step.Action is not (ResumeAction or CrashAction))
            .Select(step => (step.Action as HealAction)?.Fault)
            .ToHashSet();
        return
        [
            .. Heal(target, held =>
                _steps[held].Action is FaultAction { Barriers.IsEmpty: false } block && healed.Contains(block.Fault)),
        ];
    }

    private static List<FaultApiCall> Heal(Target target, Func<int, bool> shouldHeal)
    {
        var calls = new List<FaultApiCall>();
        foreach (var (injectedAt, injections) in target.Held.Where(held => shouldHeal(held.Key)).ToList())
        {
            target.Held.Remove(injectedAt);
            calls.AddRange(injections.Select(injection => injection with { Fault = null }));
        }

        return calls;
    }

    private static void EnsureWithinLimits(Target target, Instant at)
    {
        var faults = target.Held.Values.SelectMany(calls => calls).Select(call => call.Fault!).ToList();
        var blockedLinks = faults.Where(fault => fault is PartitionAction or CutAction)
            .Sum(fault => LinkFaultTranslator.Translate(target.Node, fault).Count);
        if (faults.Count > NodeFaultRegistry.MaxActiveFaults || blockedLinks > LinkFaults.MaxFaults)
        {
            throw new RealRunException(
                $"At {at} s, node {target.Node} would have too many active faults. A real node accepts "
                + $"{NodeFaultRegistry.MaxActiveFaults} faults at a time, which can block {LinkFaults.MaxFaults} "
                + "links in total. Use fewer overlapping faults.");
        }
    }

    /// <summary>One incarnation of a node.</summary>
    private sealed class Target(NodeId node)
    {
        public NodeId Node => node;

        public bool IsRunning { get; set; } = true;

        /// <summary>The step that started the process, or null once its fault API has been used.</summary>
        public int? ColdSince { get; set; }

        /// <summary>The calls that injected each of the faults that the node holds.</summary>
        public SortedDictionary<int, FaultApiCall[]> Held { get; } = [];
    }
}
