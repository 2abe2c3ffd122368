using CsCheck;

namespace DynamoKv.Tests.Versioning;

/// <summary>
/// Generates byte arrays with one to three random mutations. A mutation replaces, deletes, inserts or appends a byte,
/// or truncates the array.
/// </summary>
internal static class ByteMutationGenerator
{
    public static Gen<byte[]> Create(Gen<byte[]> validInputs) =>
        Gen.Select(validInputs, Gen.Select(Gen.Int[0, 4], Gen.Int[0, int.MaxValue], Gen.Byte).Array[1, 3])
            .Select((bytes, mutations) => mutations.Aggregate(
                bytes, (mutated, mutation) => ApplyMutation(mutated, mutation.Item1, mutation.Item2, mutation.Item3)));

    private static byte[] ApplyMutation(byte[] bytes, int kind, int position, byte value)
    {
        var at = position % (bytes.Length + 1);
        var rest = Math.Min(at + 1, bytes.Length);
        return kind switch
        {
            0 => [.. bytes[..at], value, .. bytes[rest..]],
            1 => [.. bytes[..at], .. bytes[rest..]],
            2 => [.. bytes[..at], value, .. bytes[at..]],
            3 => bytes[..at],
            _ => [.. bytes, value],
        };
    }
}
