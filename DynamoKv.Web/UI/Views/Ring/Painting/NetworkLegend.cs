namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Counts the cuts of a network that has no shaded sides, and leaves room for the Heal button.</summary>
internal static class NetworkLegend
{
    /// <summary>The width at the right of the legend that is left free for the Heal button.</summary>
    public const double HealWidth = 44;

    private const double Height = 30;
    private const double TextStart = 27;

    /// <summary>Replaces the legend in a picture that has nothing to count, or no room.</summary>
    public static RingInset HealSpace { get; } = new(new Extent(HealWidth, 24), default, (_, _) => { })
    {
        IsLegend = true,
    };

    public static RingInset Create(RingNetwork network)
    {
        var text = network.CutCount == 1 ? RingText.LegendCut
            : TextTemplate.Format(RingText.LegendCuts, network.CutCount);
        var width = Math.Max(NodeCard.Regular.Width, TextStart + PictureFont.Small.Measure(text) + HealWidth);
        return !network.Sides.IsEmpty ? HealSpace : HealSpace with
        {
            Size = new Extent(width, Height),
            Paint = (drawing, box) =>
            {
                var legend = drawing.Group("side-legend", network.Description);
                legend.Rect(box, "soft", 8);
                legend.Cross(box.At(14, Height / 2));
                legend.Text(box.At(TextStart, Height / 2), text, PictureFont.Small);
            },
        };
    }
}
