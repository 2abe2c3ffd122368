namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Draws a node of a large cluster as a disc with its name.</summary>
internal static class NodeDisc
{
    public const double Large = 44;
    public const double Small = 22;

    public static void Paint(Drawing drawing, Bounds box, NodeMark node, RingLayout scene)
    {
        var name = DrawingMarks.FitName(node.View.Id.Value);
        name = DrawingMarks.MeasureBadge(name) <= box.Width ? name : Abbreviate(node.View.Id);
        var diameter = node.IsInvolved ? box.Width : Math.Min(box.Width, Math.Max(28, DrawingMarks.MeasureBadge(name)));
        var isAside = node.MemberStatus == RingMemberStatus.Outside
            || (scene.IsCrowded && !scene.Walk.IsEmpty && !node.IsInvolved);
        var disc = drawing.Group(node.IsAbsent ? "badge is-absent"
            : node.HasDeparted ? "badge is-aside hue-neutral"
            : isAside ? "badge is-aside"
            : "badge");
        disc.Circle(box.Center, diameter / 2, "badge-disc");
        disc.CenteredText(box.Center, box.Width < Small ? "" : name, PictureFont.SmallBold, "badge-name");
    }

    /// <summary>Returns at most two characters: the end of a numbered name, or the start of any other name.</summary>
    public static string Abbreviate(NodeId node) => node.Value.Length <= 2 ? node.Value
        : char.IsAsciiDigit(node.Value[^1]) ? string.Concat(node.Value[^2..].Where(char.IsAsciiDigit))
        : char.IsAsciiLetter(node.Value[^2]) ? node.Value[..2]
        : node.Value[^1..];
}
