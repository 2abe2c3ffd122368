namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>Formats the wall-clock times of real nodes, in a form that the commands' options accept.</summary>
internal static class UtcTimeText
{
    public static string Exact(Instant time) => Format(time, "yyyy-MM-dd'T'HH:mm:ss.FFFFFF'Z'");

    public static string ToSecond(Instant time) => Format(time, "yyyy-MM-dd'T'HH:mm:ss'Z'");

    private static string Format(Instant time, string format) =>
        (DateTime.UnixEpoch + time.SinceStart).ToString(format, CultureInfo.InvariantCulture);
}
