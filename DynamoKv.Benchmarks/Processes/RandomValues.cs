using System.Runtime.InteropServices;

namespace DynamoKv.Benchmarks.Processes;

/// <summary>Creates text values that differ from each other and have no repetition to compress.</summary>
public static class RandomValues
{
    public static string Create(DeterministicRandom random, int length)
    {
        var words = new ulong[(length / sizeof(ulong)) + 1];
        for (var index = 0; index < words.Length; index++)
        {
            words[index] = random.NextUInt64();
        }

        return Convert.ToBase64String(MemoryMarshal.AsBytes(words.AsSpan()))[..length];
    }
}
