using System.Runtime.CompilerServices;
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
    private byte[] _block = [];
    private int _at;
    private (string? Text, long Place) _key; // the lines of a step mostly name one key

    private Span<byte> Room => _block.AsSpan(_at);

    /// <summary>Begins a piece; only one is written at a time.</summary>
    /// <param name="about">What this piece names: it is written down first, if it is new. Null: nothing.</param>
    public LogWriter Begin(object? about)
    {
        var place = about is null ? 0 : things.PlaceOf(about);
        _at = things.Bytes.Next();
        if (_at == 0)
        {
            (_block, _key) = (things.Bytes.Newest, default);
        }

        _about = about is null || InternedValues.IsHeld(place) ? place : (things.Bytes.End << 1) - place;
        return this;
    }

    /// <summary>Writes what the piece is about.</summary>
    public void About() => Number(_about);

    public void Byte(int value) => _block[_at++] = (byte)value;

    public void Flag(bool isSet) => Byte(isSet ? 1 : 0);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Number(long number)
    {
        if ((ulong)number < 0x80)
        {
            Byte((int)number);
        }
        else
        {
            LongNumber(number);
        }
    }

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

    public void Key(Key key)
    {
        if (!ReferenceEquals(_key.Text, key.Text))
        {
            _key = (key.Text, things.PlaceOf(key));
        }

        Number(_key.Place);
    }

    /// <summary>Ends the piece; gives its place.</summary>
    public long End()
    {
        var place = things.Bytes.End;
        things.Bytes.Keep(_at);
        return place;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private void LongNumber(long number) => _at += Varint.Write(Room, (ulong)number);
}
