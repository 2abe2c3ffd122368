using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Hosting;

/// <summary>
/// Values that name each other by number, where objects would point: the collector has nothing to follow. Number 0 is
/// always there, and is given to nobody.
/// </summary>
internal sealed class Slab<T>
    where T : unmanaged
{
    private readonly List<T> _values = [default];
    private readonly Stack<int> _free = new();

    /// <summary>How many were added and not removed.</summary>
    public int Count => _values.Count - 1 - _free.Count;

    /// <summary>The place of a value; good until the next is added.</summary>
    public ref T this[int number] => ref CollectionsMarshal.AsSpan(_values)[number];

    /// <summary>Gives the value's number.</summary>
    public int Add(T value)
    {
        if (_free.TryPop(out var number))
        {
            _values[number] = value;
            return number;
        }

        _values.Add(value);
        return _values.Count - 1;
    }

    public void Remove(int number) => _free.Push(number);
}
