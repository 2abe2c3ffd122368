namespace DynamoKv.Engine.Experiments.Statistics;

/// <summary>A running mean, stored as a count, sum and sum of squares so that means can be combined.</summary>
internal readonly record struct Mean(double Count, double Sum, double Squares)
{
    /// <summary>The mean, or NaN if there are no values.</summary>
    public double Value => Count == 0 ? double.NaN : Sum / Count;

    /// <summary>The standard error of the mean, or NaN if there are fewer than two values.</summary>
    public double StandardError =>
        Count < 2 ? double.NaN : Math.Sqrt(Math.Max(0, (Squares - (Sum * Sum / Count)) / (Count - 1)) / Count);

    /// <summary>Returns the confidence interval of <paramref name="z"/> standard errors around the mean.</summary>
    public Interval Interval(double z = 1.96) => new(Value - (z * StandardError), Value + (z * StandardError));

    public static Mean Of(IEnumerable<double> values) =>
        values.Aggregate(default(Mean), (mean, value) => mean + new Mean(1, value, value * value));

    public static Mean operator +(Mean left, Mean right) =>
        new(left.Count + right.Count, left.Sum + right.Sum, left.Squares + right.Squares);
}
