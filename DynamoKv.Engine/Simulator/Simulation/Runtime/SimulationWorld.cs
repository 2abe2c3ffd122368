using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Engine.Simulation.Runtime.Faults;
using DynamoKv.Engine.Simulation.Runtime.Network;
using DynamoKv.Engine.Simulation.Runtime.Nodes;
using DynamoKv.Engine.Simulation.Runtime.Validation;
using DynamoKv.Engine.Simulation.Runtime.Workloads;

namespace DynamoKv.Engine.Simulation.Runtime;

/// <summary>Owns all components of a simulated cluster and runs the event loop.</summary>
internal sealed class SimulationWorld : IDisposable
{
    /// <summary>Builds the cluster for a scenario and starts its nodes.</summary>
    public SimulationWorld(Scenario scenario, IStoreFactory stores, RunOptions options)
    {
        if (ScenarioValidator.GetFirstError(scenario) is { } problem)
        {
            throw new ArgumentException($"Cannot run scenario '{scenario.Name}': {problem}", nameof(scenario));
        }

        (Scenario, Stores, Options) = (scenario, stores, options);
        RootRandom = new DeterministicRandom(scenario.Seed);
        Ring = HashRing.Build(scenario.Members, scenario.Ring);
        Membership = new SimulatedMembership(this);
        PlannedChanges = new PlannedChangeTracker(this);
        Nodes = new NodeTable(scenario.Members);
        Log = new EventLog(Nodes, options.IsTracing, hasListener: FaultScheduler.RequiresEventListener(scenario))
        {
            Observer = options.ActionObserver,
            Traffic = options.CountsTraffic ? new TrafficCounts() : null,
        };
        Network = new SimulatedNetwork(scenario.Network, Nodes, Queue, Log, RootRandom);
        Links = BandwidthTable.IsNeeded(scenario) ? new LinkScheduler(this) : null;
        Faults = new ActiveFaultRegistry(this);
        Processes = [.. scenario.Members.Select((member, position) => new SimulatedNode(this, position, member.Id))];
        Clients = new ClientRouter(this);
        Commands = new CommandRouter(this);
        Messages = new InFlightMessageEditor(this);
        scenario.Preload?.Store(this); // Before the faults listen, so that these rows trigger none.
        ScheduleTimeline();
        FaultScheduler = new FaultScheduler(this);
        foreach (var process in Processes)
        {
            process.Start(0);
        }
    }

    public Scenario Scenario { get; }

    public RunOptions Options { get; }

    public IStoreFactory Stores { get; }

    public DeterministicRandom RootRandom { get; }

    public HashRing Ring { get; }

    public SimulatedMembership Membership { get; }

    public PlannedChangeTracker PlannedChanges { get; }

    public EventLog Log { get; }

    public EventQueue Queue { get; } = new();

    public NodeTable Nodes { get; }

    public SimulatedNetwork Network { get; }

    /// <summary>The queues of the links, or null in a run without bandwidth.</summary>
    public LinkScheduler? Links { get; set; }

    public ActiveFaultRegistry Faults { get; }

    public ClientRouter Clients { get; }

    public CommandRouter Commands { get; }

    public InFlightMessageEditor Messages { get; }

    public FaultScheduler FaultScheduler { get; }

    public List<SimulatedNode> Processes { get; }

    /// <summary>Null unless the run is measured.</summary>
    public ReplicaRequestTracker? ReplicaRequests { get; set; }

    public Instant Now { get; set; }

    public RingFactory GetInitialRings(NodeId node) => Membership.GetInitialRings(node);

    public SimulatedNode GetProcess(NodeId node) => Processes[Nodes[node]];

    /// <summary>Returns true if a client whose node is down may use another one, which is given by its index.</summary>
    public bool AllowsFailoverTo(int node) => Processes[node].IsUp
        && (!Scenario.ClientsSkipNonMembers || node < Scenario.Members.Length
            || Membership.GetNewestPlacement()?.Current.HasMember(Nodes[node]) == true);

    /// <summary>Processes the next event. Returns false if the queue is empty.</summary>
    public bool Step()
    {
        if (!Queue.TryDequeue(out var next))
        {
            return false;
        }

        Now = new Instant(next.Time);
        switch (next.Class)
        {
            case EventClass.Delivery:
                Deliver(next);
                break;
            case EventClass.Timer:
                Processes[next.Node].OnTimer(next);
                break;
            case EventClass.Commit:
                Processes[next.Node].OnCommitDue(next.Number);
                break;
            case EventClass.Client when next.Payload is null:
                Clients.OnWorkloadArrival(next.Number);
                break;
            default:
                RunScheduledEvent(next);
                break;
        }

        return true;
    }

    /// <summary>Applies an action that has already been validated.</summary>
    public void Apply(ScenarioAction action)
    {
        switch (action)
        {
            case CrashAction crash:
                GetProcess(crash.Node).Crash(crash.Loss, "the crash was injected as a fault", 0);
                break;
            case RestartAction restart: FaultScheduler.OnExternalHeal(restart); Restart(GetProcess(restart.Node)); break;
            case PauseAction pause: GetProcess(pause.Node).Pause(); break;
            case ResumeAction resume: FaultScheduler.OnExternalHeal(resume); GetProcess(resume.Node).Resume(); break;
            case RequestAction request: Clients.Submit(request); break;
            case StartNodeAction start: Membership.StartNode(start.Node, start.Founders); break;
            case JoinAction join: Membership.Join(join); break;
            case LeaveAction leave: Membership.Leave(leave); break;
            case LoadAction load: Clients.SetWorkloadRate(load.Rate); break;
            case DisconnectAction disconnect: Clients.Disconnect(disconnect); break;
            case SuspendAction suspend: Queue.Postpone(IsNodeEvent, Instant.After(suspend.Duration).Microseconds); break;
            case CommandAction command: Commands.Submit(command); break;
            case BitFlipAction flip: GetProcess(flip.Node).FlipBit(flip.Key); break;
            case HealAction heal when FaultScheduler.TryHeal(heal.Fault): break;
            case HealAction heal: FaultScheduler.OnExternalHeal(heal); Faults.Heal(heal.Fault); break;
            case PlanFaultAction plan: FaultScheduler.InjectManualFault(plan.Fault); break;
            case MessageAction message: Messages.Apply(message); break;
            case FaultAction fault: Faults.Inject(fault); break;
            default: throw new InvalidOperationException($"The simulator does not support the action type {action.GetType().Name}.");
        }

        Options.ActionObserver?.OnApplied(Now, action);
    }

    /// <summary>Returns the time of the next event that a <see cref="SuspendAction"/> does not postpone, if any.</summary>
    public Instant? FindNextExternalEvent() =>
        Queue.ToList().Where(pending => !IsNodeEvent(pending)).Select(pending => (Instant?)new Instant(pending.Time)).FirstOrDefault();

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var process in Processes)
        {
            process.Dispose();
        }

        Stores.Dispose();
    }

    private void RunScheduledEvent(in ScheduledEvent due)
    {
        if (due.Payload is IScheduledTask task)
        {
            task.Run(due);
        }
        else if (due.Payload is ScenarioAction action && ScenarioActionValidator.ValidateCurrentState(action, this) is null)
        {
            Apply(action);
        }
    }

    private static bool IsNodeEvent(ScheduledEvent pending) =>
        pending.Class is EventClass.Timer or EventClass.Delivery or EventClass.Commit or EventClass.Departure;

    private static void Restart(SimulatedNode process) => process.Start(process.Log(0, new WorldEvent.NodeRestarted(process.Id)));

    /// <summary>Sends a message between nodes, through the link's queue if the run has bandwidth.</summary>
    public void Send(int sender, int receiver, Message message, long cause)
    {
        if (Links is null || sender == receiver)
        {
            Network.Send(sender, receiver, message, Now, cause);
        }
        else
        {
            Links.Send(sender, receiver, message, cause);
        }
    }

    /// <summary>Delivers a message, unless the link is cut or the receiver is down or overloaded.</summary>
    public void Deliver(in ScheduledEvent arriving)
    {
        var receiver = Processes[arriving.Node];
        if (GetDropReason(receiver, arriving) is { } reason)
        {
            LogDrop(arriving, reason);
            return;
        }

        if (receiver.IsPaused)
        {
            receiver.Outage?.DelayedMessages += 1;
        }

        var sender = Nodes[arriving.Sender];
        var cause = Log.IsTracing ? Log.AddMessageDelivered(Now, arriving.Cause, arriving.Number, arriving.Sender, arriving.Node) : 0;
        ReplicaRequests?.OnDelivered(arriving.Sender, arriving.Node, (Message)arriving.Payload!);
        receiver.Receive(NodeInput.MessageReceived(sender, (Message)arriving.Payload!), cause);
    }

    private DropReason? GetDropReason(SimulatedNode receiver, in ScheduledEvent arriving)
    {
        if (Network.IsCut(arriving.Sender, arriving.Node))
        {
            return DropReason.Partition;
        }

        if (!receiver.IsUp)
        {
            return DropReason.ReceiverDown;
        }

        return receiver.HasCapacityFor(arriving.Payload) ? null : DropReason.Loss;
    }

    public void LogDrop(in ScheduledEvent arriving, DropReason reason)
    {
        if (reason == DropReason.ReceiverDown)
        {
            Processes[arriving.Node].Outage?.DroppedMessages += 1;
        }

        if (Log.IsTracing)
        {
            var dropped = new WorldEvent.MessageDropped(arriving.Number, Nodes[arriving.Sender], Nodes[arriving.Node], reason);
            Log.Add(Now, reason == DropReason.ReceiverDown ? Nodes[arriving.Node] : null, arriving.Cause, dropped);
        }
    }

    private void ScheduleTimeline()
    {
        foreach (var (at, action) in Scenario.Timeline)
        {
            Queue.Enqueue(new ScheduledEvent(at.Microseconds, GetEventClass(action), Payload: action));
        }
    }

    /// <summary>Returns the action's event class, which determines its order among simultaneous events.</summary>
    public static EventClass GetEventClass(ScenarioAction action) => action switch
    {
        HealAction or RestartAction or ResumeAction => EventClass.Heal,
        RequestAction => EventClass.Client,
        StartNodeAction or JoinAction or LeaveAction or CommandAction => EventClass.Membership,
        PlanFaultAction plan => FaultExpander.GetEventClass(plan.Fault.What),
        _ => EventClass.Inject,
    };
}
