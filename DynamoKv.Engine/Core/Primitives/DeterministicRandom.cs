using System.IO.Hashing;
using System.Numerics;

namespace DynamoKv.Engine.Primitives;

/// <summary>A seeded xoshiro256** random number generator (Blackman and Vigna, 2018).</summary>
/// <remarks>
/// The state is initialized with SplitMix64. Use a separate <see cref="Stream"/> for each purpose, so that extra draws
/// for faults, for example, do not change the workload.
/// </remarks>
public sealed class DeterministicRandom
{
    private readonly ulong _seed;
    private ulong _s0, _s1, _s2, _s3;

    public DeterministicRandom(ulong seed)
    {
        _seed = seed;
        _s0 = SplitMix(ref seed);
        _s1 = SplitMix(ref seed);
        _s2 = SplitMix(ref seed);
        _s3 = SplitMix(ref seed);
    }

    /// <summary>Creates an independent generator that depends only on this one's seed and the given name.</summary>
    public DeterministicRandom Stream(string concern) =>
        new(XxHash64.HashToUInt64(Encoding.UTF8.GetBytes(concern), (long)_seed));

    public ulong NextUInt64()
    {
        var result = BitOperations.RotateLeft(_s1 * 5, 7) * 9;
        var shifted = _s1 << 17;
        _s2 ^= _s0;
        _s3 ^= _s1;
        _s1 ^= _s2;
        _s0 ^= _s3;
        _s2 ^= shifted;
        _s3 = BitOperations.RotateLeft(_s3, 45);
        return result;
    }

    /// <summary>Returns a uniform value in [0, 1) with 53 random bits.</summary>
    public double NextDouble() => (NextUInt64() >> 11) * (1.0 / (1UL << 53));

    /// <summary>Returns an unbiased integer in [0, <paramref name="exclusiveBound"/>) (Lemire, 2019).</summary>
    public int NextInt32(int exclusiveBound)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(exclusiveBound);
        var bound = (ulong)exclusiveBound;
        while (true)
        {
            var high = Math.BigMul(NextUInt64(), bound, out var low);

            // The first comparison avoids the slow modulo for all but one in 2^33 draws.
            if (low >= bound || low >= (0 - bound) % bound)
            {
                return (int)high;
            }
        }
    }

    /// <summary>Returns true with the given probability. Always consumes exactly one draw.</summary>
    public bool NextBool(double probability) => NextDouble() < probability;

    /// <summary>Returns the items in random order. Event logs and graded homework depend on the exact draws.</summary>
    internal T[] Shuffled<T>(IEnumerable<T> items)
    {
        T[] shuffled = [.. items];
        for (var last = shuffled.Length - 1; last > 0; last--)
        {
            var other = NextInt32(last + 1);
            (shuffled[last], shuffled[other]) = (shuffled[other], shuffled[last]);
        }

        return shuffled;
    }

    private static ulong SplitMix(ref ulong state)
    {
        state += 0x9E3779B97F4A7C15;
        var mixed = (state ^ (state >> 30)) * 0xBF58476D1CE4E5B9;
        mixed = (mixed ^ (mixed >> 27)) * 0x94D049BB133111EB;
        return mixed ^ (mixed >> 31);
    }
}
