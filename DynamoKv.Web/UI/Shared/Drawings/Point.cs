namespace DynamoKv.Web.UI.Shared.Drawings;

/// <summary>A point in the units of a picture.</summary>
public readonly record struct Point(double X, double Y)
{
    public double DistanceTo(Point other) => double.Hypot(other.X - X, other.Y - Y);

    public Point Offset(double x, double y) => new(X + x, Y + y);

    /// <summary>Returns the point at a fraction of the way to another point.</summary>
    public Point Toward(Point other, double share) => Offset((other.X - X) * share, (other.Y - Y) * share);

    /// <summary>Returns the point at a radius and an angle, given as a fraction of a turn from the top.</summary>
    public Point Orbit(double turn, double radius) =>
        Offset(radius * Math.Sin(turn * Math.Tau), -radius * Math.Cos(turn * Math.Tau));

    /// <summary>Formats the point as "x y" for an SVG path.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{X:0.#} {Y:0.#}");
}
