using System.Numerics;

namespace DynamoKv.Engine.Ring;

/// <summary>
/// Finds a place among ascending positions by its first bits. Positions are hashes, so few share those: a binary search
/// would take ten steps, each of which waits for the one before.
/// </summary>
internal sealed class PositionIndex
{
    private readonly uint[] _positions;
    private readonly int[] _firsts; // for each beginning, how many positions stand before it; then how many there are
    private readonly int _shift;

    public PositionIndex(uint[] ascending)
    {
        var bits = BitOperations.Log2((uint)ascending.Length) + 2;
        (_positions, _firsts, _shift) = (ascending, new int[(1 << bits) + 1], 32 - bits);
        foreach (var position in ascending)
        {
            _firsts[(position >> _shift) + 1]++;
        }

        for (var slot = 1; slot < _firsts.Length; slot++)
        {
            _firsts[slot] += _firsts[slot - 1];
        }
    }

    /// <summary>The index of the first position that is not before this one; 0 when all are (the ring wraps).</summary>
    public int FirstAtOrAfter(RingPosition position)
    {
        var index = _firsts[position.Value >> _shift];
        while (index < _positions.Length && _positions[index] < position.Value)
        {
            index++;
        }

        return index == _positions.Length ? 0 : index;
    }
}
