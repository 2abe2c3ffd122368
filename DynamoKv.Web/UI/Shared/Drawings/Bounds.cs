namespace DynamoKv.Web.UI.Shared.Drawings;

/// <summary>A rectangle in the units of a picture.</summary>
public readonly record struct Bounds(double X, double Y, double Width, double Height)
{
    public double Right => X + Width;

    public double Bottom => Y + Height;

    public Point Center => new(X + (Width / 2), Y + (Height / 2));

    public static Bounds Around(Point center, double width, double height) =>
        new(center.X - (width / 2), center.Y - (height / 2), width, height);

    /// <summary>Returns the point at an offset from the top left corner.</summary>
    public Point At(double x, double y) => new(X + x, Y + y);

    public Bounds Grow(double margin) => Around(Center, Width + (2 * margin), Height + (2 * margin));

    public bool Overlaps(Bounds other) => X < other.Right && other.X < Right && Y < other.Bottom && other.Y < Bottom;

    public bool IsInside(Extent size) => X >= 0 && Y >= 0 && Right <= size.Width && Bottom <= size.Height;

    /// <summary>Returns the distance to the nearest point of the rectangle, which is 0 inside it.</summary>
    public double DistanceTo(Point point) =>
        point.DistanceTo(new Point(Math.Clamp(point.X, X, Right), Math.Clamp(point.Y, Y, Bottom)));

    /// <summary>Returns the distance to the farthest corner.</summary>
    public double ReachFrom(Point point) =>
        double.Hypot(Math.Abs(Center.X - point.X) + (Width / 2), Math.Abs(Center.Y - point.Y) + (Height / 2));

    /// <summary>Returns where the line from the center to a point leaves the rectangle.</summary>
    public Point EdgeToward(Point point) => Center.Toward(point, Math.Min(
        1, Math.Min(Width / 2 / Math.Abs(point.X - Center.X), Height / 2 / Math.Abs(point.Y - Center.Y))));
}
