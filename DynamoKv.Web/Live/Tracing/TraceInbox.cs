using DynamoKv.Web.Live.Members;

namespace DynamoKv.Web.Live.Tracing;

/// <summary>
/// What was heard of the members and is not in the log yet. A step waits for one tick, so that what another member said
/// of the same operation gets its place before or behind it; one whose cause somebody must still tell waits for up to
/// <see cref="MostTicks"/>, and what its member said after it waits too. Bounded: what does not fit is counted. One owner.
/// </summary>
internal sealed class TraceInbox(int capacity)
{
    /// <summary>For how many ticks a step waits for its cause: then that is not told any more.</summary>
    public const int MostTicks = 10;

    private const int MaxKnown = 20_000;
    private readonly SortedDictionary<(NodeId Node, long Tick), long> _missed = [];
    private readonly List<(WorldEvent.TraceMissing Gap, long Tick)> _ends = [];
    private readonly HashSet<CauseMark> _known = [];
    private readonly Queue<CauseMark> _knownInOrder = new();
    private List<Waiting> _waiting = [];
    private long _tick;

    /// <summary>Takes what a member said, its times moved by what is known of its clock.</summary>
    public void Add(NodeId node, TraceBatch batch, TimeSpan clockAhead)
    {
        var lost = batch.Missed + batch.Unknown;
        foreach (var step in batch.Steps)
        {
            if (_waiting.Count >= capacity)
            {
                lost++;
                continue;
            }

            _waiting.Add(new Waiting(new HeardStep(node, step.At + -clockAhead, step.What), _tick));
        }

        if (lost > 0)
        {
            _missed[(node, _tick)] = _missed.GetValueOrDefault((node, _tick)) + lost;
        }
    }

    /// <summary>Takes that a member is not heard any more.</summary>
    public void End(NodeId node, string reason) => _ends.Add((new WorldEvent.TraceMissing(node, null, reason), _tick));

    /// <summary>What has waited long enough, in its order, and what is missing among or right after it.</summary>
    public (List<HeardStep> Steps, IReadOnlyList<WorldEvent.TraceMissing> Gaps) Take()
    {
        _tick++;
        var isReady = Ready();
        var steps = CausalMerge.Order([.. _waiting.Where((_, index) => isReady[index]).Select(waiting => waiting.Step)]);
        _waiting = [.. _waiting.Where((_, index) => !isReady[index])];
        Remember(steps);
        return (steps, TakeGaps());
    }

    /// <summary>A member is gone: what waits of it is dropped. Gives the gaps that are due by that.</summary>
    public List<WorldEvent.TraceMissing> Forget(NodeId node)
    {
        _waiting.RemoveAll(waiting => waiting.Step.Node == node);
        return TakeGaps();
    }

    /// <summary>Nobody watches any more: what waits is dropped. Gives the ends of traces, which still have to be told.</summary>
    public List<WorldEvent.TraceMissing> Clear()
    {
        _waiting.Clear();
        _missed.Clear();
        _known.Clear();
        _knownInOrder.Clear();
        return TakeGaps();
    }

    /// <summary>
    /// Takes steps away until none is left whose cause is not told before it, or has not been waited for long enough.
    /// </summary>
    private bool[] Ready()
    {
        var isReady = _waiting.Select(waiting => _tick - waiting.Since > 1).ToArray();
        var held = new HashSet<NodeId>();
        bool isChanged;
        do
        {
            isChanged = false;
            held.Clear();
            var told = _waiting.Where((_, index) => isReady[index]).Select(waiting => CauseMark.MadeBy(waiting.Step)).OfType<CauseMark>().ToHashSet();
            var coming = _waiting.Select(waiting => CauseMark.MadeBy(waiting.Step)).OfType<CauseMark>().ToHashSet();
            for (var index = 0; index < _waiting.Count; index++)
            {
                var node = _waiting[index].Step.Node;
                if (isReady[index] && (held.Contains(node) || IsEarly(_waiting[index], told, coming)))
                {
                    isReady[index] = false;
                    isChanged = true;
                    held.Add(node);
                }
            }
        }
        while (isChanged);
        return isReady;
    }

    // Not before what was heard before them: a request that is told after its gap would seem to wait for ever.
    private List<WorldEvent.TraceMissing> TakeGaps()
    {
        var due = _missed.Where(gap => IsAllTold(gap.Key.Node, gap.Key.Tick)).ToList();
        due.ForEach(gap => _missed.Remove(gap.Key));
        var ends = _ends.FindAll(end => IsAllTold(end.Gap.Node, end.Tick));
        _ends.RemoveAll(ends.Contains);
        var counted = due.GroupBy(gap => gap.Key.Node, gap => gap.Value).Select(counts => new WorldEvent.TraceMissing(
            counts.Key, counts.Sum(), "The node sent events faster than this server could read them, or sent events that this version of DynamoKv does not recognize."));
        return [.. counted, .. ends.Select(end => end.Gap)];
    }

    private bool IsAllTold(NodeId node, long until) => !_waiting.Exists(waiting => waiting.Step.Node == node && waiting.Since <= until);

    private bool IsEarly(Waiting waiting, HashSet<CauseMark> told, HashSet<CauseMark> coming) =>
        _tick - waiting.Since <= MostTicks
        && CauseMark.Before(waiting.Step) is { } cause && !told.Contains(cause) && !_known.Contains(cause)
        && (coming.Contains(cause) || CauseMark.MaybeBefore(waiting.Step) is null);

    private void Remember(List<HeardStep> steps)
    {
        foreach (var step in steps)
        {
            if (CauseMark.MadeBy(step) is { } mark && _known.Add(mark))
            {
                _knownInOrder.Enqueue(mark);
                if (_knownInOrder.Count > MaxKnown)
                {
                    _known.Remove(_knownInOrder.Dequeue());
                }
            }
        }
    }

    private readonly record struct Waiting(HeardStep Step, long Since);
}
