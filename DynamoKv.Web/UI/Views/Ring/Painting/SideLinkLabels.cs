namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Says which sides of a one-way or overlapping partition cannot send to which.</summary>
internal static class SideLinkLabels
{
    private const double Height = 22;
    private const double Gap = 3;
    private const double TextStart = 21;
    private const double TextMargin = 8;
    private const double NameWidth = 66;
    private const int NamesPerRow = 2;

    public static Extent Measure(RingNetwork network) => new(
        network.SideLinks.Max(link => PictureFont.SmallBold.Measure(Format(link))) + TextStart + TextMargin,
        (network.SideLinks.Length * (Height + Gap)) - Gap);

    /// <summary>Returns the boxes beside the ring. A clean partition has none.</summary>
    /// <param name="namesSides">True if no other part of the picture has the names of the sides.</param>
    /// <param name="hasMarks">True if the nodes have the marks of their sides.</param>
    public static IEnumerable<RingInset> CreateInsets(RingNetwork network, bool namesSides, bool hasMarks)
    {
        if (network.SideLinks.IsEmpty)
        {
            yield break;
        }

        if (namesSides)
        {
            var rows = (network.Sides.Length + NamesPerRow - 1) / NamesPerRow;
            var size = new Extent((NamesPerRow * (NameWidth + Gap)) - Gap, (rows * (Height + Gap)) - Gap);
            yield return new RingInset(size, default, (drawing, box) => PaintNames(drawing, box, network, hasMarks));
        }

        yield return new RingInset(Measure(network), default, (drawing, box) => Paint(drawing, box, network))
        {
            HasSideLinks = true,
        };
    }

    private static void Paint(Drawing drawing, Bounds box, RingNetwork network)
    {
        foreach (var (index, link) in network.SideLinks.Index())
        {
            var row = box with { Y = box.Y + (index * (Height + Gap)), Height = Height };
            var label = drawing.Group("side-link ink-bad");
            label.Rect(row, "hollow is-thin", Height / 2);
            label.Cross(row.At(12, Height / 2), 3);
            label.Text(row.At(TextStart, Height / 2), Format(link), PictureFont.SmallBold);
        }
    }

    private static void PaintNames(Drawing drawing, Bounds box, RingNetwork network, bool hasMarks)
    {
        foreach (var (index, side) in network.Sides.Index())
        {
            var (row, column) = Math.DivRem(index, NamesPerRow);
            var at = box.At(column * (NameWidth + Gap), row * (Height + Gap));
            var group = drawing.Group("side-group");
            group.Rect(new Bounds(at.X, at.Y, NameWidth, Height), SideStyle.GetShadeClass(side), Height / 2);
            if (hasMarks)
            {
                SideStyle.PaintMark(group, at.Offset(12, Height / 2), side);
            }

            group.Text(at.Offset(hasMarks ? TextStart : 14, Height / 2), side.Name, PictureFont.SmallBold, "side-name");
        }
    }

    private static string Format((int Sender, int Receiver, bool IsTwoWay) link) => TextTemplate.Format(
        link.IsTwoWay ? RingText.SidesPartitioned : RingText.SideBlocked, link.Sender, link.Receiver);
}
