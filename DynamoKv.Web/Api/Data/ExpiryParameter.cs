using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.Data;

/// <summary>Parses expires_at_ms, and refuses 0 and times in the wrong unit, which would delete the value.</summary>
internal static class ExpiryParameter
{
    // As Unix milliseconds, this is in 1973. All Unix seconds, and durations of up to three years, are smaller.
    private const long MaxMistake = 100_000_000_000;

    /// <summary>Returns the TTL that ends at the time in the text.</summary>
    public static TimeSpan Parse(string text, IClusterState cluster)
    {
        var now = cluster.Now;
        var latest = (now + WriteContent.MaxTimeToLive + TimeSpan.FromMinutes(1)).Microseconds / 1_000; // Clock skew.
        if (!long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var due) || due > latest)
        {
            throw ApiException.BadRequest(
                "The query parameter 'expires_at_ms' must be an integer time in milliseconds, at most ten years ahead, "
                + $"not '{InputExcerpt.Truncate(text)}'. A read reports expires_at in seconds, so multiply that time "
                + "by 1,000, and then round it.");
        }

        if (due == 0)
        {
            throw ApiException.BadRequest(
                "The query parameter 'expires_at_ms' is 0, so the put would delete the value. Omit the parameter if "
                + "the value should not expire, or send a DELETE to remove the key.");
        }

        // A simulated clock starts at 0, so small times are valid there.
        return cluster.Mode == SessionMode.Live && due <= MaxMistake
            ? throw ApiException.BadRequest(
                $"The query parameter 'expires_at_ms' is {due}, which is before 1974 in Unix milliseconds, so the put "
                + "would delete the value. If it is a time in seconds, multiply it by 1,000. If it is a duration, "
                + "send it in seconds as ttl_seconds instead.")
            : WriteLimits.GetTimeToLive(due, now);
    }
}
