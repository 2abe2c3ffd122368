using DynamoKv.Engine.Simulation.Events;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Simulation.Runtime;

/// <summary>
/// Begins a planned fault when its time comes, as often as it comes, and ends it. Its chance is its own.
/// </summary>
internal sealed class FaultCourse(World world, PlannedFault fault, DeterministicRandom chance) : IScheduledTask
{
    private readonly DeterministicRandom _times = chance.Stream("times");
    private readonly DeterministicRandom _choices = chance.Stream("choices");
    private readonly EventFilter? _awaited = (fault.Start as FaultStart.On)?.Event;
    private readonly Type? _awaitedType = fault.Start is FaultStart.On on ? EventKind.Find(on.Event.Kind)?.Event : null;
    private readonly List<FaultPart> _broken = []; // and not ended
    private Instant? _begins;
    private Instant? _lastEnd;
    private int _heard;
    private int _begun;
    private int _toCome; // beginnings that wait for their time
    private bool _isClosed;

    /// <summary>What it is called.</summary>
    public string Name => fault.Id;

    /// <summary>Whether its time has come at least once.</summary>
    public bool HasBegun { get; private set; }

    /// <summary>Whether nothing of it is broken any more and nothing will be.</summary>
    public bool IsOver => _isClosed || (_toCome == 0 && !(_awaited?.Nth > _heard) && !_broken.Exists(IsBroken));

    /// <summary>When the last that it broke was mended, or the last was done that nothing ends; null: it never began, or goes on.</summary>
    public Instant? EndedAt => IsOver ? _lastEnd : null;

    /// <summary>How it stands.</summary>
    public FaultInCourse State => new(
        fault, fault is { For: { } lasting, InTurn: null } ? (fault.Start is FaultStart.Every every ? every.To : _begins) + lasting : null,
        [.. _broken.Where(IsBroken).Select(part => part.Begin)]);

    /// <summary>Plans its first beginning, when its time is known; begins when that is now.</summary>
    public void Plan()
    {
        if (fault.Start is FaultStart.At at)
        {
            Plan(at.Time, 0, 0);
        }
        else if (fault.Start is FaultStart.Every every)
        {
            PlanNext(every, every.From > world.Now ? every.From : world.Now);
        }
        else if (fault.Start is FaultStart.Now)
        {
            Begin(fault.Id, null, 0);
        }
    }

    /// <summary>Why nothing would come of it if it began now, in a sentence; null: something would.</summary>
    public string? ProblemNow()
    {
        var draws = chance.Stream("choices"); // the same as when it begins
        var expansion = new FaultExpansion(world, fault.Id, draws, selector => SelectorResolver.Resolve(world, selector, null, draws));
        var problems = expansion.Of(fault.What, fault.For).Select(part => part.After > TimeSpan.Zero ? null : ProblemWith(part.Begin)).ToList();
        return problems.Count == 0 ? $"{fault.Id}: The fault would have no effect because nothing currently matches its target." : problems.Contains(null) ? null : problems[0];
    }

    /// <summary>Nothing more comes of it; what it broke is for others to end.</summary>
    public void Close()
    {
        _lastEnd = !_isClosed && _broken.Exists(IsBroken) ? world.Now : _lastEnd;
        _isClosed = true;
    }

    /// <summary>Ends all that it broke, and nothing more comes of it.</summary>
    public void End()
    {
        Close();
        if (!_broken.Exists(IsBroken)) // it was still to come
        {
            world.Log.Add(world.Now, null, 0, new WorldEvent.FaultHealed(Name));
        }

        foreach (var part in _broken.ToArray())
        {
            if (IsBroken(part))
            {
                world.Do(part.End!);
            }
        }
    }

    /// <summary>Somebody ends something that it may have broken.</summary>
    public void Forget(ScenarioAction end) => _lastEnd = _broken.RemoveAll(part => part.End == end) > 0 ? world.Now : _lastEnd;

    /// <summary>Something has happened: perhaps what the fault waits for.</summary>
    public void Hear(long entry, NodeId? node, TraceEvent what)
    {
        if (what.GetType() != _awaitedType || !_awaited!.IsAbout(node, what) || ++_heard != _awaited.Nth)
        {
            return;
        }

        var place = node is { } known ? world.Nodes[known] + 1 : 0;
        Plan(world.Now + ((FaultStart.On)fault.Start).Delay, place, entry);
    }

    /// <summary>Begins.</summary>
    public void Run(in ScheduledEvent due)
    {
        _toCome--;
        if (_isClosed)
        {
            return;
        }

        var name = fault.Id;
        if (fault.Start is FaultStart.Every every)
        {
            name = string.Create(CultureInfo.InvariantCulture, $"{name}#{++_begun}");
            PlanNext(every, world.Now);
        }

        Begin(name, due.Node > 0 ? world.Nodes[due.Node - 1] : null, due.Cause);
    }

    private void Begin(string name, NodeId? eventNode, long cause)
    {
        (_begins, HasBegun) = (world.Now, true);
        var expansion = new FaultExpansion(world, name, _choices, selector => Resolve(name, selector, eventNode, cause));
        foreach (var (index, part) in expansion.Of(fault.What, fault.For).Index())
        {
            Take(fault.InTurn is null ? part : part with { After = fault.TurnOf(index) });
        }
    }

    private ImmutableArray<NodeId> Resolve(string name, NodeSelector selector, NodeId? eventNode, long cause)
    {
        var nodes = SelectorResolver.Resolve(world, selector, eventNode, _choices);
        if (!selector.IsLiteral)
        {
            world.Log.Add(world.Now, null, cause, new WorldEvent.SelectorResolved(name, selector.ToString(), nodes));
        }
        else if (nodes.IsEmpty)
        {
            // This text is hashed in the event log and must not change. LoggedText rewords it for display.
            PassOver(name, fault.What.Words, $"Nobody is '{selector}'.");
        }

        return nodes;
    }

    private void Take(FaultPart part)
    {
        if (part.After == TimeSpan.Zero)
        {
            Begin(part);
            return;
        }

        _toCome++;
        world.Queue.Add(new ScheduledEvent((world.Now + part.After).Microseconds, EventClass.Inject, Payload: new Turn(this, part, isEnd: false)));
    }

    private void Begin(FaultPart part)
    {
        if (_isClosed || !TryDo(part.Name, part.Begin))
        {
            return;
        }

        _lastEnd = world.Now;
        if (part.End is null)
        {
            return;
        }

        _broken.Add(part);
        if (part.Lasting is { } lasting)
        {
            world.Queue.Add(new ScheduledEvent((world.Now + lasting).Microseconds, EventClass.Heal, Payload: new Turn(this, part, isEnd: true)));
        }
    }

    private void End(FaultPart part)
    {
        if (_broken.Remove(part) && !_isClosed)
        {
            _lastEnd = world.Now;
            TryDo(part.Name, part.End!);
        }
    }

    private bool TryDo(string name, ScenarioAction action)
    {
        if (ProblemWith(action) is { } problem)
        {
            PassOver(name, action.ToScenarioLine(), problem);
            return false;
        }

        world.Do(action);
        return true;
    }

    private string? ProblemWith(ScenarioAction action) => ActionRules.ProblemAnyTime(action, world.Nodes) ?? ActionRules.ProblemNow(action, world);

    // Others may have ended it.
    private bool IsBroken(FaultPart part) =>
        part.End is HealAction heal ? world.Faults.Contains(heal.Fault) : ActionRules.ProblemNow(part.End!, world) is null;

    private void PassOver(string name, string what, string why) =>
        world.Log.Add(world.Now, null, 0, new WorldEvent.FaultPassedOver(name, what, why));

    private void PlanNext(FaultStart.Every every, Instant from)
    {
        var gap = every.Gap.Draw(_times);
        var next = from + (gap > TimeSpan.Zero ? gap : TimeSpan.FromMicroseconds(1)); // else time may stand still
        if (next < every.To)
        {
            Plan(next, 0, 0);
        }
    }

    private void Plan(Instant at, int eventNode, long cause)
    {
        _toCome++;
        _begins = at;
        world.Queue.Add(new ScheduledEvent(at.Microseconds, FaultExpansion.ClassOf(fault.What), eventNode, Cause: cause, Payload: this));
    }

    /// <summary>The beginning of a part that begins later, or the end of one.</summary>
    private sealed class Turn(FaultCourse course, FaultPart part, bool isEnd) : IScheduledTask
    {
        public void Run(in ScheduledEvent due)
        {
            if (isEnd)
            {
                course.End(part);
                return;
            }

            course._toCome--;
            course.Begin(part);
        }
    }
}
