namespace DynamoKv.Web.UI.Cluster.Keys;

/// <summary>Says when a value expires, such as "in 58 min".</summary>
internal static class ExpirationText
{
    public static string Format(Instant end, Instant now) =>
        end <= now ? KeyText.Expired : TextTemplate.Format(KeyText.ExpiresIn, DurationText.Coarse(end - now));

    /// <summary>A key expires with its last value. Returns null if it has no value, or a permanent one.</summary>
    public static string? Format(SiblingSet versions, Instant now)
    {
        var ends = versions.Siblings.Where(one => !one.IsTombstone).Select(one => one.ExpiresAt).ToList();
        return !ends.Contains(null) && ends.Max() is { } last ? Format(last, now) : null;
    }
}
