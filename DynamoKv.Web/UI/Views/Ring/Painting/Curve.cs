namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>A quadratic Bézier curve.</summary>
internal sealed record Curve(Point Tail, Point Bend, Point Tip)
{
    private const double SampleSpacing = 8;
    private const int MinSteps = 20;

    public Point At(double share) => Tail.Toward(Bend, share).Toward(Bend.Toward(Tip, share), share);

    /// <summary>Returns closely spaced fractions of the way, from the middle outward, without the ends.</summary>
    public IEnumerable<double> Sample()
    {
        var steps = Math.Max(MinSteps, (Tail.DistanceTo(Bend) + Bend.DistanceTo(Tip)) / SampleSpacing);
        yield return 0.5;
        for (var step = 1; step < steps / 2; step++)
        {
            yield return 0.5 - (step / steps);
            yield return 0.5 + (step / steps);
        }
    }
}
