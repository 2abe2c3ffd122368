namespace DynamoKv.Web.Api.Data;

/// <summary>Converts instants to HTTP dates, which have a resolution of one second.</summary>
internal static class HttpDateConverter
{
    public static DateTimeOffset FromInstant(Instant instant) => DateTimeOffset.FromUnixTimeSeconds(Math.Clamp(
        instant.Microseconds / 1_000_000, DateTimeOffset.MinValue.ToUnixTimeSeconds(), DateTimeOffset.MaxValue.ToUnixTimeSeconds()));
}
