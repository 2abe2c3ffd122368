using System.Runtime.InteropServices;
using DynamoKv.Engine.Experiments.Statistics;

namespace DynamoKv.Engine.Experiments.Timelines;

/// <summary>The latencies of one part of a run, packed because every run stores about a hundred of these.</summary>
/// <param name="Microseconds">The exact sum of the latencies.</param>
/// <param name="Buckets">The numbers of <see cref="TimeCounts.ToNumbers"/> as varints, with times as differences.</param>
internal sealed record PackedLatencies(int Count, long Microseconds, byte[] Buckets)
{
    public static PackedLatencies Empty { get; } = new(0, 0, []);

    /// <param name="latencies">The latencies in microseconds. The list is sorted in place.</param>
    public static PackedLatencies Create(List<long> latencies)
    {
        latencies.Sort();
        var numbers = TimeCounts.CountSorted(CollectionsMarshal.AsSpan(latencies));
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        for (var index = 0; index < numbers.Length; index += 2)
        {
            writer.Write7BitEncodedInt64(numbers[index] - (index == 0 ? 0 : numbers[index - 2]));
            writer.Write7BitEncodedInt64(numbers[index + 1]);
        }

        return new PackedLatencies(latencies.Count, latencies.Sum(), bytes.ToArray());
    }

    /// <summary>Returns a quantile in milliseconds, or null if there are no latencies.</summary>
    public double? GetQuantile(double share)
    {
        var numbers = ToNumbers();
        var remaining = Math.Ceiling((share * Count) - 1e-9);
        for (var index = 0; index < numbers.Length; index += 2)
        {
            if ((remaining -= numbers[index + 1]) <= 0)
            {
                return numbers[index] / 1000.0;
            }
        }

        return null;
    }

    public ReadOnlySpan<long> ToNumbers()
    {
        using var reader = new BinaryReader(new MemoryStream(Buckets));
        var (numbers, count) = (new long[Buckets.Length], 0);
        for (var time = 0L; reader.BaseStream.Position < Buckets.Length; count += 2)
        {
            numbers[count] = time += reader.Read7BitEncodedInt64();
            numbers[count + 1] = reader.Read7BitEncodedInt64();
        }

        return numbers.AsSpan(0, count);
    }
}
