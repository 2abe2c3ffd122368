namespace DynamoKv.Engine.Experiments.Statistics;

/// <summary>A sample that keeps all of its values, so that quantiles are exact rather than estimated.</summary>
internal sealed class Sample
{
    private readonly double[] _sortedValues;

    /// <summary>Creates a sample from a sorted copy of the values.</summary>
    /// <exception cref="ArgumentException">A value is NaN.</exception>
    public Sample(ReadOnlySpan<double> values)
    {
        _sortedValues = values.ToArray();
        Array.Sort(_sortedValues);
        if (_sortedValues.Length > 0 && double.IsNaN(_sortedValues[0]))
        {
            throw new ArgumentException("A sample cannot contain NaN.", nameof(values));
        }
    }

    public int Count => _sortedValues.Length;

    /// <summary>The mean, or NaN if the sample is empty.</summary>
    public double Mean => Count == 0 ? double.NaN : _sortedValues.Sum() / Count;

    /// <summary>Returns the nearest-rank quantile (0 to 1), or NaN if the sample is empty.</summary>
    public double Quantile(double share)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(share);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(share, 1);
        return Count == 0 ? double.NaN : _sortedValues[Math.Clamp((int)Math.Ceiling(share * Count) - 1, 0, Count - 1)];
    }

    public Proportion AtMost(double value)
    {
        var (low, high) = (0, Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = _sortedValues[middle] <= value ? (middle + 1, high) : (low, middle);
        }

        return new Proportion(low, Count);
    }
}
