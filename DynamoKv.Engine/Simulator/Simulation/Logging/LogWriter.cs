using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>
/// Writes the pieces of a log where they stay: nodes as their positions, keys and lists by their numbers, and what a
/// piece is about by how far it stands in front.
/// </summary>
/// <param name="things">What the log is about.</param>
internal sealed class LogWriter(InternedValues things)
{
    private long _about;
    private int _at; // in the newest block

    private Span<byte> Room => things.Bytes.Newest.AsSpan(_at);

    /// <summary>Begins a piece; only one is written at a time.</summary>
    /// <param name="about">What this piece names: it is written down first, if it is new. Null: nothing.</param>
    public LogWriter Begin(object? about)
    {
        var place = about is null ? 0 : things.PlaceOf(about);
        _at = things.Bytes.Next();
        _about = about is null || InternedValues.IsHeld(place) ? place : (things.Bytes.End << 1) - place;
        return this;
    }

    /// <summary>Writes what the piece is about.</summary>
    public void About() => Number(_about);

    public void Byte(int value) => things.Bytes.Newest[_at++] = (byte)value;

    public void Flag(bool isSet) => Byte(isSet ? 1 : 0);

    public void Number(long number) => _at += Varint.Write(Room, (ulong)number);

    /// <summary>Writes a number that may be negative.</summary>
    public void Signed(long number) => Number(Varint.ZigZag(number));

    public void Bytes(ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(Room);
        _at += bytes.Length;
    }

    public void Versions(SiblingSet versions)
    {
        var writer = new CanonicalWriter(Room);
        SiblingSetFormat.Write(ref writer, versions);
        _at += writer.Written.Length;
    }

    public void Clock(VectorClock clock)
    {
        var writer = new CanonicalWriter(Room);
        writer.Clock(clock);
        _at += writer.Written.Length;
    }

    /// <summary>Writes a node of the run by its position.</summary>
    public void Node(int position) => Number(position + 2L);

    /// <summary>Writes a node by its position, or by its name when the run has no such node.</summary>
    public void Node(NodeId? node)
    {
        if (node is not { } named)
        {
            Number(0);
        }
        else if (things.Nodes.TryFind(named, out var position))
        {
            Node(position);
        }
        else
        {
            Number(1);
            Number(things.PlaceOf(named.Value));
        }
    }

    /// <summary>Writes a list of nodes, which is held: the run has few, and lists are equal only to themselves.</summary>
    public void Nodes(ImmutableArray<NodeId> list) => Number(list.IsDefaultOrEmpty ? 0 : things.PlaceOf(ImmutableCollectionsMarshal.AsArray(list)!));

    public void Operation(OperationId operation)
    {
        Node(operation.Entry);
        Signed(operation.Number);
    }

    public void Key(Key key) => Number(things.PlaceOf(key));

    /// <summary>Ends the piece; gives its place.</summary>
    public long End()
    {
        var place = things.Bytes.End;
        things.Bytes.Keep(_at);
        return place;
    }
}
