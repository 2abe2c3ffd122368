using DynamoKv.Engine.Simulation.Events;

namespace DynamoKv.Engine.Simulation.Runtime.Faults;

/// <summary>
/// Follows the joins and leaves of a scenario's faults, and retries those that another change has blocked, one at a
/// time and in order. It only observes until a change is blocked, so it does not alter any other run.
/// </summary>
internal sealed class PlannedChangeTracker(SimulationWorld world) : IScheduledTask
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(100);

    private readonly List<Entry> _all = [];
    private readonly List<Entry> _waiting = [];
    private readonly List<Entry> _sent = [];
    private readonly List<Entry> _staged = [];
    private bool _isRetryScheduled;

    /// <summary>The changes in the order in which they were requested.</summary>
    public ImmutableArray<PlannedChange> Changes => [.. _all.Select(entry => entry.State)];

    /// <summary>Makes the first attempt at a valid <see cref="JoinAction"/> or <see cref="LeaveAction"/>.</summary>
    public void Request(string fault, ScenarioAction action)
    {
        var node = action is JoinAction join ? join.Node : ((LeaveAction)action).Node;
        var entry = new Entry(action, new PlannedChange(fault, node, action is JoinAction, world.Now));
        _all.Add(entry);
        world.Membership.StartIfNew(node);
        Send(entry, world.Membership.FindOtherLiveMember(node)!.Value);
        world.Options.ActionObserver?.OnApplied(world.Now, action);
    }

    /// <summary>Records a node's answer, and returns a command that the node must handle next, if any.</summary>
    public NodeCommand? OnHandled(NodeCommand command, CommandAnswer? answer, DynamoNode node)
    {
        if (_sent.Find(sent => sent.Attempt!.Includes(command)) is not { } entry)
        {
            return null;
        }

        var refusal = (answer as CommandAnswer.Refused)?.Reason;
        if (command is not NodeCommand.CommitPlan)
        {
            OnStageHandled(entry, refusal, node.View);
            return null;
        }

        _sent.Remove(entry);
        if (refusal is null || !_staged.Remove(entry))
        {
            return null;
        }

        if (!node.View.IsChanging)
        {
            Fail(entry, refusal);
            return null;
        }

        // The next commit on this node would include the blocked change. An operator's plan is never discarded.
        Block(entry, node.View);
        if (HasOperatorChanges(node.MembershipSnapshot().Plan))
        {
            _staged.Add(entry);
            return null;
        }

        return new NodeCommand.ClearPlan(command.Number);
    }

    /// <summary>Reads the progress of the changes from the membership that a node has just made durable.</summary>
    public void OnCommitted(DynamoNode node)
    {
        for (var index = _staged.Count - 1; index >= 0; index--)
        {
            var entry = _staged[index];
            if (node.View.Find(entry.State.Node)?.Record is { } record && record.Generation == entry.Generation)
            {
                Observe(entry, record.Phase);
            }
        }
    }

    /// <summary>Records that a node has lost the commands that it had not yet made durable.</summary>
    public void OnCrashed(NodeId member)
    {
        _sent.RemoveAll(entry => entry.Attempt!.Member == member);
        foreach (var entry in _all.Where(entry => entry.Attempt!.Member == member))
        {
            if (entry.State is { BeganAt: null, WasBlocked: false, Failure: null })
            {
                Fail(entry, $"Node {member} crashed before it committed the change.");
            }
        }
    }

    /// <summary>Retries the oldest waiting change, if nothing blocks it any longer.</summary>
    public void Run(in ScheduledEvent due)
    {
        _isRetryScheduled = false;
        if (_waiting is not [var next, ..])
        {
            return;
        }

        ScheduleRetry();
        if (_sent.Contains(next) || world.Membership.GetNewestPlacement() is not { Next: null } newest
            || world.Membership.FindOtherLiveMember(next.State.Node) is not { } member
            || world.GetProcess(member).Placement!.Epoch < newest.Epoch)
        {
            return;
        }

        var plan = world.GetProcess(member).GetSnapshot()!.Membership.Plan;
        if (HasOperatorChanges(plan))
        {
            return;
        }

        if (plan is not null) // A crash has separated a fault's staged change from its commit.
        {
            world.Commands.SubmitAttempt(
                new CommandAction(member, new NodeCommand.ClearPlan(world.Commands.NextCommandNumber)));
        }

        Send(next, member);
    }

    private void Send(Entry entry, NodeId member)
    {
        var (stage, commit) = world.Membership.CreateCommands(entry.Action);
        entry.Attempt = new Attempt(member, stage, commit);
        _sent.Add(entry);
        world.Membership.Send(member, (stage, commit));
    }

    private void OnStageHandled(Entry entry, string? refusal, MembershipView view)
    {
        var known = view.Find(entry.State.Node)?.Record;
        _staged.Remove(entry);
        if (refusal is null)
        {
            entry.Generation = entry.State.IsJoin ? (known?.Generation + 1) ?? 0 : known!.Generation;
            _staged.Add(entry);
        }
        else if ((entry.State.IsJoin && known?.Phase == MemberPhase.Leaving) || DependsOnEarlierChange(entry, view))
        {
            Block(entry, view);
        }
        else
        {
            Fail(entry, refusal);
        }
    }

    // A waiting join can make a leave valid, and a member may not have heard yet of the join of the node that leaves.
    private bool DependsOnEarlierChange(Entry entry, MembershipView view) =>
        (_waiting is [var first, ..] && first != entry)
        || (view.Find(entry.State.Node) is null
            && _staged.Exists(other => other.State.Node == entry.State.Node && other.State.BeganAt is not null));

    private void Observe(Entry entry, MemberPhase phase)
    {
        var state = entry.State;
        if (!state.IsJoin && phase < MemberPhase.Leaving)
        {
            return;
        }

        if (state.BeganAt is null)
        {
            entry.State = state with { BeganAt = world.Now, Failure = null };
            _waiting.Remove(entry);
            _waiting.ForEach(other => other.AddBlockers([state.Node]));
        }

        if (state.IsJoin && phase == MemberPhase.Removed)
        {
            _staged.Remove(entry);
            Fail(entry, "It was removed from the cluster before its join had finished.");
        }
        else if (state.IsJoin ? phase != MemberPhase.Joining : phase == MemberPhase.Removed)
        {
            _staged.Remove(entry);
            entry.State = entry.State with { EndedAt = world.Now };
        }
    }

    private void Block(Entry entry, MembershipView view)
    {
        if (!_waiting.Contains(entry))
        {
            _waiting.Add(entry);
        }

        entry.State = entry.State with { WasBlocked = true };
        entry.AddBlockers(
            from member in view.Members
            where member.Record.Phase is MemberPhase.Joining or MemberPhase.Leaving
            select member.Record.Id);
        ScheduleRetry();
    }

    private void Fail(Entry entry, string reason)
    {
        _waiting.Remove(entry);
        entry.State = entry.State with { Failure = reason };
    }

    private bool HasOperatorChanges(MembershipPlan? plan) =>
        plan is not null && (plan.Quorum is not null || !plan.Staged.All(IsRequestedByFault));

    private bool IsRequestedByFault(MemberRecord staged) => _all.Exists(entry => entry.State.BeganAt is null
        && entry.State.Node == staged.Id && entry.State.IsJoin == (staged.Phase == MemberPhase.Joining));

    private void ScheduleRetry()
    {
        if (!_isRetryScheduled)
        {
            _isRetryScheduled = true;
            var due = world.Now + RetryInterval;
            world.Queue.Enqueue(new ScheduledEvent(due.Microseconds, EventClass.Membership, Payload: this));
        }
    }

    private sealed record Attempt(NodeId Member, NodeCommand Stage, NodeCommand Commit)
    {
        public bool Includes(NodeCommand command) =>
            ReferenceEquals(command, Stage) || ReferenceEquals(command, Commit);
    }

    private sealed class Entry(ScenarioAction action, PlannedChange state)
    {
        public ScenarioAction Action => action;

        public PlannedChange State { get; set; } = state;

        public Attempt? Attempt { get; set; }

        /// <summary>The generation of the member record that the latest attempt has staged.</summary>
        public int Generation { get; set; }

        public void AddBlockers(IEnumerable<NodeId> nodes) =>
            State = State with { WaitedFor = [.. State.WaitedFor.Union(nodes)] };
    }
}
