using System.CommandLine;

namespace DynamoKv.Web.Cli.Data;

/// <summary>The --ttl option, which takes a number of seconds or a duration as in a scenario file.</summary>
internal static class TimeToLiveOption
{
    public const string Name = "--ttl";

    public static Option<TimeSpan?> Create() => CliOptions.Create<TimeSpan?>(
        Name, "duration", "Time until the value expires, such as 90, 15m or 7d. Default: never.", text => Parse(text));

    private static TimeSpan Parse(string text) =>
        CliOptions.ParsePositiveDuration(text) ?? throw CliOptions.CreateInvalidValueError(
            Name, text, "a positive number of seconds, or a duration such as 15m, 12h or 7d, up to ten years");
}
