namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>What happens to the messages in one direction of a link. The default means that nothing is known.</summary>
/// <param name="Milliseconds">The median one-way latency, or null if it is unknown.</param>
/// <param name="IsRandom">True if the latency differs between messages.</param>
internal readonly record struct LinkQuality(double? Milliseconds, bool IsRandom, double Loss, double Duplicate)
{
    public static LinkQuality Cut { get; } = new() { IsCut = true };

    public bool IsCut { get; private init; }

    /// <summary>Returns text such as "160 ms, 5% loss", which is empty if nothing is known.</summary>
    public string Describe()
    {
        string?[] parts =
        [
            Milliseconds is { } time ? TextTemplate.Format(IsRandom ? TopologyText.AboutTime : TopologyText.Time, time)
                : IsRandom ? TopologyText.RandomTime : null,
            Loss > 0 ? TextTemplate.Format(TopologyText.Loss, 100 * Loss) : null,
            Duplicate > 0 ? TextTemplate.Format(TopologyText.Duplicates, 100 * Duplicate) : null,
        ];
        return string.Join(", ", parts.OfType<string>());
    }

    /// <summary>Returns text such as "+200 ms" if only added latency distinguishes the link from the rule.</summary>
    public string DescribeAgainst(LinkQuality? rule) =>
        rule is { } usual && Milliseconds > usual.Milliseconds
        && usual == this with { Milliseconds = usual.Milliseconds }
            ? "+" + TextTemplate.Format(TopologyText.Time, Milliseconds - usual.Milliseconds)
            : Describe();
}
