// Converts the manual actions of a run to faults with a start and an end.
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using static DynamoKv.Engine.Simulation.Planning.NodeSelector;

namespace DynamoKv.Web.UI.Experiments.Runs;

/// <summary>A fault that a user caused, with its times in the run.</summary>
/// <param name="Name">The name that heals the fault, if it has one.</param>
/// <param name="Until">The end, or null if the fault is still active or has no duration.</param>
internal sealed record ManualFault(string? Name, PlannedAction What, TimeSpan From, TimeSpan? Until = null);

/// <summary>Pairs each action that starts a fault with the action that ends it.</summary>
internal sealed class ManualFaultReader
{
    private readonly List<ManualFault> _faults = [];
    private readonly List<PlannedAction> _staged = [];
    private readonly HashSet<string> _omissions = [];

    /// <param name="members">The nodes that are members once the current membership change is complete.</param>
    public ManualFaultReader(IEnumerable<Intervention> actions, IReadOnlyCollection<NodeId> members)
    {
        foreach (var action in actions)
        {
            Read(action.Action, action.At.SinceStart);
        }

        // A run also records the commands that the cluster refused.
        bool HasLeft(NodeId node) => _faults.Exists(fault => fault.What == new PlannedAction.Leave(Named(node)));
        Faults =
        [
            .. _faults.Where(fault => fault.What switch
            {
                PlannedAction.Do { Action: JoinAction join } => members.Contains(join.Node) || HasLeft(join.Node),
                PlannedAction.Leave { Node: One leaving } => !members.Contains(leaving.Node),
                _ => fault.Until != fault.From || fault.What is PlannedAction.Crash,
            }),
        ];
    }

    public ImmutableArray<ManualFault> Faults { get; }

    /// <summary>Phrases for the kinds of action that a scenario's faults cannot express.</summary>
    public IReadOnlyCollection<string> Omissions => _omissions;

    /// <summary>The request rate that the user chose last, if any.</summary>
    public double? Rate { get; private set; }

    /// <summary>Returns the faults that an action starts, if any.</summary>
    public static PlannedAction[] Convert(ScenarioAction action) => action switch
    {
        CrashAction crash => [new PlannedAction.Crash(Named(crash.Node), crash.Loss)],
        PauseAction pause => [new PlannedAction.Pause(Named(pause.Node))],
        PartitionAction partition => [new PlannedAction.Partition([.. partition.Groups.Select(group => Named(group))])],
        CutAction or CutsAction =>
            [.. ((FaultAction)action).Barriers
                .Select(cut => new PlannedAction.Cut(Named(cut.Senders), Named(cut.Receivers)))],
        ClientCutAction { IsOfAnswers: true } cut =>
            [new PlannedAction.Cut(Named(cut.Nodes), new Clients(cut.Clients))],
        ClientCutAction cut => [new PlannedAction.Cut(new Clients(cut.Clients), Named(cut.Nodes))],
        LinkAction link =>
            [
                new PlannedAction.Link(Select(link.Sender), Select(link.Receiver), link.Delay, link.Loss, link.Duplicate)
                {
                    Bandwidth = link.Bandwidth,
                },
            ],
        SlowNodeAction slow => [new PlannedAction.SlowNode(Named(slow.Node), slow.By) { Times = slow.Times }],
        SlowDiskAction slow => [new PlannedAction.SlowDisk(Named(slow.Node), slow.Delay)],
        FullDiskAction full => [new PlannedAction.FullDisk(Named(full.Node))],
        FailCommitAction failing => [new PlannedAction.FailCommit(Named(failing.Node))],
        ClockAction clock => [new PlannedAction.Clock(Named(clock.Node), clock.Offset, clock.DriftPpm)],
        BitFlipAction flip => [new PlannedAction.BitFlip(Named(flip.Node))], // The experiment has other keys.
        JoinAction => [new PlannedAction.Do(action)],
        LeaveAction leave => [new PlannedAction.Leave(Named(leave.Node))],
        _ => [],
    };

    private static NodeSelector? Select(NodeId? node) => node is { } named ? Named(named) : null;

    private static bool Ends(ScenarioAction action, ManualFault fault) => (action, fault.What) switch
    {
        (HealAction heal, _) => heal.Fault == fault.Name,
        (RestartAction restart, PlannedAction.Crash or PlannedAction.FailCommit) =>
            fault.What.Selectors[0] == Named(restart.Node),
        (ResumeAction resume, PlannedAction.Pause pause) => pause.Node == Named(resume.Node),
        (CrashAction crash, PlannedAction.Pause pause) => pause.Node == Named(crash.Node),
        _ => false,
    };

    private void Read(ScenarioAction action, TimeSpan at)
    {
        for (var index = 0; index < _faults.Count; index++)
        {
            if (_faults[index] is { What.HasDuration: true } fault && !(fault.Until <= at) && Ends(action, fault))
            {
                _faults[index] = fault with { Until = at < fault.From ? fault.From : at };
            }
        }

        _faults.AddRange(Convert(action).Select(what => new ManualFault((action as FaultAction)?.Fault, what, at)));
        switch (action)
        {
            case LoadAction load:
                Rate = load.Rate;
                break;
            case RequestAction:
                _omissions.Add(LabBridgeText.OmittedRequests);
                break;
            case MessageAction:
                _omissions.Add(LabBridgeText.OmittedMessages);
                break;
            case CommandAction command:
                ReadCommand(command.Command, at);
                break;
            case PlanFaultAction { Fault: { Start: FaultStart.Now or FaultStart.At, InTurn: null } planned }:
                var from = planned.EarliestStart?.SinceStart ?? at;
                var parts = planned.What is PlannedAction.Do plain ? Convert(plain.Action) : [planned.What];
                _faults.AddRange(parts.Select(what => new ManualFault(planned.Id, what, from, from + planned.For)));
                break;
            case PlanFaultAction other:
                _omissions.Add(TextTemplate.Format(LabBridgeText.OmittedFault, other.Fault.Id));
                break;
        }
    }

    private void ReadCommand(NodeCommand command, TimeSpan at)
    {
        switch (command)
        {
            case NodeCommand.StageJoin join:
                _staged.Add(new PlannedAction.Do(new JoinAction(join.Node, join.Tokens, join.Rack)));
                break;
            case NodeCommand.StageLeave leave:
                _staged.Add(new PlannedAction.Leave(Named(leave.Node)));
                break;
            case NodeCommand.CommitPlan:
                // If the user had to repeat a change, only the last attempt took effect.
                _faults.RemoveAll(fault => _staged.Contains(fault.What));
                _faults.AddRange(_staged.Distinct().Select(what => new ManualFault(null, what, at)));
                _staged.Clear();
                break;
            case NodeCommand.ClearPlan:
                _staged.Clear();
                break;
            case not NodeCommand.StageQuorum:
                _omissions.Add(LabBridgeText.OmittedCommands);
                break;
        }
    }
}
