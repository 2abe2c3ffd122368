namespace DynamoKv.Benchmarks.Serving;

/// <summary>Maps the sequence number of an operation to one of a fixed number of keys.</summary>
/// <param name="Count">The number of keys.</param>
/// <param name="IsRandom">
/// True for uniformly random keys. Otherwise, the sequence visits every key once, in an order that is scattered on
/// disk, and then repeats.
/// </param>
public readonly record struct KeySequence(int Count, bool IsRandom = false)
{
    /// <summary>The largest number of keys, because a key has eight digits.</summary>
    public const int MaxCount = 100_000_000;

    // A prime above every key count, so that stepping by it visits every key.
    private const ulong Stride = 2_654_435_761;

    /// <summary>Returns the index of the key, from 0 to Count - 1.</summary>
    public int GetIndex(long number) =>
        (int)((IsRandom ? Mix((ulong)number) : (ulong)number % (ulong)Count * Stride) % (ulong)Count);

    // The output function of SplitMix64.
    private static ulong Mix(ulong number)
    {
        var bits = number * 0x9E3779B97F4A7C15;
        bits = (bits ^ (bits >> 30)) * 0xBF58476D1CE4E5B9;
        bits = (bits ^ (bits >> 27)) * 0x94D049BB133111EB;
        return bits ^ (bits >> 31);
    }
}
