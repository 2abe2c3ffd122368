namespace DynamoKv.Engine.Experiments.Timelines.ByNode;

/// <summary>Packs a node's values as varints, window by window. Zero stands for a missing value.</summary>
internal static class PackedNodeValues
{
    public static void Append(List<byte> packed, MetricDefinition metric, double? value)
    {
        // A rare failure must not be rounded to none.
        var number = value is { } known
            ? 1 + Math.Max(known > 0 ? 1 : 0, (long)Math.Round(known * GetSteps(metric)))
            : 0;
        for (; number >= 0x80; number >>= 7)
        {
            packed.Add((byte)((number & 0x7F) | 0x80));
        }

        packed.Add((byte)number);
    }

    /// <summary>Returns one metric's value in each window.</summary>
    /// <param name="words">The metrics of each window, in the order in which they were appended.</param>
    public static double?[] Read(byte[]? packed, ImmutableArray<string> words, MetricDefinition metric, int windows)
    {
        var (values, column, steps) = (new double?[windows], words.IndexOf(metric.Word), GetSteps(metric));
        var (number, shift, index) = (0L, 0, 0);
        foreach (var part in packed ?? [])
        {
            (number, shift) = (number | ((part & 0x7FL) << shift), shift + 7);
            if (part < 0x80)
            {
                if (number > 0 && index % words.Length == column && index / words.Length < windows)
                {
                    values[index / words.Length] = (number - 1) / steps;
                }

                (number, shift, index) = (0, 0, index + 1);
            }
        }

        return values;
    }

    // Stored runs depend on these numbers.
    private static double GetSteps(MetricDefinition metric) =>
        metric.Unit switch { MetricUnit.Share => 10_000, MetricUnit.PerSecond => 100, _ => 1_000 };
}
