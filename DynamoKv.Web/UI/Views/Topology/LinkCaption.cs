namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>The words and the arrow that show how a link between two nodes or racks behaves.</summary>
/// <param name="Text">The words for a label that lies on its link.</param>
/// <param name="NamedText">The words for a label that must also identify its link.</param>
internal sealed record LinkCaption(string Text, string NamedText, string Ink)
{
    public bool PointsAtFirst { get; private init; }

    public bool PointsAtSecond { get; init; }

    /// <param name="rule">The quality that the heading states. A direction that has it is omitted.</param>
    public static LinkCaption Create(
        string first, string second, LinkQuality forward, LinkQuality back, LinkQuality? rule)
    {
        var name = TextTemplate.Format(TopologyText.Link, first, second);
        var ink = forward.IsCut || back.IsCut ? "ink-bad" : "ink-warning";
        if (forward == back)
        {
            return forward.IsCut
                ? new(TopologyText.CutSign, TextTemplate.Format(TopologyText.NamedCutSign, name), ink)
                : ForText(name, Describe(forward, rule), ink);
        }

        string? DescribeDirection(string from, string to, LinkQuality quality) => quality == rule ? null
            : quality.IsCut ? TextTemplate.Format(TopologyText.OneWaySign, from, to)
            : TextTemplate.Format(TopologyText.DirectionSign, from, to, Describe(quality, rule));
        string?[] directions = [DescribeDirection(first, second, forward), DescribeDirection(second, first, back)];
        var text = string.Join("; ", directions.OfType<string>());
        return new(text, text, ink)
        {
            PointsAtFirst = back.IsCut || (forward == rule),
            PointsAtSecond = forward.IsCut || (back == rule),
        };
    }

    public static LinkCaption ForText(string linkName, string text, string ink) =>
        new(text, TextTemplate.Format(TopologyText.NamedSign, linkName, text), ink);

    private static string Describe(LinkQuality quality, LinkQuality? rule) =>
        quality.DescribeAgainst(rule) is { Length: > 0 } text ? text : TopologyText.Up;
}
