using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using DynamoKv.Engine.Simulation.Runtime;

namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>
/// What the entries of a log are about: versions, requests and answers. Each is written down once, though many entries
/// name it, and made again for whoever reads. What is long or rare is held as it is.
/// </summary>
/// <param name="nodes">The nodes of the run.</param>
internal sealed partial class InternedValues(NodeTable nodes)
{
    private const int Recent = 2048; // things that are found again; a power of two
    private const int Apart = 1265; // where the numbers of two nodes begin: the golden section of all slots, which spreads them evenly
    private const int Near = 5; // two things lie at least about so many bits of a place apart

    private readonly Dictionary<object, long> _names = new(new SameNames()); // of nodes, and lists of them: a run has few
    private readonly Dictionary<Key, long> _keys = [];
    private (object? Thing, long Place)[] _written = []; // made with the first thing: a run without a log needs none
    private Made?[] _made = [];
    private GrowingList<(object Thing, long HeldAt)> _objects = [];

    /// <summary>The nodes of the run.</summary>
    public NodeTable Nodes => nodes;

    /// <summary>Where they are written down, and where entries are.</summary>
    public LogBytes Bytes { get; private set; } = new();

    /// <summary>Writes there.</summary>
    public LogWriter Writer => field ??= new LogWriter(this);

    /// <summary>Begins with what another log has, up to the entry at a place.</summary>
    public void Share(InternedValues past, long place)
    {
        var held = past._objects.Count;
        while (held > 0 && past._objects[held - 1].HeldAt > place)
        {
            held--; // for a later entry
        }

        (Bytes, _objects) = (past.Bytes.Until(place), past._objects.First(held));
        (_written, _made) = ([], new Made?[Recent]);
        _names.Clear();
        _keys.Clear();
    }

    /// <summary>Whether a thing at a place is held as it is, and not written down.</summary>
    public static bool IsHeld(long place) => (place & 1) != 0;

    /// <summary>The place of a thing, written down if it was not there lately.</summary>
    public long PlaceOf(object thing)
    {
        if (_written.Length == 0)
        {
            (_written, _made) = (new (object?, long)[Recent], new Made?[Recent]);
        }

        ref var known = ref _written[SlotOf(thing) & (Recent - 1)];
        if (!ReferenceEquals(known.Thing, thing))
        {
            known = (thing, Write(thing));
        }

        return known.Place;
    }

    /// <summary>The place of a key's text, which is held once.</summary>
    public long PlaceOf(Key key)
    {
        ref var place = ref CollectionsMarshal.GetValueRefOrAddDefault(_keys, key, out var isHeld);
        return isHeld ? place : place = Hold(key.Text);
    }

    /// <summary>The thing at a place.</summary>
    public object At(long place)
    {
        if (IsHeld(place))
        {
            return _objects[(int)(place >> 1)].Thing;
        }

        var lately = _made;
        if (lately.Length == 0)
        {
            return Read(place >> 1);
        }

        ref var slot = ref lately[(place >> Near) & (Recent - 1)];
        var made = Volatile.Read(ref slot);
        if (made?.Place != place)
        {
            made = new Made(place, Read(place >> 1));
            Volatile.Write(ref slot, made);
        }

        return made.Thing;
    }

    // The runtime is slow to give an object its first hash, and most things have numbers of their own: those that follow each other share a place in the processor's cache.
    private static int SlotOf(object thing) => thing switch
    {
        SiblingSet { Span: [var only] } => SlotOf(only.Dot.Actor.Node, only.Dot.Counter, 0),
        ClientResponse response => SlotOf(response.Operation.Entry, response.Operation.Number, 1),
        ClientRequest request => SlotOf(request.Operation.Entry, request.Operation.Number, 2),
        _ => RuntimeHelpers.GetHashCode(thing),
    };

    private static int SlotOf(NodeId node, long number, int kind) => (int)number + (Apart * ((3 * (node.Value?[^1] ?? 0)) + kind));

    private long Hold(object thing)
    {
        _objects.Add((thing, Bytes.End));
        return ((_objects.Count - 1L) << 1) | 1;
    }

    private long HoldOnce(object names)
    {
        ref var place = ref CollectionsMarshal.GetValueRefOrAddDefault(_names, names, out var isHeld);
        return isHeld ? place : place = Hold(names);
    }

    /// <summary>What was read lately: the readers of neighbouring entries share it.</summary>
    private sealed record Made(long Place, object Thing);
}
