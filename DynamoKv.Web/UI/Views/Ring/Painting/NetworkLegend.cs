namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Counts the cuts or the sides that are too many to list, and leaves room for the Heal button.</summary>
internal static class NetworkLegend
{
    /// <summary>The width at the right of the legend that is left free for the Heal button.</summary>
    public const double HealWidth = 44;

    private const double Height = 30;

    /// <summary>Replaces the legend in a picture that has nothing to count, or no room.</summary>
    public static RingInset HealSpace { get; } = new(new Extent(HealWidth, 24), default, (_, _) => { })
    {
        IsLegend = true,
    };

    public static RingInset Create(RingNetwork network)
    {
        var text = network.Sides.Length > SideGroups.MaxListed
            ? TextTemplate.Format(RingText.LegendSides, network.Sides.Length)
            : network.Cuts.Length switch
            {
                0 => null,
                1 => RingText.LegendCut,
                var count => TextTemplate.Format(RingText.LegendCuts, count),
            };
        return text is null ? HealSpace : HealSpace with
        {
            Size = new Extent(NodeCard.Regular.Width, Height),
            Paint = (drawing, box) =>
            {
                var legend = drawing.Group("side-legend", network.Description);
                legend.Rect(box, "soft", 8);
                legend.Cross(box.At(14, Height / 2));
                legend.Text(
                    box.At(27, Height / 2), PictureFont.Small.Fit(text, box.Width - 27 - HealWidth), PictureFont.Small);
            },
        };
    }
}
