using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Hosting.Traces;

/// <summary>A pool addressed by index, so the GC has no references to trace. Index 0 is reserved.</summary>
internal sealed class Slab<T>
    where T : unmanaged
{
    private readonly List<T> _values = [default];
    private readonly Stack<int> _freeIndexes = new();

    public int Count => _values.Count - 1 - _freeIndexes.Count;

    /// <summary>Returns a reference to a value. The reference is valid until the next call to Add.</summary>
    public ref T this[int index] => ref CollectionsMarshal.AsSpan(_values)[index];

    public int Add(T value)
    {
        if (_freeIndexes.TryPop(out var index))
        {
            _values[index] = value;
            return index;
        }

        _values.Add(value);
        return _values.Count - 1;
    }

    public void Remove(int index) => _freeIndexes.Push(index);
}
