namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>Computes positions in the ring diagram. Ring positions start at the top and increase clockwise.</summary>
public static class RingGeometry
{
    /// <summary>The width and height of the space in which the cached band paths are computed.</summary>
    public const double Size = 540;

    public const double BandRadius = 234;

    public static Point Center { get; } = new(Size / 2, Size / 2);

    /// <summary>Returns the angle of a ring position from the top, as a fraction of the circle.</summary>
    public static double ToTurns(RingPosition position) => position.Value / 4294967296.0;

    /// <summary>Returns the point at a radius and an angle, given as a fraction of the circle.</summary>
    public static Point FromPolar(double turn, double radius)
    {
        var (sine, cosine) = Math.SinCos(turn * Math.Tau);
        return new Point(Center.X + (radius * sine), Center.Y - (radius * cosine));
    }

    /// <summary>Returns the SVG path of a clockwise arc. The start and span are fractions of the circle.</summary>
    public static string BuildArcPath(double from, double span, double radius) =>
        BuildArcPath(Center, from, span, radius);

    public static string BuildArcPath(Point center, double from, double span, double radius)
    {
        var middle = span > 0.25 ? string.Create(
            CultureInfo.InvariantCulture, $"A{radius} {radius} 0 0 1 {center.Orbit(from + (span / 2), radius)}") : "";
        return string.Create(CultureInfo.InvariantCulture,
            $"M{center.Orbit(from, radius)}{middle}A{radius} {radius} 0 0 1 {center.Orbit(from + span, radius)}");
    }

    public static string BuildCirclePath(Point center, double radius)
    {
        var left = new Point(center.X - radius, center.Y);
        var right = new Point(center.X + radius, center.Y);
        return string.Create(
            CultureInfo.InvariantCulture, $"M{left}A{radius} {radius} 0 1 1 {right}A{radius} {radius} 0 1 1 {left}Z");
    }
}
