using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving.Bulk;

/// <summary>The keys and values of "bulk" and "recovery". Keys are scattered, and values do not compress.</summary>
/// <param name="Count">The number of keys.</param>
/// <param name="ValueBytes">The size of each value.</param>
public sealed record BulkDataSet(int Count, int ValueBytes)
{
    internal const int MaxValueBytes = 1_000_000;

    private const int DefaultCount = 240_000;
    private const int DefaultValueBytes = 250;
    private const int MaxDefaultBytes = 200_000_000;
    private const int MinDefaultCount = 1_000;
    private const int Tenants = 97;
    private const int DistinctValues = 65_521;

    // Each value is a slice of this text, because generating values would take CPU time from the nodes.
    private static readonly byte[] Text =
        Encoding.ASCII.GetBytes(RandomValues.Create(new DeterministicRandom(1), DistinctValues + MaxValueBytes));

    internal static IReadOnlyList<BulkDataSet> Defaults { get; } = [Create(null, null), Create(null, 100_000)];

    /// <summary>Each generation has other values for the same keys.</summary>
    public int Generation { get; init; }

    /// <summary>The start of every key.</summary>
    internal string Prefix { get; init; } = "order";

    internal IEnumerable<int> Indexes => Enumerable.Range(0, Count);

    /// <summary>Fails unless the listed keys are exactly the keys of this set, in order.</summary>
    /// <exception cref="InvalidOperationException">The keys differ.</exception>
    public void RequireKeys(IReadOnlyList<string> listed)
    {
        if (!listed.SequenceEqual(Indexes.Select(GetKey).Order(StringComparer.Ordinal)))
        {
            throw new InvalidOperationException($"Expected {Count:N0} keys in order, but found {listed.Count:N0}, "
                + $"and {Indexes.Select(GetKey).Except(listed).Count():N0} are missing.");
        }
    }

    // An odd factor maps different indexes to different numbers.
    public string GetKey(int index) => $"{Prefix}/{index % Tenants:D2}/{(uint)index * 2_654_435_761:x8}";

    public ReadOnlySpan<byte> GetValue(int index) => Text.AsSpan((index + Generation) % DistinctValues, ValueBytes);

    internal static BulkDataSet Create(int? count, int? valueBytes)
    {
        var bytes = valueBytes ?? DefaultValueBytes;
        return new(count ?? Math.Clamp(MaxDefaultBytes / bytes, MinDefaultCount, DefaultCount), bytes);
    }

    /// <summary>Returns evenly spread indexes, or all of them if the set is smaller.</summary>
    internal List<int> Sample(int size) =>
        [.. Enumerable.Range(0, size).Select(step => (int)((long)step * Count / size)).Distinct()];

    /// <inheritdoc/>
    public override string ToString() => $"{Count:N0} keys of {ValueBytes:N0} B";
}
